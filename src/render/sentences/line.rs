//! A first line that fits two lines of a terminal: what is too long for that is counted in it, and named below it.

use super::numbers::count_with_noun;
use crate::risks::{Evidence, NotReady, Risk};

/// The width at which a report's first line wraps: 80 columns, less the verdict's symbol and the indentation of the
/// full-screen view.
const WIDTH: usize = 77;

/// A part of a report's first line that states one fact.
pub(super) struct HeadlineClause {
    whole: String,
    /// The short form of the clause, with counts in place of names.
    counted: Option<String>,
    /// The text to show below the report's first line if that line has only the clause's short form. If it is `None`, the
    /// full clause is shown there.
    names: Option<String>,
    named: NamedInHeadline,
}

/// What a first line, or a clause of it, names, so that the lines below it need not say that again.
#[derive(Default)]
pub(in crate::render) struct NamedInHeadline {
    /// The [places](Risk::place) of the risks whose titles it has.
    risks: Vec<usize>,
    /// Whether it names nodes that are NotReady.
    pub(in crate::render) has_not_ready_nodes: bool,
}

impl NamedInHeadline {
    pub(in crate::render) fn has_risk(&self, risk: &Risk) -> bool {
        self.risks.contains(&risk.place)
    }
}

impl HeadlineClause {
    pub(super) fn with_short_form(full_text: String, short_text: String) -> Self {
        let counted = Some(short_text).filter(|it| it.len() < full_text.len());
        Self {
            whole: full_text,
            counted,
            names: None,
            named: NamedInHeadline::default(),
        }
    }

    pub(super) fn with_text_below_if_shortened(self, text_below: String) -> Self {
        Self {
            names: Some(text_below),
            ..self
        }
    }

    /// The clause with each of its forms rewritten.
    pub(super) fn map_texts(self, rewrite: impl Fn(&str) -> String) -> Self {
        Self {
            whole: rewrite(&self.whole),
            counted: self.counted.as_deref().map(&rewrite),
            names: self.names.as_deref().map(&rewrite),
            named: self.named,
        }
    }

    /// Records that the clause has the title of this risk.
    pub(super) fn naming_risk(mut self, risk: &Risk) -> Self {
        self.named.risks.push(risk.place);
        self.named.has_not_ready_nodes |= match risk.evidence {
            Evidence::NotReady(ref why) => !matches!(why, NotReady::All),
            Evidence::ControlPlaneNodeNotReady => true,
            _ => false,
        };
        self
    }

    pub(super) fn naming_not_ready_nodes(mut self) -> Self {
        self.named.has_not_ready_nodes = true;
        self
    }

    /// Turns the clause into "statement: clause". If that is too long, only `statement` stays in the line, and the clause
    /// goes below it.
    pub(super) fn prefixed_with_statement(self, statement: &str) -> Self {
        Self {
            named: self.named,
            ..Self::with_short_form(format!("{statement}: {}", self.whole), statement.to_owned())
                .with_text_below_if_shortened(self.whole)
        }
    }
}

impl From<String> for HeadlineClause {
    fn from(whole: String) -> Self {
        Self {
            whole,
            counted: None,
            names: None,
            named: NamedInHeadline::default(),
        }
    }
}

pub(super) struct Headline {
    /// The first words of the line, up to its first clause.
    head: String,
    /// The clauses, with the most important first. The first is never left out.
    clauses: Vec<HeadlineClause>,
    /// The text that always follows the clauses.
    tail: String,
    /// Whether the last clause stands after `tail`.
    has_postscript: bool,
    /// The end of the line, if the cluster has a risk that no clause names.
    risk_count: String,
}

impl Headline {
    pub(super) fn new(opening_words: String) -> Self {
        Self {
            head: opening_words,
            clauses: Vec::new(),
            tail: String::new(),
            has_postscript: false,
            risk_count: String::new(),
        }
    }

    /// Begins a report's first line with a good verdict and ", but ", so that the clauses which follow are its caveats.
    pub(super) fn starting_with_verdict_then_but(good_verdict: &str) -> Self {
        Self::new(format!("{good_verdict}, but "))
    }

    pub(super) fn with_clauses<C: Into<HeadlineClause>>(
        mut self,
        clauses: impl IntoIterator<Item = C>,
    ) -> Self {
        self.clauses.extend(clauses.into_iter().map(Into::into));
        self
    }

    pub(super) fn with_ending(mut self, tail: &str) -> Self {
        self.tail = format!("{}{tail}", self.tail.trim_end_matches('.'));
        self
    }

    /// Adds a last clause, which follows the line as it is so far, with its ending.
    pub(super) fn with_postscript(mut self, clause: Option<HeadlineClause>) -> Self {
        self.has_postscript = clause.is_some();
        self.with_clauses(clause)
    }

    pub(super) fn with_risk_count(self, risks: usize) -> Self {
        Self {
            risk_count: format!(" · {}", count_with_noun(risks, "risk")),
            ..self.with_ending("")
        }
    }

    pub(super) fn named(&self) -> NamedInHeadline {
        let named = || self.clauses.iter().map(|it| &it.named);
        NamedInHeadline {
            risks: named().flat_map(|it| &it.risks).copied().collect(),
            has_not_ready_nodes: named().any(|it| it.has_not_ready_nodes),
        }
    }

    /// The line with all clauses and names, for a place that has no lines below it.
    pub(super) fn unshortened_text(&self) -> String {
        self.text_and_overflow_with_limits(self.clauses.len(), self.clauses.len())
            .0
    }

    /// The text of the line, shortened to fit two rows of a terminal, and the lines to show below it with what was cut.
    pub(super) fn shortened_text_and_overflow_lines(&self) -> (String, Vec<String>) {
        let (mut whole, mut kept) = (self.clauses.len(), self.clauses.len());
        loop {
            let (line, below) = self.text_and_overflow_with_limits(whole, kept);
            let options = textwrap::Options::new(WIDTH).word_splitter(textwrap::WordSplitter::NoHyphenation);
            match (whole, kept) {
                _ if textwrap::wrap(&line, options).len() <= 2 => return (line, below),
                (1.., _) => whole -= 1,
                (_, 2..) => (whole, kept) = (kept - 1, kept - 1),
                _ => return (line, below),
            }
        }
    }

    /// The text of the line with only its first `kept_clause_count` clauses, of which the first `full_clause_count` are
    /// not shortened, and the lines to show below it with what was cut.
    fn text_and_overflow_with_limits(
        &self,
        full_clause_count: usize,
        kept_clause_count: usize,
    ) -> (String, Vec<String>) {
        let (mut shown, mut below) = (Vec::new(), Vec::new());
        for (place, clause) in self.clauses.iter().enumerate() {
            let counted = clause.counted.as_ref().filter(|_| place >= full_clause_count);
            if place < kept_clause_count {
                shown.push(counted.unwrap_or(&clause.whole).clone());
            }
            if place >= kept_clause_count || counted.is_some() {
                let names = clause.names.as_ref().filter(|_| place < kept_clause_count);
                below.push(names.unwrap_or(&clause.whole).clone());
            }
        }
        let postscript = shown.pop_if(|_| self.has_postscript && kept_clause_count == self.clauses.len());
        let postscript = postscript.map_or_default(|it| format!("; {it}"));
        (
            format!(
                "{}{}{}{postscript}{}",
                self.head,
                shown.join("; "),
                self.tail,
                self.risk_count
            ),
            below,
        )
    }
}
