//! Tests of the table that `kubectl get nodes` prints.

use kubectl_skew::inventory::read_gap::ReadGap;

use super::support::*;
use crate::support::zip::plain_zip;

const TABLE: &str = "\
NAME   STATUS                     ROLES                AGE     VERSION
a      Ready,SchedulingDisabled   control-plane,etcd   2y10d   v1.36.2+rke2r1
b      NotReady                   <none>               44s     v1.33.4
";

fn two() -> Vec<(String, String)> {
    vec![
        ("a".into(), "v1.36.2+rke2r1".into()),
        ("b".into(), "v1.33.4".into()),
    ]
}

#[test]
fn a_table_gives_its_nodes_and_no_pods() {
    let (observed, source) = read(TABLE).unwrap();
    assert_eq!(kubelets(&observed), two());
    let [a, b] = observed.nodes.items() else { panic!() };
    assert_eq!((a.cordoned, a.ready.as_deref()), (true, Some("True")));
    assert_eq!((b.cordoned, b.ready.as_deref()), (false, Some("False")));
    assert_eq!(a.meta.label("node-role.kubernetes.io/control-plane"), Some(""));
    assert_eq!(b.meta.labels, []);
    assert_eq!(listed(&observed.pods), None);
    assert_eq!(source.places[1].line, 3);
}

#[test]
fn a_table_is_read_however_it_was_pasted() {
    let rows = TABLE.split_once('\n').unwrap().1;
    for text in [
        format!(
            "It stopped:\n\n```\ncp:~ # kubectl get nodes\n{TABLE}cp:~ # \n```\n\nb is NotReady since Monday."
        ),
        TABLE.replace('\n', "\r\n"),
        TABLE.replace('\n', "\r"),
        TABLE.replace('\n', "\n\n"),
        format!(
            "\"Upgrade failed\" it says.\n- cni: calico\n- OS (e.g: x): y\n{{code:text}}\n{TABLE}{{code}}\n"
        ),
        TABLE.replace("   ", "\u{a0}"),
        TABLE.replace("   ", "\t"),
        TABLE.replace("NotReady", "\u{1b}[31mNotReady\u{1b}[0m"),
        format!("> {}", TABLE.trim_end().replace('\n', "\n> ")),
        format!(
            "| NAME | STATUS | ROLES | AGE | VERSION |\n|---|---|---|---|---|\n{}",
            rows.replace("   ", " | ")
        ),
        rows.to_owned(),
        TABLE.replace("<none>", "").replace('\n', "\n\n"),
        format!("{TABLE}Is that a problem?\n"),
        format!("{TABLE}\nthanks\n"),
        format!("{TABLE}~/prod main*\n❯ "),
        format!("{TABLE}exit\nlogout\n"),
        format!("{TABLE}All nodes are Ready on v1.36.2.\n"),
        format!("{TABLE}real 0m0.2s\n"),
        format!("{TABLE}\nNAME  VERSION\na  v1.36.2\nb  v1.33.4\n~/prod main*\n"),
        format!("{TABLE}\nWe skipped 1.34. Ask if you need more output from the nodes.\nerror: timed out\n"),
        TABLE.replace('\n', " ...\n"),
        format!("{TABLE}[ana@web ~]$ \n"),
        format!("{TABLE}\nb NotReady on v1.33.4 is the one that worries us.\n"),
        TABLE.replace("v1.33.4", "v1.33.4   <-- this one"),
        TABLE.replace(
            "\nb ",
            "\n# workers\nW0102 10:00:00.1 1 request.go:1] Waited for 1s\nb ",
        ),
        TABLE
            .replace(
                "\nb ",
                "\n$ k get ds\nNAME  DESIRED\ncilium  3\n$ k get no | grep b\nb ",
            )
            .replace("<none>", "worker"),
        TABLE
            .replace("VERSION\n", "VERSION\nINTERNAL-IP  OS-IMAGE\n")
            .replace("r1\n", "r1\n192.0.2.1  Debian\n"),
        format!("{TABLE}\nNAME  PHASE  AGE  VERSION\nm-1  Running  4d  v1.36.0\n"),
        format!("{TABLE}\nNAME  READY  STATUS   RESTARTS  AGE\nweb   1/1    Running  0         4d\n{TABLE}"),
    ] {
        let (observed, _) = read(&text).unwrap_or_else(|error| panic!("{error}\n{text}"));
        assert_eq!(kubelets(&observed), two(), "{text}");
        assert_eq!(gaps(&observed), [], "{text}");
    }
}

/// The text as Windows-1252 has it.
fn windows_1252(text: &str) -> Vec<u8> {
    let byte = |c| {
        if c == '…' {
            0x85
        } else {
            u8::try_from(c).unwrap()
        }
    };
    text.chars().map(byte).collect()
}

