//! Reads a list to its end. In protobuf, the next page is requested before this one is decoded, and items are decoded
//! while they arrive. A failed page is read again without counting anything twice. A list that stays incomplete is
//! marked so.

use std::cell::Cell;

use bytes::Bytes;
use tokio::sync::oneshot;
use tokio::task::JoinSet;

use super::answer::Answer;
use super::collected::Collected;
use super::encoding::Encoding;
use super::log;
use super::request::{Requests, Tries, encoded};
use crate::collect::connect::request_error::RequestError;
use crate::collect::wire::json;
use crate::collect::wire::proto;
use crate::collect::wire::proto::list::{ListReader, Part};
use crate::collect::wire::table::TableReader;
use crate::inventory::read_gap::UnreadableObject;

/// A page in JSON is held in memory. 500 objects are a few megabytes, so a larger page is an error.
const LARGEST_PAGE: usize = 24 << 20;

/// If a large page in JSON is longer than this, small pages are asked for.
const SMALL_JSON: usize = 4 << 20;

/// A list with more unreadable objects than this yields nothing, and may have no end.
const MOST_UNREADABLE: usize = 200_000;

/// The number of attempts for a list whose continue token expires.
const BEGINNINGS: u32 = 3;

/// Decodes one item: `None` where it is skipped, the reason where it cannot be read.
type Decode<'a, T> = Box<dyn Fn(Bytes) -> Result<Option<T>, Box<UnreadableObject>> + 'a>;

/// The same, from the text of an item.
type DecodeText<'a, T> = Box<dyn Fn(&str) -> Result<Option<T>, Box<UnreadableObject>> + 'a>;

/// Reads a page in JSON.
pub(super) enum JsonPage<'a, T> {
    /// A list, item by item.
    List(DecodeText<'a, T>),
    /// A table of pods, by name and node.
    Table(fn(&str, Option<&str>) -> T),
}

/// How many objects to ask for at a time; 0 asks for all. Pages are large: a server answers the first from its cache,
/// but often reads further ones from etcd, which takes ten times as long.
#[derive(Clone, Copy)]
pub(super) struct Pages {
    pub(super) large: u32,
    /// After a page has timed out, or was too large to hold as JSON.
    pub(super) small: u32,
}

/// What to list, and how to decode its items.
pub(super) struct Spec<'a, T> {
    /// The path, without a query.
    pub(super) path: String,
    /// The encoded parameters besides those for paging.
    pub(super) query: String,
    /// The kind that the list must be of.
    pub(super) kind: &'static str,
    /// The encodings asked for.
    pub(super) accept: &'static str,
    pub(super) pages: Pages,
    pub(super) protobuf: Decode<'a, T>,
    pub(super) json: JsonPage<'a, T>,
}

/// The next page; its request may be running already.
#[derive(Default)]
struct PageRequest {
    token: Option<String>,
    asked: Option<JoinSet<Result<Answer, RequestError>>>,
}

/// What to do when the head of a page shows that another one follows.
enum NextPage {
    /// It is requested.
    Ask,
    /// It is not requested; the sender only reports that it exists.
    Announce(Option<oneshot::Sender<()>>),
}

/// A list that is being read.
struct Pager<'a, T> {
    requests: &'a Requests,
    spec: &'a Spec<'a, T>,
    /// How many objects are asked for at a time.
    limit: u32,
    next_page: NextPage,
    seen: &'a Cell<usize>,
    collected: Collected<T>,
}

/// Reads a list, and counts its items in `seen`.
pub(super) async fn list<T>(requests: &Requests, spec: &Spec<'_, T>, seen: &Cell<usize>) -> Collected<T> {
    let mut pager = Pager::new(requests, spec, seen);
    for beginning in 1..=BEGINNINGS {
        pager.back_to((0, 0, 0));
        match pager.every_page().await {
            Ok(()) => break,
            // The token has expired. The list starts again, the last time without pages, which cannot expire.
            Err(RequestError::Expired(_)) if beginning < BEGINNINGS => {
                if beginning + 1 == BEGINNINGS {
                    pager.limit = 0;
                }
            }
            Err(RequestError::Expired(_)) => pager.collected.fault = Some(RequestError::Expired(beginning)),
            Err(fault) => {
                pager.collected.fault = Some(fault);
                break;
            }
        }
    }
    pager.collected.items.shrink_to_fit();
    pager.collected
}

