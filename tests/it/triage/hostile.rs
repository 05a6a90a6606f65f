//! Tests with hostile names and random keys: nothing panics, and no name controls the terminal.

use kubectl_skew::inventory::Inventory;
use kubectl_skew::render::escape::is_hostile;
use kubectl_skew::triage::{App, FullScreen as _, Theme};
use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use crate::support::random;
use crate::support::view::{Engine, changed, key, mixed, open, press, seen};

/// Pseudo-random numbers, the same in every run.
struct Dice(u64);

impl Dice {
    fn roll(&mut self, sides: usize) -> usize {
        self.0 = self
            .0
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(self.0 >> 33).unwrap() % sides
    }
}

const PIECES: [&str; 16] = [
    "\u{1b}[2J",
    "\u{1b}]52;c;aGk=\u{7}",
    "\r",
    "\n",
    "\t",
    "\u{202e}",
    "\u{200b}",
    "\u{fffe}",
    "漢字",
    "é",
    "👩‍👩‍👧",
    "e\u{301}",
    "::error::",
    "=cmd|' /C calc'!A0",
    "'; rm -rf ~ #",
    "x",
];

const KEYS: [&str; 44] = [
    "Enter",
    "Enter",
    "Enter",
    "Esc",
    "Up",
    "Down",
    "Down",
    "Left",
    "Right",
    "Home",
    "End",
    "PageDown",
    "PageUp",
    "Tab",
    "Space",
    "Backspace",
    "1",
    "2",
    "3",
    "4",
    "5",
    "/",
    "p",
    "w",
    "x",
    "u",
    "a",
    ".",
    ",",
    "s",
    "S",
    "y",
    "r",
    "e",
    "?",
    "i",
    "[",
    ">",
    "j",
    "k",
    "g",
    "G",
    "漢",
    "d",
];

fn hostile(dice: &mut Dice) -> String {
    (0..=dice.roll(4))
        .map(|_| PIECES[dice.roll(PIECES.len())])
        .collect()
}

/// The example with hostile names, pools, zones, versions and images.
fn cluster(dice: &mut Dice) -> Inventory {
    let mut inventory = mixed();
    for (index, node) in inventory.nodes.iter_mut().enumerate() {
        node.name = format!("{}{index}", hostile(dice));
        node.pool = (dice.roll(4) > 0).then(|| hostile(dice));
        node.zone = Some(hostile(dice));
        node.roles = vec![hostile(dice)];
        node.os = Some(hostile(dice));
        if dice.roll(3) == 0 {
            node.kubelet.raw = Some(format!("v1.3{}.0-{}", dice.roll(8), hostile(dice)));
        }
        for proxy in &mut node.proxies {
            proxy.pod = hostile(dice);
            proxy.image = Some(hostile(dice));
        }
    }
    for instance in &mut inventory.instances {
        instance.name = hostile(dice);
        instance.node = Some(hostile(dice));
        instance.image = Some(hostile(dice));
    }
    inventory.server_version = Some(format!("v1.34.0+{}", hostile(dice)));
    inventory
}

fn check(app: &mut App<Engine>, (columns, rows): (u16, u16), theme: &Theme, trail: &[&str]) {
    app.resize(columns, rows);
    let mut buffer = Buffer::empty(Rect::new(0, 0, columns, rows));
    app.draw(theme, &mut buffer);
    for cell in buffer.content() {
        let bad = cell.symbol().chars().find(|c| is_hostile(*c));
        assert_eq!(bad, None, "after {trail:?}");
    }
}

#[test]
fn no_name_and_no_key_gets_through() {
    for seed in 0..u64::from(random::runs(10)) {
        let mut dice = Dice(seed);
        let target = [
            None,
            Some("1.36"),
            Some("1.37"),
            Some("next"),
            Some("+9"),
            Some("1.20"),
        ][dice.roll(6)];
        let mut app = open(cluster(&mut dice), target, (80, 24));
        let theme = Theme::new(dice.roll(2) == 0, dice.roll(4) > 0);
        let mut trail = Vec::new();
        for _ in 0..60 {
            let name = KEYS[dice.roll(KEYS.len())];
            trail.push(name);
            app.handle_key_press(key(name));
            if dice.roll(20) == 0 {
                changed(&mut app, cluster(&mut dice));
            }
            let size = [(60, 15), (80, 24), (120, 40), (121, 9)][dice.roll(4)];
            check(&mut app, size, &theme, &trail);
        }
    }
}

#[test]
fn a_hostile_name_is_shown_escaped() {
    let mut inventory = mixed();
    inventory.nodes[0].name = "a\u{1b}[31mb\u{202e}c".to_owned();
    let mut app = open(inventory, Some("1.37"), (120, 40));
    press(&mut app, &["2"]);
    let screen = seen(&mut app, (120, 40));
    assert!(screen.contains(r"a\u{1b}[31mb\u{202e}c"), "{screen}");
}