#[test]
fn a_byte_that_is_not_utf8_separates_words() {
    let (above, last) = TABLE.split_at(TABLE.find("b  ").unwrap());
    for text in [
        format!("{above}{}", last.replace("  ", "\u{a0} ")),
        format!("{above}{}", last.replace(' ', "\u{a0}")),
        TABLE.replace(' ', "\u{a0}"),
        format!("ana@cp:~$\u{a0}kubectl get nodes\n{TABLE}ana@cp:~$\u{a0}\n"),
        format!("…\nSee below.\n\n{TABLE}"),
        format!("{TABLE}Voilà les résultats\n"),
    ] {
        let (observed, _) = read(windows_1252(&text)).unwrap_or_else(|error| panic!("{error}\n{text}"));
        assert_eq!((kubelets(&observed), gaps(&observed)), (two(), vec![]), "{text}");
    }
}

#[test]
fn a_byte_that_is_not_utf8_hides_no_lost_row() {
    for text in [
        TABLE.replace("\nb ", "\n…\nb "),
        TABLE.replace("\nb ", "\n[…]\nb "),
        format!("{TABLE}c\u{a0}Ready\u{a0}<none>\n"),
    ] {
        let (observed, _) = read(windows_1252(&text)).unwrap();
        assert_eq!(kubelets(&observed), two(), "{text}");
        assert!(is_incomplete(&observed), "{text}");
    }
}

#[test]
fn a_line_of_bytes_that_are_not_utf8_is_a_gap_wherever_an_ellipsis_is() {
    let rows = TABLE.split_once('\n').unwrap().1;
    let lost = |bytes: Vec<u8>| {
        let lines = |gap| match gap {
            ReadGap::TableLines { lines, not_utf8 } => (lines, not_utf8),
            other => panic!("{other:?}"),
        };
        let (observed, _) = read(bytes).unwrap();
        observed.unread().into_iter().map(lines).collect::<Vec<_>>()
    };
    for mark in ["…", "  …  ", "…  …  …", "| … | … |", "> …", "[…]"] {
        for text in [
            TABLE.replace("\na ", &format!("\n{mark}\na ")),
            TABLE.replace("\nb ", &format!("\n{mark}\nb ")),
            format!("{TABLE}{mark}"),
            format!("{TABLE}\n{mark}\n"),
            format!("{mark}\n{rows}"),
        ] {
            let [(lines, false)] = &lost(text.clone().into_bytes())[..] else {
                panic!("{text}")
            };
            assert_eq!(lost(windows_1252(&text)), [(lines.clone(), true)], "{text}");
        }
    }
}

#[test]
fn the_wide_table_gives_runtime_system_and_labels() {
    let text = "NAME STATUS ROLES AGE VERSION INTERNAL-IP EXTERNAL-IP OS-IMAGE KERNEL-VERSION CONTAINER-RUNTIME LABELS\n\
        w Ready <none> 4d v1.35.1 192.0.2.1 <none> Windows Server 2022 Datacenter 10.0.20348 containerd://1.7.2 \
        a=b,karpenter.sh/nodepool=win\n";
    let (observed, _) = read(text).unwrap();
    let node = &observed.nodes.items()[0];
    assert_eq!(node.runtime_version.as_deref(), Some("containerd://1.7.2"));
    assert_eq!(node.os.as_deref(), Some("windows"));
    assert_eq!(node.meta.label("karpenter.sh/nodepool"), Some("win"));
}

#[test]
fn a_row_that_was_cut_or_left_out_is_a_required_gap() {
    for row in [
        "...\n",
        "[...]\n",
        "c Ready <none>\n",
        "c Redy <none> 4d v1.30.1\n",
        "c Ready <none> 4d v1.3",
        "c Rea",
        "c Rea\n",
        "gpu-\n",
        "gpu\n",
        "c Ready worker 4d v\n",
        "c v1.30.1\n",
        "[redacted]\n",
        "\nNAME  VERSION\na  v1.36.2\nc  v1.30.1\n",
        "c Ready <none> 4d v1.3\n",
        "\nc Ready <none>\n",
        "\n...\n\n",
        "..\n",
        "# ...\n",
        "--More--\n",
        "<rest removed>\n",
        "Showing 2 of 20 nodes\n",
        "\nC Ready worker 4d\n",
        "[output truncated]\n",
        "```\n(20 more nodes)\n",
        "\nThe other nodes look the same.\n",
        "# c Ready <none> 4d v1.30.1\n",
        "\nNAME STATUS POOL AGE VERSION\nc Ready web 4d v1.30.1\n",
        "\ncluster: prod\n  c Ready <none> 4d v1.30.1\n",
        "\nName:  c\nRoles:  <none>\n",
        "Error from server (Expired): The provided continue parameter is too old\n",
    ] {
        let (observed, _) = read(format!("{TABLE}{row}")).unwrap();
        assert_eq!(kubelets(&observed), two(), "{row}");
        assert!(is_incomplete(&observed), "{row}");
    }
}

