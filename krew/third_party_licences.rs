//! Prints the licences of all packages in the binary, for `krew/licences`. Each text is printed once, below the
//! packages that use it.
//!
//!     cargo run --example third-party-licences

mod metadata;

use std::collections::BTreeMap;
use std::io::{self, Write as _};

fn main() -> io::Result<()> {
    let packages = metadata::packages();
    let mut texts: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for package in &packages {
        let title = format!("{} {} ({})", package.name, package.version, package.licence);
        let found = package.notices(&packages);
        if found.is_empty() {
            return Err(io::Error::other(format!(
                "{title} has no licence file; use a version that has one, or add its notice in krew/metadata.rs"
            )));
        }
        for text in found {
            texts.entry(text).or_default().push(title.clone());
        }
    }
    let mut groups: Vec<_> = texts.into_iter().map(|(text, titles)| (titles, text)).collect();
    groups.sort();

    let mut out = io::stdout().lock();
    writeln!(
        out,
        "kubectl skew is licensed under Apache-2.0 (see LICENSE). It is linked from these packages."
    )?;
    for (titles, text) in groups {
        writeln!(out, "\n{}\n", "=".repeat(80))?;
        for title in titles {
            writeln!(out, "{title}")?;
        }
        writeln!(out, "\n{text}")?;
    }
    Ok(())
}
