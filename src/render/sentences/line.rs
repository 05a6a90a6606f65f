//! A first line that fits two lines of a terminal: what is too long for that is counted in it, and named below it.

/// The width of a first line: 80 columns, less the sign and the indentation of the full screen.
const WIDTH: usize = 77;

/// A part of a report's first line that states one fact.
pub(super) struct Clause {
    whole: String,
    /// The short form of the clause, with counts in place of names.
    counted: Option<String>,
    /// The text below the line when the short form is shown. If it is `None`, the whole clause is put there.
    names: Option<String>,
}

impl Clause {
    pub(super) fn with_short_form(whole: String, counted: String) -> Self {
        let counted = Some(counted).filter(|it| it.len() < whole.len());
        Self {
            whole,
            counted,
            names: None,
        }
    }

    pub(super) fn with_names_below(self, names: String) -> Self {
        Self {
            names: Some(names),
            ..self
        }
    }

    /// Makes the clause the reason of `lead`: "lead: clause". The short form is `lead` alone.
    pub(super) fn into_reason_of(self, lead: &str) -> Self {
        Self::with_short_form(format!("{lead}: {}", self.whole), lead.to_owned()).with_names_below(self.whole)
    }
}

impl From<String> for Clause {
    fn from(whole: String) -> Self {
        Self {
            whole,
            counted: None,
            names: None,
        }
    }
}

pub(super) struct Line {
    /// The first words of the line, up to its first clause.
    head: String,
    /// The clauses, with the most important first. The first is never left out.
    clauses: Vec<Clause>,
    /// The text that always follows the clauses.
    tail: String,
}

impl Line {
    pub(super) fn new(head: String) -> Self {
        Self {
            head,
            clauses: Vec::new(),
            tail: String::new(),
        }
    }

    /// Begins a line with a good `answer`, followed by ", but".
    pub(super) fn answer_with_but(answer: &str) -> Self {
        Self::new(format!("{answer}, but "))
    }

    pub(super) fn with<C: Into<Clause>>(mut self, clauses: impl IntoIterator<Item = C>) -> Self {
        self.clauses.extend(clauses.into_iter().map(Into::into));
        self
    }

    pub(super) fn with_ending(mut self, tail: &str) -> Self {
        self.tail = format!("{}{tail}", self.tail.trim_end_matches('.'));
        self
    }

    pub(super) fn mentions(&self, text: &str) -> bool {
        self.clauses.iter().any(|it| it.whole.contains(text))
    }

    /// The line with all clauses and names, for a place that has no lines below it.
    pub(super) fn unshortened_text(&self) -> String {
        self.shorten_to(self.clauses.len(), self.clauses.len()).0
    }

    /// The line, shortened to fit two rows of a terminal, and the clauses that it then does not have in full.
    pub(super) fn fit_to_two_rows(&self) -> (String, Vec<String>) {
        let (mut whole, mut kept) = (self.clauses.len(), self.clauses.len());
        loop {
            let (line, below) = self.shorten_to(whole, kept);
            let options = textwrap::Options::new(WIDTH).word_splitter(textwrap::WordSplitter::NoHyphenation);
            match (whole, kept) {
                _ if textwrap::wrap(&line, options).len() <= 2 => return (line, below),
                (1.., _) => whole -= 1,
                (_, 2..) => (whole, kept) = (kept - 1, kept - 1),
                _ => return (line, below),
            }
        }
    }

    /// The line with only the first `kept_clauses`, of which the first `clauses_with_names` keep their names, and the
    /// texts to show below it.
    fn shorten_to(&self, clauses_with_names: usize, kept_clauses: usize) -> (String, Vec<String>) {
        let (mut shown, mut below) = (Vec::new(), Vec::new());
        for (place, clause) in self.clauses.iter().enumerate() {
            let counted = clause.counted.as_ref().filter(|_| place >= clauses_with_names);
            if place < kept_clauses {
                shown.push(counted.unwrap_or(&clause.whole).clone());
            }
            if place >= kept_clauses || counted.is_some() {
                let names = clause.names.as_ref().filter(|_| place < kept_clauses);
                below.push(names.unwrap_or(&clause.whole).clone());
            }
        }
        (format!("{}{}{}", self.head, shown.join("; "), self.tail), below)
    }
}