#[test]
fn a_table_of_names_and_versions_counts_only_beside_a_table_of_nodes() {
    let object = with_kind("Node", &node("a", "v1.36.2"));
    let (observed, _) = read(format!("{object}\nNAME  VERSION\ncoredns  v1.12.4\n")).unwrap();
    assert_eq!(gaps(&observed), []);
    let (observed, _) = read(plain_zip(&[
        ("nodes", TABLE),
        ("gpu.txt", "NAME  VERSION\nc  v1.30.1\n"),
    ]))
    .unwrap();
    assert!(reasons(&observed)[0].starts_with("0:gpu.txt may hold Nodes"));
}

#[test]
fn a_line_with_more_than_its_row_is_named() {
    const ROW: &str = "c Ready <none> 4d v1.30.1";
    for (text, line) in [
        (TABLE.replace("VERSION", &format!("VERSION {ROW}")), 1),
        (TABLE.replace("v1.33.4", &format!("v1.33.4 {ROW}")), 3),
        (TABLE.replace("v1.33.4", "v1.33.4 c Rea"), 3),
        (TABLE.replace("v1.33.4", "v1.33.4 ..."), 3),
        (TABLE.replace("v1.33.4", "v1.33.4 gpu-"), 3),
        (TABLE.replace("v1.33.4", "v1.33.4 (and 3 more)"), 3),
        (TABLE.replace("\nb ", "\nc Rea b "), 3),
        (TABLE.replace("\nb ", "\n... b "), 3),
        (TABLE.replace("\nb ", "\nHere I lost patience.\nb "), 3),
        (
            TABLE.replace(TABLE.lines().next().unwrap(), "dy <none> 4d v1.30.1"),
            1,
        ),
    ] {
        let (observed, _) = read(&text).unwrap();
        assert_eq!(kubelets(&observed), two(), "{text}");
        let wanted = format!("a line (0:{line}) is not a whole row of the table of kubectl get nodes");
        std::assert_matches!(&reasons(&observed)[..], [only] if only.starts_with(&wanted), "{text}: {:?}",
            reasons(&observed));
    }
}

#[test]
fn a_shortened_manifest_of_something_else_is_skipped_only_beside_a_table() {
    for manifest in [
        "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nspec:\n  values:\n  === cut ==\n  version: v1.33\n",
        "{\n  \"kind\": \"HelmRelease\",\n  ...\n  \"spec\": {}\n}\n",
        "\"spec\": {\n  \"version\": \"v1.33\"\n",
    ] {
        for text in [
            format!("```\n{manifest}```\n{TABLE}"),
            format!("{TABLE}\n{manifest}"),
        ] {
            let (observed, source) = read(&text).unwrap_or_else(|error| panic!("{error}\n{text}"));
            assert_eq!((kubelets(&observed), gaps(&observed)), (two(), vec![]), "{text}");
            assert!(source.warnings[0].contains("was skipped"), "{source:?}");
        }
        let object = with_kind("Node", &node("a", "v1.36.2"));
        assert!(refused(format!("```\n{manifest}```\n{object}\n")).contains("expected"));
    }
    let node = "apiVersion: v1\nkind: Node\nmetadata:\n  name: c\n  === cut ==\n  labels: {}\n";
    assert!(refused(format!("```\n{node}```\n{TABLE}")).contains("expected"));
}

#[test]
fn an_object_counts_before_its_row_and_two_rows_must_agree() {
    let object = with_kind("Node", &node("b", "v1.34.0"));
    let (observed, source) = read_all(&[TABLE.as_bytes(), object.as_bytes()]).unwrap();
    assert_eq!(
        kubelets(&observed),
        [two().remove(0), ("b".into(), "v1.34.0".into())]
    );
    assert!(
        source.warnings[0].contains("another version for node/b"),
        "{source:?}"
    );
    let error = refused(format!("{TABLE}{}", TABLE.replace("v1.33.4", "v1.34.0")));
    assert!(
        error.contains("node/b appears twice in the input and differs (0:3:1 and 0:6:1)"),
        "{error}"
    );
}

#[test]
fn other_outputs_for_people_are_refused_by_name() {
    let machines = "NAME  STATUS  POOL  AGE  VERSION\nm-1   Ready   web   4d   v1.35.1\n";
    assert!(refused(machines).ends_with("a table other than that of kubectl get nodes"));
    for described in [
        "Name: a\n  Kubelet Version:  v1.35.1\n",
        "Name:  a\nRoles:  <none>\nAnnotations:  a: 1\n              b/c: 2\nLease:\n  Kubelet Version:  v1.35.1\n",
    ] {
        assert!(
            refused(described).contains("kubectl describe node, which is not read: use kubectl get nodes")
        );
    }
    for header in ["STATUS\n", "AGE\n"] {
        let wrapped = TABLE.replacen(header.trim_end(), header, 1);
        assert!(refused(wrapped).contains("kubectl get nodes with wrapped lines"));
    }
    let report = r#"{"apiVersion": "kubectl-skew/v1", "kind": "SkewReport", "verdict": "ready"}"#;
    assert!(refused(report).ends_with("not a dump: write one with kubectl skew save FILE"));
}

