//! Extracts the verdict, today's state, the gaps and the nodes from every format.

use kubectl_skew::render::Format;
use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};
use scraper::{Html, Selector};
use serde_json::Value;
use serde_sarif::sarif::Sarif;
use unicode_width::UnicodeWidthChar;

/// The content of a report in some format.
pub(crate) struct Told {
    /// Every occurrence of the verdict; a line that is only about today has none.
    pub(crate) verdicts: Vec<String>,
    /// Every occurrence of today's state.
    pub(crate) today: Vec<Option<bool>>,
    /// The text with the gaps, without the escapes of the format.
    pub(crate) gaps: String,
    /// The rows of the matrix; `None` if the format has none.
    pub(crate) nodes: Option<Vec<Row>>,
}

#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Row {
    pub(crate) name: String,
    /// Its pool, if the format contains it.
    pub(crate) pool: Option<String>,
    /// The kubelet's version, `?` if unread.
    pub(crate) kubelet: String,
    /// The versions of the kube-proxies, `-` for none and `?` if unread.
    pub(crate) kube_proxy: String,
}

impl Row {
    /// The row as programs get it. Documents have a name for the nodes without a pool, which is that of no real pool.
    pub(crate) fn for_programs(mut self, report: &kubectl_skew::Report) -> Self {
        let is_real = report.nodes.iter().any(|node| node.pool == self.pool);
        if !is_real
            && matches!(
                self.pool.as_deref(),
                Some("workers" | "fargate" | "virtual" | "no-pool")
            )
        {
            self.pool = Some("-".to_owned());
        }
        self
    }

    fn of([name, pool, kubelet, kube_proxy]: [&str; 4]) -> Self {
        Self {
            name: name.to_owned(),
            pool: Some(pool.to_owned()),
            kubelet: kubelet.to_owned(),
            kube_proxy: kube_proxy.to_owned(),
        }
    }
}

impl Told {
    /// From a verdict line, and the text with the gaps.
    fn by_line(line: &str, gaps: String) -> Self {
        let (verdict, today) = spoken(line);
        Self {
            verdicts: verdict.into_iter().collect(),
            today: vec![today],
            gaps,
            nodes: None,
        }
    }

    /// From the first line for people, which mentions today's state only if it is out of policy or nothing else is asked.
    fn by_headline(line: &str, gaps: String) -> Self {
        let line = line.trim_start_matches(['✗', '?', '✓', '!', ' ']);
        let verdict = ["READY", "BLOCKED", "UNKNOWN"]
            .into_iter()
            .find(|word| line.starts_with(&format!("{word} for ")));
        let today = match verdict {
            _ if line.to_lowercase().contains("out of policy") => vec![Some(false)],
            Some("READY") => vec![Some(true)],
            Some(_) => Vec::new(),
            None if line.starts_with("IN POLICY") => vec![Some(true)],
            None if line.starts_with("UNKNOWN") => vec![None],
            None => panic!("{line}"),
        };
        Self {
            verdicts: verdict.into_iter().map(str::to_lowercase).collect(),
            today,
            gaps,
            nodes: None,
        }
    }

    /// From fields of JSON.
    fn by_fields(value: &Value, gaps: String) -> Self {
        Self {
            verdicts: vec![value["verdict"].as_str().unwrap().to_owned()],
            today: vec![value["inPolicy"].as_bool()],
            gaps,
            nodes: None,
        }
    }

    /// Adds a second occurrence of the same content.
    fn and(mut self, other: Self) -> Self {
        self.verdicts.extend(other.verdicts);
        self.today.extend(other.today);
        self
    }

    fn of(self, nodes: Vec<Row>) -> Self {
        Self {
            nodes: Some(nodes),
            ..self
        }
    }
}

/// Reads an output without colours; `beside` is the text on standard error.
pub(crate) fn told(format: Format, text: &str, beside: &str) -> Told {
    match format {
        Format::Table | Format::Wide => by_table(text),
        Format::Json => by_value(&serde_json::from_str(text).unwrap()),
        Format::Yaml => by_value(&serde_saphyr::from_str(text).unwrap()),
        Format::Junit => by_junit(text),
        Format::Sarif => by_sarif(text),
        Format::Markdown => by_markdown(text),
        Format::Csv => by_csv(text),
        Format::Html => by_html(text),
        Format::Runbook => by_runbook(text),
        Format::Name => {
            assert!(text.lines().all(|line| line.starts_with("node/")), "{text}");
            let (line, gaps) = beside.split_once('\n').unwrap_or((beside, ""));
            Told::by_line(line, gaps.to_owned())
        }
        other => panic!("this test does not know {other:?}"),
    }
}

