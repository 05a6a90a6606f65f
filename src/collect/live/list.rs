//! Reads a list to its end. In protobuf, the next page is requested before this one is decoded, and items are decoded
//! while they arrive. A failed page is read again without counting anything twice. A list that stays incomplete is
//! marked so.

use std::cell::Cell;

use bytes::Bytes;
use tokio::sync::oneshot;
use tokio::task::JoinSet;

use super::answer::ApiResponse;
use super::collected::{Checkpoint, CollectedList};
use super::encoding::Encoding;
use super::log;
use super::request::{RequestSender, RetryCounter, percent_encoded};
use crate::collect::connect::request_error::RequestError;
use crate::collect::wire::json;
use crate::collect::wire::proto;
use crate::collect::wire::proto::list::{ListReader, Part};
use crate::collect::wire::table::TableReader;
use crate::inventory::read_gap::UnreadableObject;

/// The most bytes of a page in JSON, which is held in memory. 500 objects are a few megabytes, so a larger page is an
/// error.
const LARGEST_PAGE: usize = 24 << 20;

/// The most bytes of a JSON page that was requested with the large page size. A longer page is requested again with the
/// small size.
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

/// How one page of a list response is decoded if it arrives as JSON: as a list of objects, or as a table.
pub(super) enum JsonPage<'a, T> {
    /// The page is a list, whose items are decoded one by one.
    List(DecodeJson<'a, T>),
    /// The page is a table of pods. The function makes an item from each row's name and node.
    Table(fn(&str, Option<&str>) -> T),
}

/// How many objects to request per page of a list; 0 requests all. The large size is tried first: a server answers the
/// first page from its cache, but often reads further ones from etcd, which takes ten times as long.
#[derive(Clone, Copy)]
pub(super) struct PageSizes {
    pub(super) large: u32,
    /// The page size to use after a page has timed out, or was too large to hold as JSON.
    pub(super) small: u32,
}

/// A Kubernetes list request: its URL, its page sizes, and how to decode its items.
pub(super) struct ListSpec<'a, T> {
    /// The API path of the list, such as `/api/v1/nodes`, without a query.
    pub(super) path: String,
    /// The URL-encoded query parameters, without `limit` and `continue`.
    pub(super) query: String,
    /// The `kind` that the response must have, such as `PodList`.
    pub(super) kind: &'static str,
    /// The `Accept` header of the requests.
    pub(super) accept: &'static str,
    pub(super) pages: PageSizes,
    pub(super) protobuf: DecodeProtobuf<'a, T>,
    pub(super) json: JsonPage<'a, T>,
}

/// The continue token for a page of a list, and the request for that page if it was started early.
#[derive(Default)]
struct PageRequest {
    token: Option<String>,
    running_request: Option<JoinSet<Result<ApiResponse, RequestError>>>,
}

/// Whether the next page of a list is requested, or only announced, as soon as the current page's continue token arrives.
enum NextPage {
    /// The next page is requested at once.
    Ask,
    /// The next page is not requested. The channel only tells the caller that there is one.
    Announce(Option<oneshot::Sender<()>>),
}

/// Reads a Kubernetes list page by page, and collects its items.
struct ListPager<'a, T> {
    requests: &'a RequestSender,
    spec: &'a ListSpec<'a, T>,
    /// How many objects are requested per page; 0 requests all at once.
    limit: u32,
    next_page: NextPage,
    progress_count: &'a Cell<usize>,
    collected: CollectedList<T>,
}

