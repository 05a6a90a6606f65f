//! Reads a list to its end. In protobuf, the next page is requested before this one is decoded, and items are decoded
//! while they arrive. A failed page is read again without counting anything twice. A list that stays incomplete is
//! marked so.

use std::cell::Cell;

use bytes::Bytes;
use tokio::sync::oneshot;
use tokio::task::JoinSet;

use super::answer::Answer;
use super::collected::{Checkpoint, Collected};
use super::encoding::Encoding;
use super::log;
use super::request::{Requests, Tries, percent_encoded};
use crate::collect::connect::request_error::RequestError;
use crate::collect::wire::json;
use crate::collect::wire::proto;
use crate::collect::wire::proto::list::{ListReader, Part};
use crate::collect::wire::table::TableReader;
use crate::inventory::read_gap::UnreadableObject;

/// The most bytes of a page in JSON, which is held in memory. 500 objects are a few megabytes, so a larger page is an
/// error.
const LARGEST_PAGE: usize = 24 << 20;

/// The most bytes of a page in JSON while the large page size is used. After a longer page, small pages are requested.
const LARGEST_JSON_OF_LARGE_PAGE: usize = 4 << 20;

/// The most unreadable objects in a list. Reading stops after that, because such a list yields nothing and may have no
/// end.
const MOST_UNREADABLE: usize = 200_000;

/// The number of attempts for a list whose continue token expires.
const LIST_ATTEMPTS: u32 = 3;

/// Decodes one item of a list from protobuf. It returns `None` for an item that is skipped, and an error for one that
/// cannot be read.
type DecodeProtobuf<'a, T> = Box<dyn Fn(Bytes) -> Result<Option<T>, Box<UnreadableObject>> + 'a>;

/// Decodes one item of a list from its JSON text, like [`DecodeProtobuf`].
type DecodeJson<'a, T> = Box<dyn Fn(&str) -> Result<Option<T>, Box<UnreadableObject>> + 'a>;

/// How a page in JSON is decoded.
pub(super) enum JsonPage<'a, T> {
    /// The page is a list, whose items are decoded one by one.
    List(DecodeJson<'a, T>),
    /// The page is a table of pods. The function makes an item from each row's name and node.
    Table(fn(&str, Option<&str>) -> T),
}

/// How many objects to ask for at a time; 0 asks for all. Pages are large: a server answers the first from its cache,
/// but often reads further ones from etcd, which takes ten times as long.
#[derive(Clone, Copy)]
pub(super) struct PageSizes {
    pub(super) large: u32,
    /// The page size to use after a page has timed out, or was too large to hold as JSON.
    pub(super) small: u32,
}

/// What to list, and how to decode its items.
pub(super) struct ListSpec<'a, T> {
    /// The path, without a query.
    pub(super) path: String,
    /// The encoded parameters besides those for paging.
    pub(super) query: String,
    /// The kind that the list must be of.
    pub(super) kind: &'static str,
    /// The `Accept` header of the requests.
    pub(super) accept: &'static str,
    pub(super) pages: PageSizes,
    pub(super) protobuf: DecodeProtobuf<'a, T>,
    pub(super) json: JsonPage<'a, T>,
}

/// The next page; its request may be running already.
#[derive(Default)]
struct PageRequest {
    token: Option<String>,
    running_request: Option<JoinSet<Result<Answer, RequestError>>>,
}

/// What to do when the head of a page shows that another one follows.
enum NextPage {
    /// The next page is requested at once.
    Ask,
    /// The next page is not requested; the sender only reports that it exists.
    Announce(Option<oneshot::Sender<()>>),
}

/// A list that is being read.
struct Pager<'a, T> {
    requests: &'a Requests,
    spec: &'a ListSpec<'a, T>,
    /// How many objects are asked for at a time.
    limit: u32,
    next_page: NextPage,
    progress_count: &'a Cell<usize>,
    collected: Collected<T>,
}