/// The verdict and today's state in a line: "BLOCKED for 1.37 … · today: in policy" with a target, "IN POLICY today …"
/// without one, where the line is only about today.
fn spoken(line: &str) -> (Option<String>, Option<bool>) {
    let line = line.trim_start_matches(['✗', '?', '✓', ' ']);
    let mut parts = line.split(" · ");
    let head = parts.next().unwrap();
    if let Some((verdict, _)) = head.split_once(" for ") {
        let today = parts.find_map(|part| part.strip_prefix("today: "));
        let today = match today.unwrap_or_else(|| panic!("{line}")) {
            "in policy" => Some(true),
            "not assessed" => None,
            // The visible part is in policy, and something was not seen.
            seen if seen.contains("kubelets in policy") => None,
            today if today.ends_with(" out of policy") => Some(false),
            _ => panic!("{line}"),
        };
        return (Some(verdict.to_lowercase()), today);
    }
    let (today, _) = head.split_once(" today ").unwrap_or_else(|| panic!("{line}"));
    let today = match today {
        "IN POLICY" => Some(true),
        "OUT OF POLICY" => Some(false),
        "UNKNOWN" => None,
        _ => panic!("{line}"),
    };
    (None, today)
}

fn by_table(text: &str) -> Told {
    let gaps = text.split_once("\nNOT ASSESSED").map_or("", |(_, gaps)| gaps);
    Told::by_headline(text.lines().next().unwrap(), gaps.to_owned()).of(matrix(text))
}

/// The rows of the table, cut at the positions of the headings, so that misaligned cells are noticed.
fn matrix(text: &str) -> Vec<Row> {
    let mut lines = text.lines().skip_while(|line| !line.starts_with("NODE  "));
    let Some(headings) = lines.next() else {
        return Vec::new();
    };
    let starts: Vec<usize> = ["NODE", "POOL", "STATUS", "KUBELET", "KUBE-PROXY", "PAIR"]
        .iter()
        .map(|heading| {
            let place = headings.find(&format!("{heading} "));
            place.unwrap_or_else(|| panic!("no {heading} in {headings}"))
        })
        .collect();
    lines
        .take_while(|line| {
            let is_legend = line.starts_with(['✗', '▲', '!', '✓', '?']) || line.contains(": kubelet ");
            !line.is_empty() && !is_legend
        })
        .map(|line| {
            let cell = |index: usize| cut(line, starts[index], starts[index + 1]);
            Row::of([cell(0), cell(1), cell(3), cell(4)])
        })
        .collect()
}

/// The text between two positions of a line. There must be a blank before each.
fn cut(line: &str, from: usize, to: usize) -> &str {
    let place = |column: usize| {
        let mut used = 0;
        let mut places = line.char_indices();
        let at = places.find(|(_, c)| {
            let is_there = used >= column;
            used += c.width().unwrap_or(0);
            is_there
        });
        let at = at.map_or(line.len(), |(at, _)| at);
        assert!(
            column == 0 || line[..at].ends_with(' '),
            "not aligned at {column}: {line}"
        );
        at
    };
    line[place(from)..place(to)].trim_end()
}

fn by_value(value: &Value) -> Told {
    let reasons = value["notAssessed"].as_array().unwrap().iter();
    let reasons: Vec<&str> = reasons.map(|gap| gap["reason"].as_str().unwrap()).collect();
    let nodes = value["nodes"].as_array().unwrap().iter().map(|node| {
        let text = |value: &Value, none: &str| value.as_str().unwrap_or(none).to_owned();
        let proxies = node["kubeProxy"].as_array().unwrap().iter();
        let proxies: Vec<String> = proxies.map(|proxy| text(&proxy["version"], "?")).collect();
        Row {
            name: text(&node["name"], ""),
            pool: Some(text(&node["pool"], "-")),
            kubelet: text(&node["kubelet"]["version"], "?"),
            kube_proxy: if proxies.is_empty() {
                "-".to_owned()
            } else {
                proxies.join(",")
            },
        }
    });
    Told::by_fields(value, reasons.join("\n")).of(nodes.collect())
}

fn by_junit(text: &str) -> Told {
    let document = roxmltree::Document::parse(text).unwrap();
    let name = document.root_element().attribute("name").unwrap();
    let property = |wanted: &str| {
        let mut all = document
            .descendants()
            .filter(|node| node.has_tag_name("property"));
        let found = all.find(|node| node.attribute("name") == Some(wanted)).unwrap();
        found.attribute("value").unwrap().to_owned()
    };
    let cases = || {
        document
            .descendants()
            .filter(|node| node.has_tag_name("testcase"))
    };
    let names: Vec<&str> = cases().filter_map(|case| case.attribute("name")).collect();
    let is_pair = |suite: &str| suite.ends_with(": kubelet and kube-proxy");
    let pairs = cases().filter(|case| case.attribute("classname").is_some_and(is_pair));
    let nodes = pairs.map(|case| {
        let output = case.children().find(|child| child.has_tag_name("system-out"));
        let line = output.unwrap().text().unwrap().lines().next().unwrap();
        let (line, _) = line.rsplit_once(", good until ").unwrap();
        let (kubelet, kube_proxy) = line.split_once(", kube-proxy ").unwrap();
        Row {
            name: case
                .attribute("name")
                .unwrap()
                .strip_prefix("node/")
                .unwrap()
                .to_owned(),
            pool: None,
            kubelet: kubelet.strip_prefix("kubelet ").unwrap().to_owned(),
            kube_proxy: kube_proxy.to_owned(),
        }
    });
    let line = name.strip_prefix("kubectl skew: ").unwrap();
    Told {
        verdicts: vec![property("verdict")],
        today: vec![property("inPolicy").parse().ok()],
        gaps: names.join("\n"),
        nodes: Some(nodes.collect()),
    }
    .and(Told::by_line(line, String::new()))
}

