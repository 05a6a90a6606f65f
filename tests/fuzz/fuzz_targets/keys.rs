//! Any keys in the full-screen view at any size, with the same bytes as names in the cluster.

#![no_main]

use crossterm::event::KeyCode::{
    self, Backspace, Char, Down, End, Enter, Esc, Left, PageDown, Right, Tab, Up,
};
use kubectl_skew::collect::update::Update;
use kubectl_skew::render::escape::is_hostile;
use kubectl_skew::triage::{FullScreen as _, Theme};
use kubectl_skew_fuzz::{demo, named, view};
use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

const KEYS: [KeyCode; 10] = [Enter, Esc, Up, Down, Left, Right, End, PageDown, Tab, Backspace];

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let [columns, rows, keys @ ..] = bytes else { return };
    let mut app = view(named(&String::from_utf8_lossy(keys)));
    let area = Rect::new(0, 0, u16::from(*columns).max(1), u16::from(rows % 40).max(1));
    app.resize(area.width, area.height);
    for key in keys.iter().take(40) {
        match key {
            0..30 => drop(app.handle_key_press(KEYS[usize::from(key % 10)].into())),
            30 => app.update(Update::Changed(demo(), std::time::Instant::now())),
            _ => drop(app.handle_key_press(Char(char::from(*key)).into())),
        }
    }
    let mut buffer = Buffer::empty(area);
    app.render(&Theme::new(true, rows % 2 == 0), &mut buffer);
    assert!(
        !buffer
            .content()
            .iter()
            .any(|cell| cell.symbol().contains(is_hostile))
    );
});
