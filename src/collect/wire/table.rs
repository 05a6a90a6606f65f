//! Reads a page of pods as a Table while it arrives: names and nodes, without the objects. Tables exist only in JSON. A
//! kube-apiserver writes the rows last; any other order is an error, and the pods are then read as a list.

use std::borrow::Cow;

use bytes::{Buf as _, BytesMut};
use serde::Deserialize;
use serde::de::{Deserializer, SeqAccess, Visitor};
use serde_json::value::RawValue;

/// The most bytes of a Table response that are buffered. The part before the rows has three kilobytes, and a row a
/// hundred bytes.
const LARGEST: usize = 64 << 10;

const ROWS: &[u8] = b"\"rows\":";

/// What a `Table` of `meta.k8s.io` has before its rows.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct TableHead {
    kind: String,
    metadata: TableMetadata,
    #[serde(default)]
    column_definitions: Vec<TableColumn>,
}

#[derive(Deserialize)]
struct TableMetadata {
    r#continue: Option<String>,
}

#[derive(Deserialize)]
struct TableColumn {
    name: String,
}

#[derive(Deserialize)]
struct TableRow<'a> {
    #[serde(borrow)]
    cells: Cells<'a>,
}

/// The raw JSON of the first twelve cells in a row of a `meta.k8s.io` Table, without an allocation. A table of pods has
/// nine columns.
#[derive(Default)]
struct Cells<'a>([&'a str; 12]);

impl<'de: 'a, 'a> Deserialize<'de> for Cells<'a> {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        from.deserialize_seq(Self::default())
    }
}

impl<'de: 'a, 'a> Visitor<'de> for Cells<'a> {
    type Value = Self;

    fn expecting(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("a list of cells")
    }

    fn visit_seq<A: SeqAccess<'de>>(mut self, mut list: A) -> Result<Self, A::Error> {
        let mut places = self.0.iter_mut();
        while let Some(cell) = list.next_element::<&RawValue>()? {
            if let Some(place) = places.next() {
                *place = cell.get();
            }
        }
        Ok(self)
    }
}

#[derive(Deserialize)]
struct CellText<'a>(#[serde(borrow)] Cow<'a, str>);

