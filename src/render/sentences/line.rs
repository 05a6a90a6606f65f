//! A first line that fits two lines of a terminal: what is too long for that is counted in it, and named below it.

/// 80 columns, without the sign and the indentation of the full screen.
const WIDTH: usize = 77;

/// One fact of a first line.
pub(super) struct Clause {
    whole: String,
    /// The same with counts in place of names.
    counted: Option<String>,
    /// What `counted` leaves out, if that is shorter than the whole.
    names: Option<String>,
}

impl Clause {
    pub(super) fn or_counted(whole: String, counted: String) -> Self {
        let counted = Some(counted).filter(|it| it.len() < whole.len());
        Self {
            whole,
            counted,
            names: None,
        }
    }

    pub(super) fn naming(self, names: String) -> Self {
        Self {
            names: Some(names),
            ..self
        }
    }

    /// The clause as the reason of `lead`, which alone is its short form.
    pub(super) fn after(self, lead: &str) -> Self {
        Self::or_counted(format!("{lead}: {}", self.whole), lead.to_owned()).naming(self.whole)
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
    /// The first words, with what leads to the first clause.
    head: String,
    /// The most important is first, and is never left out.
    clauses: Vec<Clause>,
    /// What always follows them.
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

    /// A good `answer` that goes on with ", but".
    pub(super) fn but(answer: &str) -> Self {
        Self::new(format!("{answer}, but "))
    }

    pub(super) fn with<C: Into<Clause>>(mut self, clauses: impl IntoIterator<Item = C>) -> Self {
        self.clauses.extend(clauses.into_iter().map(Into::into));
        self
    }

    pub(super) fn ending(mut self, tail: &str) -> Self {
        self.tail = format!("{}{tail}", self.tail.trim_end_matches('.'));
        self
    }

    pub(super) fn has(&self, text: &str) -> bool {
        self.clauses.iter().any(|it| it.whole.contains(text))
    }

    /// For a place that has nothing below it.
    pub(super) fn whole(&self) -> String {
        self.cut(self.clauses.len(), self.clauses.len()).0
    }

    /// The line, and the clauses that it does not have in full.
    pub(super) fn fitted(&self) -> (String, Vec<String>) {
        let (mut whole, mut kept) = (self.clauses.len(), self.clauses.len());
        loop {
            let (line, below) = self.cut(whole, kept);
            let options = textwrap::Options::new(WIDTH).word_splitter(textwrap::WordSplitter::NoHyphenation);
            match (whole, kept) {
                _ if textwrap::wrap(&line, options).len() <= 2 => return (line, below),
                (1.., _) => whole -= 1,
                (_, 2..) => (whole, kept) = (kept - 1, kept - 1),
                _ => return (line, below),
            }
        }
    }

    /// The same with the first `kept` clauses, of which the first `whole` ones keep their names.
    fn cut(&self, whole: usize, kept: usize) -> (String, Vec<String>) {
        let (mut shown, mut below) = (Vec::new(), Vec::new());
        for (place, clause) in self.clauses.iter().enumerate() {
            let counted = clause.counted.as_ref().filter(|_| place >= whole);
            if place < kept {
                shown.push(counted.unwrap_or(&clause.whole).clone());
            }
            if place >= kept || counted.is_some() {
                let names = clause.names.as_ref().filter(|_| place < kept);
                below.push(names.unwrap_or(&clause.whole).clone());
            }
        }
        (format!("{}{}{}", self.head, shown.join("; "), self.tail), below)
    }
}
