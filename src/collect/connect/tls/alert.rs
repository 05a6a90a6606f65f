//! Keeps the TLS alert with which a server refuses the client certificate.
//!
//! In TLS 1.3 the client's handshake ends before the server has checked that certificate, so the alert races with the
//! first request. hyper loses it in two ways: it drops an error that it reads before it has the request, and it stops
//! at a write that fails on the closed socket, while the alert is still unread.

use std::io::{self, ErrorKind};
use std::pin::Pin;
use std::task::{Context, Poll, Waker, ready};

use hyper::rt::{Read, ReadBufCursor, Write};
use hyper_util::client::legacy::connect::{Connected, Connection};

/// Wraps a connection so that the TLS alert with which a server refuses the client certificate reaches the HTTP client.
/// Writes to the closed socket seem to succeed, and the next read reports the failure. An alert is held back until a
/// request was written.
pub(crate) struct TlsAlertPreservingStream<S> {
    stream: S,
    has_request: bool,
    /// A TLS error that arrived before the first request, and the waker of the reader that waits for it.
    early_error: Option<(io::Error, Waker)>,
}

impl<S> TlsAlertPreservingStream<S> {
    pub(crate) fn new(stream: S) -> Self {
        Self {
            stream,
            has_request: false,
            early_error: None,
        }
    }
}

fn is_tls_error(error: &io::Error) -> bool {
    error
        .get_ref()
        .is_some_and(<dyn std::error::Error + Send + Sync>::is::<rustls::Error>)
}

/// Treats a write to a closed socket as successful. Reading the response then fails at once, with the server's TLS alert
/// if it sent one.
fn ignore_closed_socket<T>(written: io::Result<T>, value_if_closed: T) -> io::Result<T> {
    match written.as_ref().map_err(io::Error::kind) {
        Err(ErrorKind::BrokenPipe | ErrorKind::ConnectionReset | ErrorKind::ConnectionAborted) => {
            Ok(value_if_closed)
        }
        _ => written,
    }
}

impl<S: Read + Unpin> Read for TlsAlertPreservingStream<S> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: ReadBufCursor<'_>,
    ) -> Poll<io::Result<()>> {
        let read = match self.early_error.take() {
            Some((error, _)) => Err(error),
            None => ready!(Pin::new(&mut self.stream).poll_read(context, buffer)),
        };
        match read {
            Err(error) if !self.has_request && is_tls_error(&error) => {
                self.early_error = Some((error, context.waker().clone()));
                Poll::Pending
            }
            read => Poll::Ready(read),
        }
    }
}

impl<S: Write + Unpin> Write for TlsAlertPreservingStream<S> {
    fn poll_write(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        self.has_request = true;
        if let Some((_, reader)) = &self.early_error {
            reader.wake_by_ref();
            return Poll::Ready(Ok(bytes.len()));
        }
        let written = Pin::new(&mut self.stream).poll_write(context, bytes);
        written.map(|written| ignore_closed_socket(written, bytes.len()))
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        let flushed = Pin::new(&mut self.stream).poll_flush(context);
        flushed.map(|flushed| ignore_closed_socket(flushed, ()))
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(context)
    }
}

impl<S: Connection> Connection for TlsAlertPreservingStream<S> {
    fn connected(&self) -> Connected {
        self.stream.connected()
    }
}

#[cfg(test)]
mod tests {
    use hyper_util::client::legacy::Client;
    use hyper_util::rt::TokioExecutor;
    use rustls::AlertDescription;

    use super::*;
    use crate::collect::connect::request_error::RequestError;

    /// A socket that the server has closed. Its failure can be read at once, or only after a write has failed.
    struct Closed {
        is_readable: bool,
        alert: Option<AlertDescription>,
        reader: Option<Waker>,
    }

    impl Read for Closed {
        fn poll_read(
            mut self: Pin<&mut Self>,
            context: &mut Context<'_>,
            _: ReadBufCursor<'_>,
        ) -> Poll<io::Result<()>> {
            if !self.is_readable {
                self.reader = Some(context.waker().clone());
                return Poll::Pending;
            }
            Poll::Ready(Err(match self.alert.take() {
                Some(alert) => io::Error::new(ErrorKind::InvalidData, rustls::Error::AlertReceived(alert)),
                None => ErrorKind::ConnectionReset.into(),
            }))
        }
    }

    impl Write for Closed {
        fn poll_write(mut self: Pin<&mut Self>, _: &mut Context<'_>, _: &[u8]) -> Poll<io::Result<usize>> {
            self.is_readable = true;
            if let Some(reader) = self.reader.take() {
                reader.wake();
            }
            Poll::Ready(Err(ErrorKind::BrokenPipe.into()))
        }

        fn poll_flush(self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<io::Result<()>> {
            Poll::Ready(Ok(()))
        }

        fn poll_shutdown(self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<io::Result<()>> {
            Poll::Ready(Ok(()))
        }
    }

    impl Connection for Closed {
        fn connected(&self) -> Connected {
            Connected::new()
        }
    }

    async fn error_of_request(is_readable: bool, alert: Option<AlertDescription>) -> String {
        let connector = tower::service_fn(move |_| {
            std::future::ready(Ok::<_, io::Error>(TlsAlertPreservingStream::new(Closed {
                is_readable,
                alert,
                reader: None,
            })))
        });
        let client = Client::builder(TokioExecutor::new()).build::<_, String>(connector);
        let error = client.get(http::Uri::from_static("http://server/version")).await;
        RequestError::from_client_error(&error.unwrap_err()).to_string()
    }

    #[tokio::test]
    async fn an_alert_is_told_whether_it_comes_before_or_after_the_request() {
        for is_readable in [true, false] {
            assert_eq!(
                error_of_request(is_readable, Some(AlertDescription::CertificateRequired)).await,
                "the server requires a client certificate"
            );
        }
    }

    #[tokio::test]
    async fn a_socket_that_is_closed_without_an_alert_is_told_as_closed() {
        for is_readable in [true, false] {
            assert_eq!(
                error_of_request(is_readable, None).await,
                "the connection was closed without an answer"
            );
        }
    }
}