/// Reads a list, and counts its items in `progress_count`.
pub(super) async fn read_list<T>(
    requests: &Requests,
    spec: &ListSpec<'_, T>,
    progress_count: &Cell<usize>,
) -> Collected<T> {
    let mut pager = Pager::new(requests, spec, progress_count);
    for beginning in 1..=LIST_ATTEMPTS {
        pager.roll_back_to(Checkpoint::default());
        match pager.read_all_pages().await {
            Ok(()) => break,
            // The token has expired. The list starts again, the last time without pages, which cannot expire.
            Err(RequestError::Expired(_)) if beginning < LIST_ATTEMPTS => {
                if beginning + 1 == LIST_ATTEMPTS {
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
pub(super) async fn read_first_page<T>(
    requests: &Requests,
    spec: &ListSpec<'_, T>,
    progress_count: &Cell<usize>,
    has_more: oneshot::Sender<()>,
) -> (Collected<T>, bool) {
    let mut pager = Pager::new(requests, spec, progress_count);
    pager.next_page = NextPage::Announce(Some(has_more));
    let next = pager.read_page(PageRequest::default()).await;
    let has_more = matches!(next, Ok(Some(_)));
    pager.collected.fault = next.err();
    (pager.collected, has_more)
}

impl<'a, T> Pager<'a, T> {
    fn new(requests: &'a Requests, spec: &'a ListSpec<'a, T>, progress_count: &'a Cell<usize>) -> Self {
        Self {
            requests,
            spec,
            limit: spec.pages.large,
            next_page: NextPage::Ask,
            progress_count,
            collected: Collected::default(),
        }
    }

    /// Removes the items that were added after a checkpoint, which will be read again.
    fn roll_back_to(&mut self, checkpoint: Checkpoint) {
        self.progress_count
            .set(self.progress_count.get() - (self.collected.listed - checkpoint.listed));
        self.collected.roll_back_to(checkpoint);
    }

    async fn read_all_pages(&mut self) -> Result<(), RequestError> {
        let mut next = Some(PageRequest::default());
        while let Some(page) = next {
            let has_token = page.token.is_some();
            next = self.read_page(page).await.map_err(|fault| match fault.code() {
                Some(410) if has_token => RequestError::Expired(1),
                _ => fault,
            })?;
        }
        Ok(())
    }

    /// Reads one page, with retries, and returns the next one.
    async fn read_page(&mut self, mut page: PageRequest) -> Result<Option<PageRequest>, RequestError> {
        let mut path = self.page_path(page.token.as_deref());
        let checkpoint = self.collected.checkpoint();
        let mut tries = Tries::default();
        loop {
            let answer = match page.running_request.take() {
                Some(mut running_request) => match running_request.join_next().await {
                    Some(Ok(answer)) => answer?,
                    Some(Err(_)) | None => return Err(RequestError::Cut),
                },
                None => {
                    self.requests
                        .get_with_retries(&path, self.spec.accept, &mut tries)
                        .await?
                }
            };
            let token = page.token.as_deref();
            let is_held = answer.encoding == Encoding::Json && matches!(self.spec.json, JsonPage::List(_));
            let read = match (answer.encoding, &self.spec.json) {
                (Encoding::Protobuf, _) => self.read_protobuf_page(answer, token).await,
                (Encoding::Json, JsonPage::List(decode)) => self.read_json_page(answer, token, decode).await,
                (Encoding::Json, JsonPage::Table(row)) => self.read_table_page(answer, token, *row).await,
            };
            match read {
                Ok(next) => return Ok(next),
                Err(fault) => {
                    self.roll_back_to(checkpoint);
                    let is_too_large = match fault {
                        RequestError::Garbled(_) => is_held,
                        _ => matches!(fault, RequestError::TimedOut(_)),
                    };
                    if is_too_large && self.uses_large_pages() {
                        self.limit = self.spec.pages.small;
                        path = self.page_path(page.token.as_deref());
                    } else {
                        self.requests.wait_before_retry(fault, &mut tries).await?;
                    }
                }
            }
        }
    }

    async fn read_protobuf_page(
        &mut self,
        mut answer: Answer,
        token: Option<&str>,
    ) -> Result<Option<PageRequest>, RequestError> {
        let mut reader = ListReader::default();
        let mut next = None;
        let (mut bytes, listed) = (0, self.collected.listed);
        while let Some(chunk) = answer.next_chunk().await? {
            bytes += chunk.len();
            answer.lock_buffer_if_large(reader.held()).await?;
            reader.push(&chunk);
            while let Some(part) = reader.part().map_err(garbled_error)? {
                match part {
                    Part::Kind(kind) => self.check_kind(Some(&String::from_utf8_lossy(&kind)))?,
                    Part::Meta(meta) => {
                        let (more, version) = proto::list_meta(meta).map_err(garbled_error)?;
                        self.collected.version = version;

                        next = self.request_next_page(more, token)?;
                    }
                    Part::Item(item) => {
                        self.collect_item_and_count_progress((self.spec.protobuf)(item));
                        self.check_object_limits()?;
                    }
                }
            }
        }
        // A server or a proxy ended the body too early, which counts as a broken connection.
        reader.finish().map_err(|_| RequestError::Cut)?;
        self.log_page(Encoding::Protobuf, bytes, listed);
        Ok(next)
    }

    async fn read_json_page(
        &mut self,
        mut answer: Answer,
        token: Option<&str>,
        decode: &DecodeJson<'_, T>,
    ) -> Result<Option<PageRequest>, RequestError> {
        let largest = if self.uses_large_pages() {
            LARGEST_JSON_OF_LARGE_PAGE
        } else {
            LARGEST_PAGE
        };
        let body = answer.read_to_end(largest).await?;
        let listed = self.collected.listed;
        let read = json::list(body, |text: &str| {
            self.collect_item_and_count_progress(decode(text));
        });
        self.log_page(Encoding::Json, body.len(), listed);
        let head = read.map_err(garbled_error)?;
        self.check_kind(head.kind.as_deref())?;
        self.collected.version = head.resource_version;
        self.check_object_limits()?;
        self.request_next_page(head.next, token)
    }

    async fn read_table_page(
        &mut self,
        mut answer: Answer,
        token: Option<&str>,
        item_from_name_and_node: fn(&str, Option<&str>) -> T,
    ) -> Result<Option<PageRequest>, RequestError> {
        let mut reader = TableReader::default();
        let mut next = None;
        let (mut bytes, listed) = (0, self.collected.listed);
        while let Some(chunk) = answer.next_chunk().await? {
            bytes += chunk.len();
            if bytes > LARGEST_PAGE {
                return Err(garbled_error(format_args!(
                    "it is longer than {LARGEST_PAGE} bytes"
                )));
            }
            let more = reader.push(&chunk, |name, node| {
                self.collect_item_and_count_progress(Ok(Some(item_from_name_and_node(name, node))));
            });
            next = self
                .request_next_page(more.map_err(garbled_error)?, token)?
                .or(next);
            self.check_object_limits()?;
        }
        reader.finish().map_err(garbled_error)?;
        self.log_page(Encoding::Json, bytes, listed);
        Ok(next)
    }

    const fn uses_large_pages(&self) -> bool {
        self.limit > self.spec.pages.small
    }

    fn collect_item_and_count_progress(&mut self, item: Result<Option<T>, Box<UnreadableObject>>) {
        self.collected
            .add(item, self.requests.cap().max_objects_per_kind());
        self.progress_count.set(self.progress_count.get() + 1);
    }

    fn check_object_limits(&self) -> Result<(), RequestError> {
        let cap = self.requests.cap();
        if self.collected.items.len() > cap.max_objects_per_kind() {
            return Err(garbled_error(format_args!(
                "it holds more objects than fit into {} MiB; raise --max-memory",
                cap.mebibytes()
            )));
        }
        if self.collected.broken.total() > MOST_UNREADABLE {
            return Err(garbled_error(
                "it holds more than 200,000 objects that cannot be read",
            ));
        }
        Ok(())
    }

    /// Logs the size of a page; `listed_before_page` objects were listed before it.
    fn log_page(&self, encoding: Encoding, bytes: usize, listed_before_page: usize) {
        let items = self.collected.listed - listed_before_page;
        log::page_size(&self.requests.console, encoding, bytes, items);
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

    /// Starts the request for the page of the continue token `next_token`, while the page of `current_token` is still being read.
    fn request_next_page(
        &mut self,
        next_token: Option<String>,
        current_token: Option<&str>,
    ) -> Result<Option<PageRequest>, RequestError> {
        let Some(next_token) = next_token.filter(|next_token| !next_token.is_empty()) else {
            return Ok(None);
        };
        if Some(next_token.as_str()) == current_token {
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
        let path = self.page_path(Some(&next_token));
        let (requests, accept) = (self.requests.clone(), self.spec.accept);
        let mut running_request = JoinSet::new();
        running_request.spawn(async move {
            requests
                .get_with_retries(&path, accept, &mut Tries::default())
                .await
        });
        Ok(Some(PageRequest {
            token: Some(next_token),
            running_request: Some(running_request),
        }))
    }

    fn page_path(&self, token: Option<&str>) -> String {
        let mut query = Vec::new();
        if !self.spec.query.is_empty() {
            query.push(self.spec.query.clone());
        }
        if self.limit > 0 {
            query.push(format!("limit={}", self.limit));
        }
        if let Some(token) = token {
            query.push(format!("continue={}", percent_encoded(token)));
        }
        if query.is_empty() {
            self.spec.path.clone()
        } else {
            format!("{}?{}", self.spec.path, query.join("&"))
        }
    }
}

fn garbled_error(why: impl std::fmt::Display) -> RequestError {
    RequestError::Garbled(why.to_string())
}
