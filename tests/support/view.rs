//! Runs the view with the real engine and without a terminal.

use std::path::Path;

use crossterm::event::{KeyCode, KeyEvent, KeyModifiers};
use kubectl_skew::collect::dump::{self, DumpRequest, Input};
use kubectl_skew::collect::update::Update;
use kubectl_skew::inventory::labels::WantedMetadataKeys;
use kubectl_skew::inventory::{self, Inventory, ReadOptions};
use kubectl_skew::report::{Mode, Source};
use kubectl_skew::triage::{
    App, Effect, FullScreen, InitialState, ReportFn, ReportRequest, Theme, ViewBackend, WriteOutcome,
};
use kubectl_skew::{Format, Judgement, Options, Style, Target, judge_inventory};
use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

/// An engine with one inventory, and the written files.
#[derive(Debug)]
pub(crate) struct Engine {
    pub(crate) inventory: Inventory,
    /// The options besides target and assumptions.
    pub(crate) options: Options,
    /// The content of each written file, by name.
    pub(crate) files: Vec<(String, String)>,
}

impl Engine {
    pub(crate) fn on(inventory: Inventory) -> Self {
        Self {
            inventory,
            options: Options::new(),
            files: Vec::new(),
        }
    }

    fn write(&mut self, text: String, path: &Path, replace: bool) -> WriteOutcome {
        let name = path.display().to_string();
        if !replace && self.files.iter().any(|(there, _)| *there == name) {
            return WriteOutcome::Exists;
        }
        self.files.retain(|(there, _)| *there != name);
        self.files.push((name, text));
        WriteOutcome::Done
    }
}

pub(crate) fn report(inventory: Inventory, ask: &ReportRequest<'_>) -> Result<Judgement, String> {
    judgement(inventory, Options::new(), ask)
}

fn judgement(
    inventory: Inventory,
    mut options: Options,
    ask: &ReportRequest<'_>,
) -> Result<Judgement, String> {
    if let Some(target) = &ask.target {
        options = options.target(target.clone());
    }
    for assumption in ask.assume {
        options = options
            .assume(&format!("{}={}", assumption.selector, assumption.minor))
            .map_err(|error| error.to_string())?;
    }
    let mut source = Source::of(Mode::Files);
    source.files = vec!["dump.json".to_owned()];

    judge_inventory(inventory, source, &options, ask.done).map_err(|error| error.to_string())
}

impl ViewBackend for Engine {
    type ClusterData = Inventory;

    fn report_function(&self) -> ReportFn {
        let (inventory, options) = (self.inventory.clone(), self.options.clone());
        std::sync::Arc::new(move |ask| judgement(inventory.clone(), options.clone(), ask))
    }

    fn export_report(
        &mut self,
        judgement: &Judgement,
        format: Format,
        path: &Path,
        replace: bool,
    ) -> Result<WriteOutcome, String> {
        let mut bytes = Vec::new();
        judgement
            .write_styled(format, &Style::default(), &mut bytes)
            .unwrap();
        Ok(self.write(String::from_utf8(bytes).unwrap(), path, replace))
    }

    fn export_node_names(
        &mut self,
        names: &[String],
        path: &Path,
        replace: bool,
    ) -> Result<WriteOutcome, String> {
        Ok(self.write(names.join("\n"), path, replace))
    }

    fn replace_snapshot(&mut self, fresh: Inventory) -> Result<(), String> {
        self.inventory = fresh;
        Ok(())
    }
}

pub(crate) fn read(bytes: &'static [u8]) -> Inventory {
    let request = DumpRequest {
        inputs: vec![Input::Bytes {
            name: "dump.json".to_owned(),
            bytes,
        }],
        hosted: None,
        wanted: WantedMetadataKeys::new(std::iter::empty::<String>()),
        server_version: None,
    };
    let (observed, _) = dump::observe(&request).unwrap();
    inventory::read(observed, &ReadOptions { pool_label: None })
}

pub(crate) fn of_dump(text: String) -> Inventory {
    read(text.leak().as_bytes())
}

