//! Any bytes as a dump. A form feed splits them into the files of an archive.

#![no_main]

use kubectl_skew::collect::save::save;
use kubectl_skew_fuzz::{dump, judge};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let archive = bytes.contains(&0x0c).then(|| archive(bytes));
    for observed in [Some(bytes), archive.as_deref()]
        .into_iter()
        .flatten()
        .filter_map(dump)
    {
        save(&observed, None, true, &mut std::io::sink()).unwrap();
        judge(observed);
    }
});

fn archive(bytes: &[u8]) -> Vec<u8> {
    let mut archive = tar::Builder::new(Vec::new());
    let names = [
        "nodes.json",
        "kube-system/pods.yaml",
        "version.txt",
        "README.md",
        "more.tar.gz",
    ];
    for (name, file) in names
        .into_iter()
        .zip(bytes.splitn(names.len(), |byte| *byte == 0x0c))
    {
        let mut header = tar::Header::new_gnu();
        header.set_size(file.len() as u64);
        archive.append_data(&mut header, name, file).unwrap();
    }
    archive.into_inner().unwrap()
}