/// Why an answer is not a table of pods.
#[derive(Debug, thiserror::Error)]
pub enum NoTable {
    #[error(transparent)]
    Json(#[from] serde_json::Error),
    #[error("it is not a whole Table")]
    Incomplete,
    #[error("its table has no column {0}")]
    Column(&'static str),
    #[error("a row of its table has no name")]
    Nameless,
}

/// Reads one page of a Table of pods while it arrives.
#[derive(Default)]
pub struct TableReader {
    buffer: BytesMut,
    /// The indexes of the columns Name and Node; `None` until the column definitions are read.
    columns: Option<(usize, usize)>,
    has_rows: bool,
}

impl TableReader {
    /// Adds the next bytes of the response, and calls `each` with the pod name and node name of every complete row.
    /// Returns the `continue` token once, when the Table's metadata has arrived.
    pub fn push(
        &mut self,
        chunk: &[u8],
        mut each: impl FnMut(&str, Option<&str>),
    ) -> Result<Option<String>, NoTable> {
        self.buffer.extend_from_slice(chunk);
        let token = if self.columns.is_none() {
            self.read_columns_and_return_continue_token()?
        } else {
            None
        };
        // The last character may be incomplete. A text is checked once here, and not again for each cell.
        let text = std::str::from_utf8(&self.buffer)
            .unwrap_or_else(|_| self.buffer.utf8_chunks().next().map_or("", |chunk| chunk.valid()));
        let mut rest = text;
        while let Some(after) = self.read_row_and_return_remaining_text(rest, &mut each)? {
            rest = after;
            self.has_rows = true;
        }
        self.buffer.advance(text.len() - rest.len());
        (self.buffer.len() <= LARGEST)
            .then_some(token)
            .ok_or(NoTable::Incomplete)
    }

    /// Returns an error if the response ended before the Table was complete.
    pub fn finish(self) -> Result<(), NoTable> {
        let rest: Vec<u8> = self
            .buffer
            .into_iter()
            .filter(|byte| !byte.is_ascii_whitespace())
            .collect();
        match (self.columns, self.has_rows, &rest[..]) {
            (Some(_), true, b"]}") | (Some(_), false, b"[]}" | b"null}") => Ok(()),
            _ => Err(NoTable::Incomplete),
        }
    }

    fn read_columns_and_return_continue_token(&mut self) -> Result<Option<String>, NoTable> {
        let Some(at) = memchr::memmem::find(&self.buffer, ROWS) else {
            return Ok(None);
        };
        let head = self.buffer.split_to(at + ROWS.len());
        let head: TableHead = serde_json::from_slice(&[&head[..], b"[]}"].concat())?;
        if head.kind != "Table" {
            return Err(NoTable::Incomplete);
        }
        let column = |name| {
            let mut columns = head.column_definitions.iter();
            columns
                .position(|column| column.name == name)
                .ok_or(NoTable::Column(name))
        };
        self.columns = Some((column("Name")?, column("Node")?));
        Ok(head.metadata.r#continue)
    }

    /// Reads the next row and returns the text after it; `None` if no whole row follows.
    fn read_row_and_return_remaining_text<'a>(
        &self,
        text: &'a str,
        on_pod_and_node_name: &mut impl FnMut(&str, Option<&str>),
    ) -> Result<Option<&'a str>, NoTable> {
        let before = if self.has_rows { ',' } else { '[' };
        let rest = text.trim_ascii_start().strip_prefix(before);
        let rest = rest.filter(|rest| rest.trim_ascii_start().starts_with('{'));
        let (Some((name, node)), Some(rest)) = (self.columns, rest) else {
            return Ok(None);
        };
        let mut rows = serde_json::Deserializer::from_str(rest).into_iter::<TableRow<'_>>();
        // A row that stays unreadable is found by the limit of the buffer, or at the end.
        let Some(Ok(row)) = rows.next() else {
            return Ok(None);
        };
        let text = |column: usize| {
            Some(
                serde_json::from_str::<CellText<'_>>(row.cells.0.get(column)?)
                    .ok()?
                    .0,
            )
        };
        let name = text(name)
            .filter(|name| !name.is_empty())
            .ok_or(NoTable::Nameless)?;
        on_pod_and_node_name(&name, text(node).as_deref().filter(|node| *node != "<none>"));
        Ok(Some(&rest[rows.byte_offset()..]))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Reads the text at once and byte by byte.
    fn read(text: &str) -> Result<(String, Vec<String>), String> {
        let in_chunks = |size| {
            let (mut reader, mut next, mut rows) = (TableReader::default(), String::new(), Vec::new());
            for chunk in text.as_bytes().chunks(size) {
                next.extend(reader.push(chunk, |name, node| rows.push(format!("{name} on {node:?}")))?);
            }
            reader.finish().map(|()| (next, rows))
        };
        let [whole, bytes] = [usize::MAX, 1].map(|size| in_chunks(size).map_err(|error| error.to_string()));
        assert_eq!(whole, bytes);
        whole
    }

    const COLUMNS: &str =
        r#""columnDefinitions":[{"name":"Name","type":"string"},{"name":"Restarts"},{"name":"Node"}]"#;

    #[test]
    fn names_and_nodes_are_found_by_their_columns() {
        let text = format!(
            r#"{{"kind":"Table","apiVersion":"meta.k8s.io/v1","metadata":{{"resourceVersion":"7","continue":"x","remainingItemCount":3}},
            {COLUMNS},"rows":[{{"cells":["a-1",3,"n1"],"object":null}},{{"cells":["b","é","<none>"]}},{{"cells":["c",[1,{{}}]]}}]}}"#
        );
        let rows = [r#"a-1 on Some("n1")"#, "b on None", "c on None"].map(str::to_owned);
        assert_eq!(read(&text), Ok(("x".to_owned(), rows.to_vec())));
        assert!(text.char_indices().all(|(end, _)| read(&text[..end]).is_err()));
        let empty = format!(r#"{{"kind":"Table","metadata":{{}},{COLUMNS},"rows":null}}"#);
        assert_eq!(read(&empty), Ok((String::new(), Vec::new())));
    }

    #[test]
    fn what_is_no_table_of_pods_is_an_error() {
        let row = |cells: &str| {
            format!(r#"{{"kind":"Table","metadata":{{}},{COLUMNS},"rows":[{{"cells":{cells}}}]}}"#)
        };
        for (text, words) in [
            (
                r#"{"kind":"PodList","metadata":{},"items":[]}"#.to_owned(),
                "not a whole Table",
            ),
            (
                r#"{"kind":"Table","metadata":{},"rows":[]}"#.to_owned(),
                "no column Name",
            ),
            (row("[]"), "no name"),
            (row(r#"["",1,"n1"]"#), "no name"),
            (row(r#"[7,1,"n1"]"#), "no name"),
            (row("7"), "not a whole Table"),
        ] {
            let error = read(&text).unwrap_err();
            assert!(error.contains(words), "{text}: {error}");
        }
    }
}
