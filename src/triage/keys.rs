//! The table of keys, from which the help is made.

use crossterm::event::{KeyCode, KeyEvent, KeyModifiers};

#[allow(clippy::enum_glob_use, reason = "the table names every action")]
use self::Action::*;

/// What a key press does in the full-screen view.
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
    ListWhatIfs,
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

/// Related keys with their actions, and the line that describes them in the help.
pub(super) struct KeyBinding {
    keys: &'static [(Key, Action)],
    /// The keys, as the help shows them.
    pub(super) shown: &'static str,
    pub(super) does: &'static str,
}

impl KeyBinding {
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

const fn char_key(c: char) -> Key {
    key_without_modifiers(KeyCode::Char(c))
}

const fn ctrl_key(c: char) -> Key {
    (KeyCode::Char(c), CTRL)
}

macro_rules! bind {
    ($shown:literal, $does:literal: $($($key:expr),+ => $action:expr);+) => {
        KeyBinding { keys: &[$($(($key, $action)),+),+], shown: $shown, does: $does }
    };
}

/// All key bindings under their headings in the help, in the order of the help.
#[rustfmt::skip]
pub(super) const BINDINGS_BY_HELP_HEADING: [(&str, &[KeyBinding]); 5] = [
    ("See why", &[
        bind!("Enter", "open the row: its versions, its nodes, one node": key_without_modifiers(KeyCode::Enter) => Open),
        bind!("i", "all details of the row": char_key('i') => Detail),
        bind!("Esc", "go back": key_without_modifiers(KeyCode::Esc), key_without_modifiers(KeyCode::Backspace) => Back),
        bind!("Left h [ <", "a lower target; below the first: today":
            key_without_modifiers(KeyCode::Left), char_key('h'), char_key('['), char_key('<') => TargetDown),
        bind!("Right l ] >", "a higher target": key_without_modifiers(KeyCode::Right), char_key('l'), char_key(']'), char_key('>') => TargetUp),
    ]),
    ("What if", &[
        bind!("w", "what if this row ran another minor version": char_key('w') => WhatIf),
        bind!("x", "what if all kube-proxies did": char_key('x') => WhatIfProxies),
        bind!("u", "undo the last what-if": char_key('u') => Undo),
        bind!("a", "list the what-ifs, and their --assume flags": char_key('a') => ListWhatIfs),
        bind!(". ,", "the cluster after one plan step more, or fewer": char_key('.') => StepOn; char_key(',') => StepBack),
    ]),
    ("What to type", &[
        bind!("y", "copy the row's command, or the names of nodes": char_key('y') => Yank),
        bind!("e", "export the report to a file, in any format": char_key('e') => Export),
        bind!("Space", "toggle the selection of the row's nodes": char_key(' ') => Select),
        bind!("r", "write the selected nodes as a --rollout-file": char_key('r') => Rollout),
    ]),
    ("Find a row", &[
        bind!("/", "filter by name, pool, zone, version or state": char_key('/') => Filter),
        bind!("p", "only problems, or all rows": char_key('p') => Problems),
        bind!("s S", "sort by the next column; reverse the order": char_key('s') => Sort; char_key('S') => Reverse),
        bind!("Up Down k j", "the row above, or below":
            key_without_modifiers(KeyCode::Up), char_key('k') => Up; key_without_modifiers(KeyCode::Down), char_key('j') => Down),
        bind!("PgUp PgDn", "a page up, or down":
            key_without_modifiers(KeyCode::PageUp), ctrl_key('b') => PageUp; key_without_modifiers(KeyCode::PageDown), ctrl_key('f') => PageDown),
        bind!("Ctrl-U Ctrl-D", "half a page up, or down": ctrl_key('u') => HalfUp; ctrl_key('d') => HalfDown),
        bind!("Home End g G", "the first row, or the last":
            key_without_modifiers(KeyCode::Home), char_key('g') => First; key_without_modifiers(KeyCode::End), char_key('G') => Last),
        bind!("1 2 3 4 5", "pools, nodes, plan, control plane, not assessed":
            char_key('1') => Tab(0); char_key('2') => Tab(1); char_key('3') => Tab(2); char_key('4') => Tab(3); char_key('5') => Tab(4)),
        bind!("Tab Shift-Tab", "the next pane, or the previous":
            key_without_modifiers(KeyCode::Tab) => NextTab; key_without_modifiers(KeyCode::BackTab) => PreviousTab),
    ]),
    ("Leave", &[
        bind!("?", "show or hide this help": char_key('?'), key_without_modifiers(KeyCode::F(1)) => Help),
        bind!("q", "quit": char_key('q') => Quit),
        bind!("Ctrl-C", "quit with exit code 130": ctrl_key('c') => Interrupt),
        bind!("Ctrl-Z", "back to the shell; fg returns": ctrl_key('z') => Suspend),
    ]),
];

pub(super) fn all_key_bindings() -> impl Iterator<Item = &'static KeyBinding> {
    BINDINGS_BY_HELP_HEADING
        .into_iter()
        .flat_map(|(_, bindings)| bindings)
}

/// The key bindings in Markdown, for the manual: a list under each heading of the help.
pub fn key_lists() -> String {
    let lists = BINDINGS_BY_HELP_HEADING.map(|(task, bindings)| {
        let lines = bindings
            .iter()
            .map(|it| format!("- `{}`: {}", it.shown.replace(' ', "` `"), it.does));
        format!("**{task}**\n\n{}\n", lines.collect::<Vec<_>>().join("\n"))
    });
    lists.join("\n")
}

/// The action that is bound to a key, if any.
pub(super) fn action_of_key(event: KeyEvent) -> Option<Action> {
    let pressed = typed_character(event).map_or((event.code, event.modifiers & CTRL), char_key);
    let mut keys = all_key_bindings().flat_map(|binding| binding.keys);
    keys.find(|(key, _)| *key == pressed).map(|(_, action)| *action)
}

/// The character that a key types. Windows reports `AltGr` as Ctrl and Alt; with a letter or digit they are a shortcut.
fn typed_character(event: KeyEvent) -> Option<char> {
    let character = event.code.as_char()?;
    let [ctrl, alt] = [CTRL, KeyModifiers::ALT].map(|held| event.modifiers.contains(held));
    let is_alt_gr = ctrl && alt && !character.is_ascii_alphanumeric();
    (is_alt_gr || !(ctrl || alt)).then_some(character)
}

/// Applies a key to a text input: a character, Backspace or Ctrl-U. Returns false for any other key.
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
        for binding in all_key_bindings() {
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
        for binding in all_key_bindings() {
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