fn by_sarif(text: &str) -> Told {
    let log: Sarif = serde_json::from_str(text).unwrap();
    let run = serde_json::to_value(&log.runs[0]).unwrap();
    let notes = run["invocations"][0]["toolExecutionNotifications"]
        .as_array()
        .unwrap();
    let messages: Vec<&str> = notes
        .iter()
        .map(|note| note["message"]["text"].as_str().unwrap())
        .collect();
    let summary = run["properties"]["summary"].as_str().unwrap();
    Told::by_fields(&run["properties"], messages.join("\n")).and(Told::by_line(summary, String::new()))
}

fn by_markdown(text: &str) -> Told {
    let (mut title, mut all, mut is_title) = (String::new(), String::new(), false);
    // The rows of each table, beginning with the headings.
    let mut tables: Vec<Vec<Vec<String>>> = Vec::new();
    for event in Parser::new_ext(text, Options::ENABLE_TABLES) {
        let rows = tables.last_mut();
        match event {
            Event::Start(Tag::Table(_)) => tables.push(Vec::new()),
            Event::Start(Tag::Heading { .. }) => is_title = title.is_empty(),
            Event::End(TagEnd::Heading(_)) => is_title = false,
            Event::Start(Tag::TableHead | Tag::TableRow) => rows.unwrap().push(Vec::new()),
            Event::Start(Tag::TableCell) => rows.unwrap().last_mut().unwrap().push(String::new()),
            Event::Text(part) | Event::Code(part) => {
                if let Some(cell) = rows.and_then(|rows| rows.last_mut()?.last_mut()) {
                    cell.push_str(&part);
                }
                if is_title { &mut title } else { &mut all }.push_str(&part);
            }
            Event::SoftBreak | Event::HardBreak => all.push(' '),
            Event::End(_) => all.push('\n'),
            _ => {}
        }
    }
    let matrices = tables.iter().filter(|rows| rows[0][0] == "node");
    let nodes = matrices
        .flat_map(|rows| &rows[1..])
        .map(|row| Row::of([0, 1, 3, 4].map(|cell| row[cell].as_str())));
    // A runbook has the verdict line.
    let read = if title.contains(" by version skew") {
        Told::by_line
    } else {
        Told::by_headline
    };
    read(&title, all).of(nodes.collect())
}

/// The verdict is the third paragraph.
fn by_runbook(text: &str) -> Told {
    let rest = text.splitn(3, "\n\n").nth(2).unwrap();
    let (verdict, rest) = rest.split_once("\n\n").unwrap_or((rest, ""));
    Told {
        nodes: None,
        ..by_markdown(&format!("# {}\n\n{rest}", verdict.replace('\n', " ")))
    }
}

fn by_csv(text: &str) -> Told {
    let rows: Vec<csv::StringRecord> = csv::Reader::from_reader(text.as_bytes())
        .records()
        .map(Result::unwrap)
        .collect();
    let of = |record: &'static str| rows.iter().filter(move |row| &row[0] == record);
    let verdict = of("verdict").next().unwrap();
    let gaps: Vec<&str> = of("not assessed").map(|row| &row[row.len() - 1]).collect();
    let line = Told::by_line(&verdict[verdict.len() - 1], gaps.join("\n"));
    let nodes = of("node").map(|row| {
        let [name, pool, kubelet, kube_proxy] = [1, 2, 5, 6].map(|cell| undefused(&row[cell]));
        Row::of([
            name,
            if pool.is_empty() { "-" } else { pool },
            kubelet,
            kube_proxy,
        ])
    });
    Told {
        verdicts: [line.verdicts, vec![verdict[1].to_owned()]].concat(),
        ..line
    }
    .of(nodes.collect())
}

/// A cell as a spreadsheet shows it, without the quote that marks it as text.
fn undefused(cell: &str) -> &str {
    cell.strip_prefix('\'').unwrap_or(cell)
}

fn by_html(text: &str) -> Told {
    let page = Html::parse_document(text);
    let texts = |selector: &str| -> Vec<String> {
        page.select(&Selector::parse(selector).unwrap())
            .map(|element| element.text().collect())
            .collect()
    };
    let [row, cell] =
        ["#nodes tbody tr[data-row]", "th, td"].map(|selector| Selector::parse(selector).unwrap());
    let nodes = page.select(&row).map(|row| {
        let cells: Vec<String> = row.select(&cell).map(|cell| cell.text().collect()).collect();
        Row::of([0, 1, 3, 4].map(|cell| cells[cell].as_str()))
    });
    Told::by_headline(&texts("title")[0], texts("main").concat())
        .and(Told::by_headline(&texts("h1")[0], String::new()))
        .of(nodes.collect())
}
