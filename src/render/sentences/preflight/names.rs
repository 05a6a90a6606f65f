//! The sentences of STOP leave out the domain that the names of all nodes share, as the matrix does on a terminal.

use foldhash::HashSet;

use crate::render::node_rows::common_dns_suffix;
use crate::report::Judgement;

pub(super) struct ShortNodeNames<'a> {
    domain: &'a str,
    /// Empty without a domain.
    nodes: HashSet<&'a str>,
}

impl<'a> ShortNodeNames<'a> {
    pub(super) fn of(report: &'a Judgement) -> Self {
        let names = || report.nodes.iter().map(|it| it.name.as_str());
        let domain = common_dns_suffix(names());
        let nodes = names().filter(|_| !domain.is_empty()).collect();
        Self { domain, nodes }
    }

    /// Shortens each word that is the name of a node. A selector such as `node/NAME` is another word, and stays whole.
    pub(super) fn shorten(&self, sentence: &str) -> String {
        let words = sentence.split_inclusive(' ').map(|word| {
            let name = word.trim_matches([' ', ',', '.', ':', ';', '(', ')']);
            match name.strip_suffix(self.domain) {
                Some(short) if self.nodes.contains(name) => word.replacen(name, short, 1),
                _ => word.to_owned(),
            }
        });
        words.collect()
    }
}