/// Reads all pages of a list, and adds the number of its items to `items_read_for_progress`, which the progress line
/// shows.
pub(super) async fn read_list<T>(
    requests: &RequestSender,
    spec: &ListSpec<'_, T>,
    items_read_for_progress: &Cell<usize>,
) -> CollectedList<T> {
    let mut pager = ListPager::new(requests, spec, items_read_for_progress);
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

/// Reads the first page of a list, and returns whether there are more. If so, `more_pages_signal` is notified early, as
/// soon as the page's continue token has arrived.
pub(super) async fn read_first_page_and_tell_if_more<T>(
    requests: &RequestSender,
    spec: &ListSpec<'_, T>,
    items_read_for_progress: &Cell<usize>,
    more_pages_signal: oneshot::Sender<()>,
) -> (CollectedList<T>, bool) {
    let mut pager = ListPager::new(requests, spec, items_read_for_progress);
    pager.next_page = NextPage::Announce(Some(more_pages_signal));
    let next = pager.read_page_and_request_next(PageRequest::default()).await;
    let has_more = matches!(next, Ok(Some(_)));
    pager.collected.fault = next.err();
    (pager.collected, has_more)
}

impl<'a, T> ListPager<'a, T> {
    fn new(
        requests: &'a RequestSender,
        spec: &'a ListSpec<'a, T>,
        items_read_for_progress: &'a Cell<usize>,
    ) -> Self {
        Self {
            requests,
            spec,
            limit: spec.pages.large,
            next_page: NextPage::Ask,
            progress_count: items_read_for_progress,
            collected: CollectedList::default(),
        }
    }

    /// Removes the items that were collected after `checkpoint`, because their pages will be read again.
    fn roll_back_to(&mut self, checkpoint: Checkpoint) {
        self.progress_count
            .set(self.progress_count.get() - (self.collected.listed - checkpoint.listed));
        self.collected.roll_back_to(checkpoint);
    }

    async fn read_all_pages(&mut self) -> Result<(), RequestError> {
        let mut next = Some(PageRequest::default());
        while let Some(page) = next {
            let has_token = page.token.is_some();
            next = self.read_page_and_request_next(page).await.map_err(|fault| {
                match fault.http_status_code() {
                    Some(410) if has_token => RequestError::Expired(1),
                    _ => fault,
                }
            })?;
        }
        Ok(())
    }

    /// Reads one page of the list, with retries. Returns the request for the next page; `None` after the last.
    async fn read_page_and_request_next(
        &mut self,
        mut page: PageRequest,
    ) -> Result<Option<PageRequest>, RequestError> {
        let mut path = self.request_path_for_page(page.token.as_deref());
        let checkpoint = self.collected.checkpoint_for_rollback();
        let mut tries = RetryCounter::default();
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
                (Encoding::Protobuf, _) => self.read_protobuf_page_and_request_next(answer, token).await,
                (Encoding::Json, JsonPage::List(decode)) => {
                    self.read_json_page_and_request_next(answer, token, decode).await
                }
                (Encoding::Json, JsonPage::Table(row)) => {
                    self.read_table_page_and_request_next(answer, token, *row).await
                }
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
                        path = self.request_path_for_page(page.token.as_deref());
                    } else {
                        self.requests
                            .wait_for_retry_or_return_error(fault, &mut tries)
                            .await?;
                    }
                }
            }
        }
    }

    async fn read_protobuf_page_and_request_next(
        &mut self,
        mut answer: ApiResponse,
        continue_token: Option<&str>,
    ) -> Result<Option<PageRequest>, RequestError> {
        let mut reader = ListReader::default();
        let mut next = None;
        let (mut bytes, listed) = (0, self.collected.listed);
        while let Some(chunk) = answer.next_chunk().await? {
            bytes += chunk.len();
            answer.lock_shared_buffer_if_body_is_large(reader.held()).await?;
            reader.push(&chunk);
            while let Some(part) = reader.part().map_err(malformed_response_error)? {
                match part {
                    Part::Kind(kind) => self.check_list_kind(Some(&String::from_utf8_lossy(&kind)))?,
                    Part::Meta(meta) => {
                        let (more, version) = proto::list_meta(meta).map_err(malformed_response_error)?;
                        self.collected.version = version;

                        next = self.request_next_page(more, continue_token)?;
                    }
                    Part::Item(item) => {
                        self.collect_item_and_count_progress((self.spec.protobuf)(item));
                        self.fail_if_too_many_objects()?;
                    }
                }
            }
        }
        // A server or a proxy ended the body too early, which counts as a broken connection.
        reader.finish().map_err(|_| RequestError::Cut)?;
        self.log_page_size(Encoding::Protobuf, bytes, listed);
        Ok(next)
    }

    async fn read_json_page_and_request_next(
        &mut self,
        mut answer: ApiResponse,
        continue_token: Option<&str>,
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
        self.log_page_size(Encoding::Json, body.len(), listed);
        let head = read.map_err(malformed_response_error)?;
        self.check_list_kind(head.kind.as_deref())?;
        self.collected.version = head.resource_version;
        self.fail_if_too_many_objects()?;
        self.request_next_page(head.next, continue_token)
    }

    async fn read_table_page_and_request_next(
        &mut self,
        mut answer: ApiResponse,
        continue_token: Option<&str>,
        item_from_name_and_node: fn(&str, Option<&str>) -> T,
    ) -> Result<Option<PageRequest>, RequestError> {
        let mut reader = TableReader::default();
        let mut next = None;
        let (mut bytes, listed) = (0, self.collected.listed);
        while let Some(chunk) = answer.next_chunk().await? {
            bytes += chunk.len();
            if bytes > LARGEST_PAGE {
                return Err(malformed_response_error(format_args!(
                    "it is longer than {LARGEST_PAGE} bytes"
                )));
            }
            let more = reader.push(&chunk, |name, node| {
                self.collect_item_and_count_progress(Ok(Some(item_from_name_and_node(name, node))));
            });
            next = self
                .request_next_page(more.map_err(malformed_response_error)?, continue_token)?
                .or(next);
            self.fail_if_too_many_objects()?;
        }
        reader.finish().map_err(malformed_response_error)?;
        self.log_page_size(Encoding::Json, bytes, listed);
        Ok(next)
    }

    const fn uses_large_pages(&self) -> bool {
        self.limit > self.spec.pages.small
    }

    fn collect_item_and_count_progress(
        &mut self,
        decoded_or_skipped: Result<Option<T>, Box<UnreadableObject>>,
    ) {
        self.collected.count_item_and_keep_if_room(
            decoded_or_skipped,
            self.requests.object_cap().max_objects_per_kind(),
        );
        self.progress_count.set(self.progress_count.get() + 1);
    }

    fn fail_if_too_many_objects(&self) -> Result<(), RequestError> {
        let cap = self.requests.object_cap();
        if self.collected.items.len() > cap.max_objects_per_kind() {
            return Err(malformed_response_error(format_args!(
                "it holds more objects than fit into {} MiB; raise --max-memory",
                cap.memory_in_mebibytes()
            )));
        }
        if self.collected.broken.total() > MOST_UNREADABLE {
            return Err(malformed_response_error(
                "it holds more than 200,000 objects that cannot be read",
            ));
        }
        Ok(())
    }

    /// Logs the size of a page; `item_count_before_page` objects were listed before it.
    fn log_page_size(&self, encoding: Encoding, bytes: usize, item_count_before_page: usize) {
        let items = self.collected.listed - item_count_before_page;
        log::log_page_size(&self.requests.console, encoding, bytes, items);
    }

    fn check_list_kind(&self, kind: Option<&str>) -> Result<(), RequestError> {
        match kind {
            Some(kind) if kind == self.spec.kind => Ok(()),
            Some(kind) => Err(RequestError::Garbled(format!(
                "it is a {}, not a {}",
                crate::text::short_escaped_excerpt(kind),
                self.spec.kind
            ))),
            None => Err(RequestError::Garbled(format!("it is not a {}", self.spec.kind))),
        }
    }

    /// Starts the request for the page of `next_continue_token`, while the page of `current_continue_token` is still being
    /// read.
    fn request_next_page(
        &mut self,
        next_continue_token: Option<String>,
        current_continue_token: Option<&str>,
    ) -> Result<Option<PageRequest>, RequestError> {
        let Some(next_token) = next_continue_token.filter(|next_token| !next_token.is_empty()) else {
            return Ok(None);
        };
        if Some(next_token.as_str()) == current_continue_token {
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
        let path = self.request_path_for_page(Some(&next_token));
        let (requests, accept) = (self.requests.clone(), self.spec.accept);
        let mut running_request = JoinSet::new();
        running_request.spawn(async move {
            requests
                .get_with_retries(&path, accept, &mut RetryCounter::default())
                .await
        });
        Ok(Some(PageRequest {
            token: Some(next_token),
            running_request: Some(running_request),
        }))
    }

    fn request_path_for_page(&self, continue_token: Option<&str>) -> String {
        let mut query = Vec::new();
        if !self.spec.query.is_empty() {
            query.push(self.spec.query.clone());
        }
        if self.limit > 0 {
            query.push(format!("limit={}", self.limit));
        }
        if let Some(token) = continue_token {
            query.push(format!("continue={}", percent_encoded(token)));
        }
        if query.is_empty() {
            self.spec.path.clone()
        } else {
            format!("{}?{}", self.spec.path, query.join("&"))
        }
    }
}

fn malformed_response_error(why: impl std::fmt::Display) -> RequestError {
    RequestError::Garbled(why.to_string())
}
