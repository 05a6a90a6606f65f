//! Reads a printed runbook as its operator does: checkbox by checkbox, each with its texts and its blocks.

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

#[derive(Debug, Default)]
pub(super) struct Checkbox {
    /// Whether it belongs to a step, and not to the lists before and after the steps.
    pub(super) is_of_step: bool,
    pub(super) parts: Vec<Part>,
}

#[derive(Debug)]
pub(super) enum Part {
    Text(String),
    Block(String),
}

impl Checkbox {
    pub(super) fn title(&self) -> &str {
        match self.parts.first() {
            Some(Part::Text(text)) => text,
            _ => "",
        }
    }
}

pub(super) fn checkboxes(page: &str) -> Vec<Checkbox> {
    let (mut all, mut text) = (Vec::<Checkbox>::new(), String::new());
    let (mut is_of_step, mut depth) = (false, 0);
    for event in Parser::new_ext(page, Options::ENABLE_TASKLISTS) {
        let part = match event {
            Event::Text(piece) | Event::Code(piece) => {
                text.push_str(&piece);
                continue;
            }
            Event::SoftBreak | Event::HardBreak => {
                text.push(' ');
                continue;
            }
            Event::TaskListMarker(_) => {
                all.push(Checkbox {
                    is_of_step,
                    parts: Vec::new(),
                });
                continue;
            }
            Event::Start(Tag::Item) => {
                depth += 1;
                continue;
            }
            Event::End(TagEnd::Heading(_)) => {
                is_of_step = std::mem::take(&mut text).starts_with("Step ");
                continue;
            }
            // The head has the command that prints the runbook again.
            Event::End(TagEnd::CodeBlock) if all.is_empty() => Part::Text,
            Event::End(TagEnd::CodeBlock) => {
                assert!(depth > 0, "a block without a checkbox:\n{text}");
                Part::Block
            }
            Event::Start(Tag::CodeBlock(_)) | Event::End(TagEnd::Paragraph | TagEnd::Item) => Part::Text,
            _ => continue,
        };
        let text = std::mem::take(&mut text);
        // The list of what to do if a step fails belongs to no checkbox.
        let is_own = |it: &&mut Checkbox| depth > 0 && it.is_of_step == is_of_step && !text.is_empty();
        if let Some(checkbox) = all.last_mut().filter(is_own) {
            checkbox.parts.push(part(text));
        }
        depth -= usize::from(event == Event::End(TagEnd::Item));
    }
    all
}