/// Reads the first page of a list, and returns whether there are more. If so, `has_more` is notified as soon as
/// the head of the page has arrived.
pub(super) async fn first_page<T>(
    requests: &Requests,
    spec: &Spec<'_, T>,
    seen: &Cell<usize>,
    has_more: oneshot::Sender<()>,
) -> (Collected<T>, bool) {
    let mut pager = Pager::new(requests, spec, seen);
    pager.next_page = NextPage::Announce(Some(has_more));
    let next = pager.page(PageRequest::default()).await;
    let has_more = matches!(next, Ok(Some(_)));
    pager.collected.fault = next.err();
    (pager.collected, has_more)
}

impl<'a, T> Pager<'a, T> {
    fn new(requests: &'a Requests, spec: &'a Spec<'a, T>, seen: &'a Cell<usize>) -> Self {
        Self {
            requests,
            spec,
            limit: spec.pages.large,
            next_page: NextPage::Ask,
            seen,
            collected: Collected::default(),
        }
    }

    /// Removes the items after a mark, which will be read again.
    fn back_to(&mut self, mark: (usize, usize, usize)) {
        self.seen.set(self.seen.get() - (self.collected.listed - mark.1));
        self.collected.back_to(mark);
    }

    async fn every_page(&mut self) -> Result<(), RequestError> {
        let mut next = Some(PageRequest::default());
        while let Some(page) = next {
            let has_token = page.token.is_some();
            next = self.page(page).await.map_err(|fault| match fault.code() {
                Some(410) if has_token => RequestError::Expired(1),
                _ => fault,
            })?;
        }
        Ok(())
    }

    /// Reads one page, with retries, and returns the next one.
    async fn page(&mut self, mut page: PageRequest) -> Result<Option<PageRequest>, RequestError> {
        let mut path = self.path(page.token.as_deref());
        let mark = self.collected.mark();
        let mut tries = Tries::default();
        loop {
            let answer = match page.asked.take() {
                Some(mut asked) => match asked.join_next().await {
                    Some(Ok(answer)) => answer?,
                    Some(Err(_)) | None => return Err(RequestError::Cut),
                },
                None => self.requests.get(&path, self.spec.accept, &mut tries).await?,
            };
            let token = page.token.as_deref();
            let is_held = answer.encoding == Encoding::Json && matches!(self.spec.json, JsonPage::List(_));
            let read = match (answer.encoding, &self.spec.json) {
                (Encoding::Protobuf, _) => self.protobuf(answer, token).await,
                (Encoding::Json, JsonPage::List(decode)) => self.json(answer, token, decode).await,
                (Encoding::Json, JsonPage::Table(row)) => self.table(answer, token, *row).await,
            };
            match read {
                Ok(next) => return Ok(next),
                Err(fault) => {
                    self.back_to(mark);
                    let is_too_large = match fault {
                        RequestError::Garbled(_) => is_held,
                        _ => matches!(fault, RequestError::TimedOut(_)),
                    };
                    if is_too_large && self.is_large() {
                        self.limit = self.spec.pages.small;
                        path = self.path(page.token.as_deref());
                    } else {
                        self.requests.pause(fault, &mut tries).await?;
                    }
                }
            }
        }
    }

    async fn protobuf(
        &mut self,
        mut answer: Answer,
        token: Option<&str>,
    ) -> Result<Option<PageRequest>, RequestError> {
        let mut reader = ListReader::default();
        let mut next = None;
        let (mut bytes, listed) = (0, self.collected.listed);
        while let Some(chunk) = answer.chunk().await? {
            bytes += chunk.len();
            answer.take_turn(reader.held()).await?;
            reader.push(&chunk);
            while let Some(part) = reader.part().map_err(garbled)? {
                match part {
                    Part::Kind(kind) => self.check_kind(Some(&String::from_utf8_lossy(&kind)))?,
                    Part::Meta(meta) => {
                        let (more, version) = proto::list_meta(meta).map_err(garbled)?;
                        self.collected.version = version;

                        next = self.ask_ahead(more, token)?;
                    }
                    Part::Item(item) => {
                        self.add((self.spec.protobuf)(item));
                        self.check_length()?;
                    }
                }
            }
        }
        // A server or a proxy ended the body too early, which counts as a broken connection.
        reader.finish().map_err(|_| RequestError::Cut)?;
        self.show_page(Encoding::Protobuf, bytes, listed);
        Ok(next)
    }

