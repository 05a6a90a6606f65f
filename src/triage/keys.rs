//! The table of keys, from which the help is made.

use crossterm::event::{KeyCode, KeyEvent, KeyModifiers};

#[allow(clippy::enum_glob_use, reason = "the table names every action")]
use self::Action::*;

/// The action of a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Action {
    Up,
    Down,
    PageUp,
    PageDown,
    HalfUp,
    HalfDown,
    First,
    Last,
    Open,
    Detail,
    Back,
    NextTab,
    PreviousTab,
    Tab(usize),
    TargetDown,
    TargetUp,
    WhatIf,
    WhatIfProxies,
    Undo,
    Marks,
    StepOn,
    StepBack,
    Filter,
    Problems,
    Sort,
    Reverse,
    Select,
    Yank,
    Rollout,
    Export,
    Help,
    Quit,
    Interrupt,
    Suspend,
}

/// A line of the help, with its keys.
pub(super) struct Binding {
    keys: &'static [(Key, Action)],
    /// The keys, as the help shows them.
    pub(super) shown: &'static str,
    pub(super) does: &'static str,
}

impl Binding {
    /// Whether the list of many clusters has these keys too.
    pub(super) fn applies_to_cluster_list(&self) -> bool {
        matches!(
            self.keys[0].1,
            Up | PageUp | HalfUp | First | Open | Back | Filter | Problems | Help | Quit
        )
    }
}

type Key = (KeyCode, KeyModifiers);

const CTRL: KeyModifiers = KeyModifiers::CONTROL;

const fn key_without_modifiers(code: KeyCode) -> Key {
    (code, KeyModifiers::NONE)
}

const fn key(c: char) -> Key {
    key_without_modifiers(KeyCode::Char(c))
}

const fn ctrl(c: char) -> Key {
    (KeyCode::Char(c), CTRL)
}

macro_rules! bind {
    ($shown:literal, $does:literal: $($($key:expr),+ => $action:expr);+) => {
        Binding { keys: &[$($(($key, $action)),+),+], shown: $shown, does: $does }
    };
}

/// All keys by task, in the order of the help.
#[rustfmt::skip]
pub(super) const TASKS: [(&str, &[Binding]); 5] = [
    ("See why", &[
        bind!("Enter", "open the row: its versions, its nodes, one node": key_without_modifiers(KeyCode::Enter) => Open),
        bind!("i", "all details of the row": key('i') => Detail),
        bind!("Esc", "go back": key_without_modifiers(KeyCode::Esc), key_without_modifiers(KeyCode::Backspace) => Back),
        bind!("Left h [ <", "a lower target; below the first: today":
            key_without_modifiers(KeyCode::Left), key('h'), key('['), key('<') => TargetDown),
        bind!("Right l ] >", "a higher target": key_without_modifiers(KeyCode::Right), key('l'), key(']'), key('>') => TargetUp),
    ]),
    ("What if", &[
        bind!("w", "what if this row ran another minor version": key('w') => WhatIf),
        bind!("x", "what if all kube-proxies did": key('x') => WhatIfProxies),
        bind!("u", "undo the last what-if": key('u') => Undo),
        bind!("a", "list the what-ifs, and their --assume flags": key('a') => Marks),
        bind!(". ,", "the cluster after one plan step more, or fewer": key('.') => StepOn; key(',') => StepBack),
    ]),
    ("What to type", &[
        bind!("y", "copy the row's command, or the names of nodes": key('y') => Yank),
        bind!("e", "export the report to a file, in any format": key('e') => Export),
        bind!("Space", "toggle the selection of the row's nodes": key(' ') => Select),
        bind!("r", "write the selected nodes as a --rollout-file": key('r') => Rollout),
    ]),
    ("Find a row", &[
        bind!("/", "filter by name, pool, zone, version or state": key('/') => Filter),
        bind!("p", "only problems, or all rows": key('p') => Problems),
        bind!("s S", "sort by the next column; reverse the order": key('s') => Sort; key('S') => Reverse),
        bind!("Up Down k j", "the row above, or below":
            key_without_modifiers(KeyCode::Up), key('k') => Up; key_without_modifiers(KeyCode::Down), key('j') => Down),
        bind!("PgUp PgDn", "a page up, or down":
            key_without_modifiers(KeyCode::PageUp), ctrl('b') => PageUp; key_without_modifiers(KeyCode::PageDown), ctrl('f') => PageDown),
        bind!("Ctrl-U Ctrl-D", "half a page up, or down": ctrl('u') => HalfUp; ctrl('d') => HalfDown),
        bind!("Home End g G", "the first row, or the last":
            key_without_modifiers(KeyCode::Home), key('g') => First; key_without_modifiers(KeyCode::End), key('G') => Last),
        bind!("1 2 3 4 5", "pools, nodes, plan, control plane, not assessed":
            key('1') => Tab(0); key('2') => Tab(1); key('3') => Tab(2); key('4') => Tab(3); key('5') => Tab(4)),
        bind!("Tab Shift-Tab", "the next pane, or the previous":
            key_without_modifiers(KeyCode::Tab) => NextTab; key_without_modifiers(KeyCode::BackTab) => PreviousTab),
    ]),
    ("Leave", &[
        bind!("?", "show or hide this help": key('?'), key_without_modifiers(KeyCode::F(1)) => Help),
        bind!("q", "quit": key('q') => Quit),
        bind!("Ctrl-C", "quit with exit code 130": ctrl('c') => Interrupt),
        bind!("Ctrl-Z", "back to the shell; fg returns": ctrl('z') => Suspend),
    ]),
];