pub(crate) fn demo() -> Inventory {
    read(include_bytes!("../../src/cli/demo.yaml"))
}

/// A cluster in the middle of an upgrade, with nodes of four distributions.
pub(crate) fn mixed() -> Inventory {
    read(include_bytes!("../screens/mixed/cluster.yaml"))
}

/// The workers of the example, repeated in 12 pools.
pub(crate) fn cluster(nodes: usize) -> Inventory {
    let mut inventory = mixed();
    let pattern: Vec<_> = inventory
        .nodes
        .iter()
        .filter(|node| node.pool.is_some())
        .cloned()
        .collect();
    inventory.nodes.clear();
    for index in 0..nodes {
        let mut node = pattern[index % pattern.len()].clone();
        node.name = format!("pool-{:02}-node-{index:05}", index % 12);
        node.pool = Some(format!("pool-{:02}", index % 12));
        for proxy in &mut node.proxies {
            proxy.pod = format!("kube-proxy-{index:05}");
            proxy.node = Some(node.name.clone());
        }
        inventory.nodes.push(node);
    }
    inventory.nodes.sort_by(|a, b| a.name.cmp(&b.name));
    inventory
}

/// Opens the view on an inventory with a target.
pub(crate) fn open(inventory: Inventory, target: Option<&str>, size: (u16, u16)) -> App<Engine> {
    let start = InitialState {
        target: target.map(|text| text.parse::<Target>().unwrap()),
        size,
        ..InitialState::default()
    };
    App::new(Engine::on(inventory), start).unwrap()
}

pub(crate) fn changed(app: &mut App<Engine>, inventory: Inventory) {
    app.update(Update::Changed(inventory, std::time::Instant::now()));
}

/// A screen as text, without blanks at the ends of lines.
pub(crate) fn text(
    app: &mut impl FullScreen<Inventory>,
    (columns, rows): (u16, u16),
    theme: &Theme,
) -> String {
    let mut buffer = Buffer::empty(Rect::new(0, 0, columns, rows));
    app.render(theme, &mut buffer);
    let line = |y: u16| {
        let mut line = String::new();
        let mut x = 0;
        while x < columns {
            let symbol = buffer[(x, y)].symbol();
            line.push_str(symbol);
            // A wide character uses two cells.
            x += u16::try_from(unicode_width::UnicodeWidthStr::width(symbol).max(1)).unwrap();
        }
        line.trim_end().to_owned()
    };
    (0..rows).map(line).collect::<Vec<_>>().join("\n")
}

/// A screen of a terminal with signs and without colours.
pub(crate) fn seen(app: &mut impl FullScreen<Inventory>, size: (u16, u16)) -> String {
    text(app, size, &Theme::new(false, true))
}

/// A key by its name: a character, or a name such as `Enter`.
pub(crate) fn key(name: &str) -> KeyEvent {
    let code = match name {
        "Enter" => KeyCode::Enter,
        "Esc" => KeyCode::Esc,
        "Up" => KeyCode::Up,
        "Down" => KeyCode::Down,
        "Left" => KeyCode::Left,
        "Right" => KeyCode::Right,
        "Home" => KeyCode::Home,
        "End" => KeyCode::End,
        "PageDown" => KeyCode::PageDown,
        "PageUp" => KeyCode::PageUp,
        "Tab" => KeyCode::Tab,
        "Space" => KeyCode::Char(' '),
        "Backspace" => KeyCode::Backspace,
        name => KeyCode::Char(name.chars().next().unwrap()),
    };
    KeyEvent::new(code, KeyModifiers::NONE)
}

/// Presses these keys; returns the effect of the last one.
pub(crate) fn press(app: &mut impl FullScreen<Inventory>, names: &[&str]) -> Effect {
    let mut effect = Effect::None;
    for name in names {
        effect = app.handle_key_press(key(name));
    }
    effect
}

pub(crate) fn types(app: &mut App<Engine>, text: &str) {
    for c in text.chars() {
        app.handle_key_press(KeyEvent::new(KeyCode::Char(c), KeyModifiers::NONE));
    }
}
