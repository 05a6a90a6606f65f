//! The encodings of responses, and the `Accept` headers for them.

/// The `Accept` header for lists and watches: protobuf, else JSON.
pub(super) const PROTOBUF: &str = "application/vnd.kubernetes.protobuf, application/json";

/// The `Accept` header for a table with the columns that kubectl prints, in JSON.
pub(super) const TABLE: &str = "application/json;as=Table;g=meta.k8s.io;v=v1";

/// The `Accept` header for requests that need plain JSON.
pub(super) const JSON: &str = "application/json";

/// The encoding of a response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Encoding {
    Protobuf,
    Json,
}

impl Encoding {
    /// The encoding of a `Content-Type`; `None` if the Kubernetes API does not use it.
    pub(super) fn from_content_type(content_type: &str) -> Option<Self> {
        let essence = content_type.split(';').next().unwrap_or_default().trim();
        if essence.eq_ignore_ascii_case("application/vnd.kubernetes.protobuf") {
            Some(Self::Protobuf)
        } else if essence.eq_ignore_ascii_case(JSON) {
            Some(Self::Json)
        } else {
            None
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn content_types_are_read_with_their_parameters() {
        for (content_type, encoding) in [
            ("application/JSON; charset=utf-8", Some(Encoding::Json)),
            ("application/vnd.kubernetes.protobuf", Some(Encoding::Protobuf)),
            (
                "application/vnd.kubernetes.protobuf;stream=watch",
                Some(Encoding::Protobuf),
            ),
            (
                "application/json;as=Table;g=meta.k8s.io;v=v1",
                Some(Encoding::Json),
            ),
            ("text/html", None),
            ("", None),
        ] {
            assert_eq!(
                Encoding::from_content_type(content_type),
                encoding,
                "{content_type}"
            );
        }
    }
}