    async fn json(
        &mut self,
        mut answer: Answer,
        token: Option<&str>,
        decode: &DecodeText<'_, T>,
    ) -> Result<Option<PageRequest>, RequestError> {
        let largest = if self.is_large() { SMALL_JSON } else { LARGEST_PAGE };
        let body = answer.whole(largest).await?;
        let listed = self.collected.listed;
        let read = json::list(body, |text: &str| self.add(decode(text)));
        self.show_page(Encoding::Json, body.len(), listed);
        let head = read.map_err(garbled)?;
        self.check_kind(head.kind.as_deref())?;
        self.collected.version = head.resource_version;
        self.check_length()?;
        self.ask_ahead(head.next, token)
    }

    async fn table(
        &mut self,
        mut answer: Answer,
        token: Option<&str>,
        row: fn(&str, Option<&str>) -> T,
    ) -> Result<Option<PageRequest>, RequestError> {
        let mut reader = TableReader::default();
        let mut next = None;
        let (mut bytes, listed) = (0, self.collected.listed);
        while let Some(chunk) = answer.chunk().await? {
            bytes += chunk.len();
            if bytes > LARGEST_PAGE {
                return Err(garbled(format_args!("it is longer than {LARGEST_PAGE} bytes")));
            }
            let more = reader.push(&chunk, |name, node| self.add(Ok(Some(row(name, node)))));
            next = self.ask_ahead(more.map_err(garbled)?, token)?.or(next);
            self.check_length()?;
        }
        reader.finish().map_err(garbled)?;
        self.show_page(Encoding::Json, bytes, listed);
        Ok(next)
    }

    const fn is_large(&self) -> bool {
        self.limit > self.spec.pages.small
    }

    fn add(&mut self, item: Result<Option<T>, Box<UnreadableObject>>) {
        self.collected.add(item, self.requests.cap().objects());
        self.seen.set(self.seen.get() + 1);
    }

    fn check_length(&self) -> Result<(), RequestError> {
        let cap = self.requests.cap();
        if self.collected.items.len() > cap.objects() {
            return Err(garbled(format_args!(
                "it holds more objects than fit into {} MiB; raise --max-memory",
                cap.mebibytes()
            )));
        }
        if self.collected.broken.total() > MOST_UNREADABLE {
            return Err(garbled("it holds more than 200,000 objects that cannot be read"));
        }
        Ok(())
    }

    /// Logs the size of a page; `before` objects were listed before it.
    fn show_page(&self, encoding: Encoding, bytes: usize, before: usize) {
        let items = self.collected.listed - before;
        log::page(&self.requests.console, encoding, bytes, items);
    }

    fn check_kind(&self, kind: Option<&str>) -> Result<(), RequestError> {
        match kind {
            Some(kind) if kind == self.spec.kind => Ok(()),
            Some(kind) => Err(RequestError::Garbled(format!(
                "it is a {}, not a {}",
                crate::text::excerpt(kind),
                self.spec.kind
            ))),
            None => Err(RequestError::Garbled(format!("it is not a {}", self.spec.kind))),
        }
    }

    /// Requests the next page.
    fn ask_ahead(
        &mut self,
        next: Option<String>,
        token: Option<&str>,
    ) -> Result<Option<PageRequest>, RequestError> {
        let Some(next) = next.filter(|next| !next.is_empty()) else {
            return Ok(None);
        };
        if Some(next.as_str()) == token {
            return Err(RequestError::Garbled(
                "its continue token leads back to the same page".to_owned(),
            ));
        }
        if let NextPage::Announce(waiting) = &mut self.next_page {
            if let Some(waiting) = waiting.take() {
                // The receiver may have been dropped.
                let _ = waiting.send(());
            }
            return Ok(Some(PageRequest::default()));
        }
        let path = self.path(Some(&next));
        let (requests, accept) = (self.requests.clone(), self.spec.accept);
        let mut asked = JoinSet::new();
        asked.spawn(async move { requests.get(&path, accept, &mut Tries::default()).await });
        Ok(Some(PageRequest {
            token: Some(next),
            asked: Some(asked),
        }))
    }

    fn path(&self, token: Option<&str>) -> String {
        let mut query = Vec::new();
        if !self.spec.query.is_empty() {
            query.push(self.spec.query.clone());
        }
        if self.limit > 0 {
            query.push(format!("limit={}", self.limit));
        }
        if let Some(token) = token {
            query.push(format!("continue={}", encoded(token)));
        }
        if query.is_empty() {
            self.spec.path.clone()
        } else {
            format!("{}?{}", self.spec.path, query.join("&"))
        }
    }
}

fn garbled(why: impl std::fmt::Display) -> RequestError {
    RequestError::Garbled(why.to_string())
}