fn judged(table: &str) -> kubectl_skew::Judgement {
    let options = kubectl_skew::Options::new();
    let snapshot = kubectl_skew::Snapshot::from_reader(table.as_bytes(), &options);
    kubectl_skew::judge(snapshot.unwrap(), &options).unwrap()
}

#[test]
fn only_its_own_images_show_openshift() {
    for (image, policy, good_until) in [
        (
            "Red Hat Enterprise Linux CoreOS 9.6.20261104-0 (Plow)",
            "openshift",
            "1.35",
        ),
        ("CentOS Stream CoreOS 10.0.20260101-0", "openshift", "1.35"),
        ("Fedora CoreOS 42.20250901.3.0", "upstream", "1.37"),
        ("Red Hat Enterprise Linux 9.6 (Plow)", "upstream", "1.37"),
    ] {
        let rest = format!("9d v1.34.9 192.0.2.1 <none> {image} 5.14.0 cri-o://1.34.1");
        let report = judged(&format!(
            "Server Version: v1.34.9\na Ready master {rest}\nb Ready worker {rest}\n"
        ));
        let node = |name: &str| report.nodes.iter().find(|it| it.name == name).unwrap();
        assert_eq!(report.policy.name, policy, "{image}");
        assert_eq!(node("a").bound, policy == "openshift", "{image}");
        assert_eq!(node("b").good_until.unwrap().to_string(), good_until, "{image}");
    }
}

#[test]
fn the_controllers_of_k0s_are_kube_apiservers() {
    for (role, rest, hosts) in [
        ("control-plane", "+k0s", &["a", "b"][..]),
        (
            "control-plane",
            "+k0s node.k0sproject.io/role=control-plane",
            &["a", "b"],
        ),
        ("control-plane", "+k0s kubernetes.io/os=linux", &[]),
        ("control-plane", "", &[]),
        ("<none>", "+k0s", &[]),
    ] {
        let report = judged(&format!(
            "a Ready {role} 9d v1.34.1{rest}\nb Ready {role} 9d v1.33.4{rest}\n"
        ));
        let seen: Vec<_> = report.control_plane.instances.iter().map(|it| &it.name).collect();
        assert_eq!(seen, hosts, "{role} {rest}");
    }
}

#[test]
fn of_two_tables_the_later_status_counts_and_the_wider_one_gives_the_runtime() {
    let wide = " 192.0.2.1 <none> Ubuntu 24.04 6.14.0 containerd://2.1.6";
    for (first, second) in [("", ""), (wide, ""), ("", wide), (wide, wide)] {
        let (up, down) = ("Ready", "NotReady,SchedulingDisabled");
        for (before, after, status) in [
            (up, down, (true, Some("False"))),
            (down, up, (false, Some("True"))),
        ] {
            let table = |status, rest| {
                format!("$ kubectl get nodes --no-headers\na {status} <none> 3d v1.36.2{rest}\n")
            };
            let (observed, _) = read(table(before, first) + &table(after, second)).unwrap();
            let [node] = observed.nodes.items() else { panic!() };
            assert_eq!((node.cordoned, node.ready.as_deref()), status);
            assert_eq!(node.runtime_version.is_some(), [first, second].contains(&wide));
        }
    }
}

#[test]
fn tables_in_any_order_give_what_one_with_all_their_columns_gives() {
    let wide = " 192.0.2.1 <none> Windows Server 2022 Datacenter 10.0.20348 containerd://2.1.6";
    let labels = " karpenter.sh/nodepool=win,kubernetes.io/os=windows";
    let table = |status: &str, rest: &str| {
        format!("$ kubectl get nodes --no-headers\na {status} worker 3d v1.36.2{rest}\n")
    };
    let nodes = |text: String| read(text).unwrap().0.nodes.items().to_vec();
    let kinds = ["", wide, labels];
    for order in (0..27).map(|number| [1, 3, 9].map(|place| kinds[number / place % 3])) {
        let statuses = ["Ready", "Ready", "NotReady,SchedulingDisabled"];
        let tables = statuses
            .iter()
            .zip(order)
            .map(|(status, rest)| table(status, rest));
        let shown: String = kinds.into_iter().filter(|it| order.contains(it)).collect();
        assert_eq!(
            nodes(tables.collect()),
            nodes(table(statuses[2], &shown)),
            "{order:?}"
        );
    }
}
