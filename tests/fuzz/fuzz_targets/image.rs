//! An image has a version only if it has a tag.

#![no_main]

use kubectl_skew::inventory::image::{ImageReference, names_component};

libfuzzer_sys::fuzz_target!(|text: &str| {
    let image = ImageReference::parse(text);
    assert!(text.contains(image.name()));
    assert!(image.version().is_none() || text.contains(':'));
    let _ = (image.runs(), image.known_path(), names_component(text));
});