pub(super) fn bindings() -> impl Iterator<Item = &'static Binding> {
    TASKS.into_iter().flat_map(|(_, bindings)| bindings)
}

/// The keys in Markdown for the manual: a list for each task.
pub fn key_lists() -> String {
    let lists = TASKS.map(|(task, bindings)| {
        let lines = bindings
            .iter()
            .map(|it| format!("- `{}`: {}", it.shown.replace(' ', "` `"), it.does));
        format!("**{task}**\n\n{}\n", lines.collect::<Vec<_>>().join("\n"))
    });
    lists.join("\n")
}

/// The action of a key.
pub(super) fn action_of_key(event: KeyEvent) -> Option<Action> {
    let pressed = typed_character(event).map_or((event.code, event.modifiers & CTRL), key);
    let mut keys = bindings().flat_map(|binding| binding.keys);
    keys.find(|(key, _)| *key == pressed).map(|(_, action)| *action)
}

/// The character that a key types. Windows reports `AltGr` as Ctrl and Alt; with a letter or digit they are a shortcut.
fn typed_character(event: KeyEvent) -> Option<char> {
    let character = event.code.as_char()?;
    let [ctrl, alt] = [CTRL, KeyModifiers::ALT].map(|held| event.modifiers.contains(held));
    let is_alt_gr = ctrl && alt && !character.is_ascii_alphanumeric();
    (is_alt_gr || !(ctrl || alt)).then_some(character)
}

/// Handles a key that changes a line of text; returns whether it was one.
pub(super) fn try_edit_text_with_key(text: &mut String, key: KeyEvent) -> bool {
    match (key.code, typed_character(key)) {
        (_, Some(character)) => text.push(character),
        (KeyCode::Backspace, _) => {
            text.pop();
        }
        (KeyCode::Char('u'), _) if key.modifiers.contains(CTRL) => text.clear(),
        _ => return false,
    }
    true
}

/// Handles a key while the filter is typed; returns whether it was used.
pub(super) fn try_edit_filter_with_key(filter: &mut String, is_filtering: &mut bool, key: KeyEvent) -> bool {
    match key.code {
        KeyCode::Enter => *is_filtering = false,
        KeyCode::Esc => {
            *is_filtering = false;
            filter.clear();
        }
        KeyCode::Backspace if filter.is_empty() => *is_filtering = false,
        _ => return try_edit_text_with_key(filter, key),
    }
    true
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_key_does_two_things_and_every_key_does_its_own() {
        let mut seen = Vec::new();
        for binding in bindings() {
            for (key, its) in binding.keys {
                assert!(!seen.contains(key), "{key:?}");
                seen.push(*key);
                let event = KeyEvent::new(key.0, key.1);
                assert_eq!(action_of_key(event), Some(*its), "{key:?}");
            }
        }
    }

    #[test]
    fn a_key_is_written_as_it_is_pressed() {
        for binding in bindings() {
            for ((code, with), _) in binding.keys {
                if let (KeyCode::Char(c), false) = (code, *with == CTRL) {
                    let name = if *c == ' ' {
                        "Space".to_owned()
                    } else {
                        c.to_string()
                    };
                    let is_shown = binding.shown.split(' ').any(|word| word == name);
                    assert!(is_shown, "{name} of {}", binding.does);
                }
            }
        }
    }
}
