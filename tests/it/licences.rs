//! Tests that a release has the notice of every package in the binary. cargo-deny checks which licences are allowed.

#[path = "../../krew/metadata.rs"]
mod metadata;

#[test]
fn every_package_has_its_notices_also_those_in_subfolders() {
    let packages = metadata::packages();
    for package in &packages {
        assert!(
            !package.notices(&packages).is_empty(),
            "no notice for {package:?}"
        );
    }
    for (name, holder) in [
        ("libmimalloc-sys", "Microsoft Corporation"),
        ("mimalloc", "Microsoft Corporation"),
        ("regex-syntax", "Unicode, Inc."),
        ("aws-lc-sys", "fiat-crypto authors"),
        ("tracing-core", "Mathijs van de Nes"),
    ] {
        let package = packages.iter().find(|it| it.name == name).expect(name);
        let notices = package.notices(&packages);
        assert!(
            notices.iter().any(|it| it.contains(holder)),
            "{name} lacks the notice of {holder}"
        );
    }
}
