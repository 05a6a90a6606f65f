//! No context gets the verdict of another cluster in silence.

use std::sync::atomic::Ordering;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use super::access_proxy::{AccessProxy, BLOCKED, READY, kubeconfig};

/// The exit code and the verdict of each row, for contexts `dev` and `prod` with these cluster and user entries.
fn fleet(proxy: &AccessProxy, [dev, prod]: [(Value, Value); 2]) -> (Option<i32>, Value) {
    let dev = kubeconfig("dev", "dev", &dev.0, &dev.1);
    let prod = kubeconfig("prod", "prod", &prod.0, &prod.1);
    let ran = proxy.skew(&[&dev, &prod], "--all-contexts --target 1.35 -o json");
    let list: Value = serde_json::from_str(&ran.stdout).expect(&ran.stderr);
    let reports = list["items"].as_array().unwrap().iter();
    (ran.code, reports.map(|it| it["verdict"].clone()).collect())
}

#[test]
fn one_address_leads_to_a_row_for_each_credential_whatever_its_name() {
    let proxy = AccessProxy::start();
    let by_token = |token: &str| (proxy.cluster.clone(), json!({"token": token}));
    let by_plugin = |token: &str| {
        let mut exec = proxy.plugin("by-argument", "$1");
        exec["args"] = json!([token]);
        (proxy.cluster.clone(), json!({"exec": exec}))
    };
    let by_extension = |token: &str| {
        let mut exec = proxy.plugin(
            "by-extension",
            "$(echo \"$KUBERNETES_EXEC_INFO\" | grep -o t0ken-.)",
        );
        exec["provideClusterInfo"] = true.into();
        let mut cluster = proxy.cluster.clone();
        cluster["extensions"] =
            json!([{"name": "client.authentication.k8s.io/exec", "extension": {"for": token}}]);
        (cluster, json!({"exec": exec}))
    };
    for entries in [
        &by_token as &dyn Fn(&str) -> (Value, Value),
        &by_plugin,
        &by_extension,
    ] {
        assert_eq!(
            fleet(&proxy, [READY, BLOCKED].map(entries)),
            (Some(2), json!(["ready", "blocked"]))
        );
        assert_eq!(
            fleet(&proxy, [READY, READY].map(entries)),
            (Some(0), json!(["ready"]))
        );
    }
}

#[test]
fn an_extension_of_another_tool_makes_no_row() {
    let proxy = AccessProxy::start();
    let entries = ["Monday", "Friday"].map(|day| {
        let mut cluster = proxy.cluster.clone();
        cluster["extensions"] = json!([{"name": "cluster_info", "extension": {"last-update": day}}]);
        (cluster, json!({"token": READY}))
    });
    assert_eq!(fleet(&proxy, entries), (Some(0), json!(["ready"])));
}

const HIDDEN: &str = "cluster \"kubernetes\" of 2.conf is hidden";

/// A file with the same names for the cluster and the user as every other.
fn admin_conf(context: &str, proxy: &AccessProxy) -> Value {
    kubeconfig(context, "kubernetes", &proxy.cluster, &json!({"token": READY}))
}

#[test]
fn a_hidden_cluster_stops_a_fleet_with_its_context_and_warns_otherwise() {
    let (first, second) = (AccessProxy::start(), AccessProxy::start());
    let dev = admin_conf("dev", &first);
    let refused = first.skew(&[&dev, &admin_conf("prod", &second)], "--all-contexts");
    refused.fails(HIDDEN);
    refused.fails("rename the cluster and its user in 2.conf");
    refused.fails("--contexts '^prod' in place of --all-contexts");
    assert_eq!(first.requests.load(Ordering::SeqCst), 0);
    for (later, words) in [
        ("prod", "--contexts ^prod"),
        ("prod", "--context prod --cluster kubernetes"),
        ("prod", "--context dev"),
        ("dev", ""),
    ] {
        let ran = first.skew(&[&dev, &admin_conf(later, &second)], words);
        ran.ends(0);
        assert_eq!(ran.stderr.matches(HIDDEN).count(), 1, "{words}: {}", ran.stderr);
    }
    assert_eq!(second.requests.load(Ordering::SeqCst), 0);
}

#[test]
fn a_repeated_cluster_and_one_beside_a_hidden_cluster_are_quiet() {
    let (first, second) = (AccessProxy::start(), AccessProxy::start());
    let dev = admin_conf("dev", &first);
    let other = kubeconfig("other", "other", &second.cluster, &json!({"token": READY}));
    for (later, words) in [
        (&first, "--all-contexts"),
        (&first, "--context prod"),
        (&second, "--contexts other"),
        (&second, "--context other"),
        (&second, "--kubeconfig 2.conf"),
    ] {
        let ran = first.skew(&[&dev, &admin_conf("prod", later), &other], words);
        assert_eq!((ran.code, ran.stderr.as_str()), (Some(0), ""), "{words}");
    }
}

#[test]
fn no_command_takes_a_context_that_leads_to_another_files_cluster() {
    let (first, second) = (AccessProxy::start(), AccessProxy::start());
    let (dev, prod) = (admin_conf("dev", &first), admin_conf("prod", &second));
    let other_user =
        json!({"clusters": dev["clusters"], "users": [{"name": "kubernetes", "user": {"token": BLOCKED}}]});
    let commands = [
        "--target 1.35 --best-effort",
        "--target 1.34 --verify",
        "-w",
        "wait nodes=1.34",
        "save -",
    ];
    let agent = cfg!(feature = "server").then_some("agent --probe-listen=127.0.0.1:0");
    for earlier in [&dev, &other_user] {
        for words in commands.into_iter().chain(agent) {
            let refused = first.skew(&[earlier, &prod], &format!("{words} --context prod"));
            refused.fails(HIDDEN);
            refused.fails("add --kubeconfig 2.conf");
        }
    }
    assert_eq!(first.requests.load(Ordering::SeqCst), 0);
    let server = first.cluster["server"].as_str().unwrap();
    first
        .skew(&[&dev, &prod], &format!("--context prod --server {server}"))
        .ends(0);
    assert_eq!(second.requests.load(Ordering::SeqCst), 0);
}

#[test]
fn a_file_that_only_overrides_the_server_is_not_refused() {
    let (tunnel, direct) = (AccessProxy::start(), AccessProxy::start());
    let mut earlier = admin_conf("prod", &tunnel);
    earlier["contexts"] = json!([]);
    let (prod, second) = (admin_conf("prod", &direct), admin_conf("second", &direct));
    for words in ["--context prod", "--context second", "--all-contexts"] {
        tunnel.skew(&[&earlier, &prod, &second], words).ends(0);
    }
    assert_eq!(direct.requests.load(Ordering::SeqCst), 0);
}

/// The file of a login at a proxy that routes by the credential: the user is always called `me`.
fn login(cluster: &str, proxy: &AccessProxy, token: &str) -> Value {
    let mut file = kubeconfig(cluster, cluster, &proxy.cluster, &json!({"token": token}));
    file["contexts"][0]["context"]["user"] = "me".into();
    file["users"][0]["name"] = "me".into();
    file
}

#[test]
fn a_context_does_not_get_the_credential_of_another_cluster_at_its_proxy() {
    let proxy = AccessProxy::start();
    let (dev, prod) = (login("dev", &proxy, READY), login("prod", &proxy, BLOCKED));
    let refused = proxy.skew(&[&dev, &prod], "--context prod --target 1.35");
    refused.fails("cluster \"prod\" of 2.conf is hidden");
    refused.fails("add --kubeconfig 2.conf, or rename the user");
    proxy
        .skew(&[&dev, &prod], "--all-contexts")
        .fails("rename the user in 2.conf");
    assert_eq!(proxy.requests.load(Ordering::SeqCst), 0);
    for (words, code) in [
        ("--context dev".to_owned(), 0),
        ("--kubeconfig 2.conf".to_owned(), 2),
        (format!("--context prod --token {BLOCKED}"), 2),
    ] {
        proxy
            .skew(&[&dev, &prod], &format!("--target 1.35 {words}"))
            .ends(code);
    }
}

#[test]
fn a_second_login_and_a_personal_token_are_quiet() {
    let (proxy, other) = (AccessProxy::start(), AccessProxy::start());
    let prod = login("prod", &proxy, BLOCKED);
    let mut second_login = login("prod", &proxy, READY);
    second_login["contexts"][0]["name"] = "admin".into();
    let personal = json!({"users": second_login["users"]});
    for earlier in [&second_login, &personal, &login("dev", &other, READY)] {
        for words in ["--context prod", "--all-contexts"] {
            let ran = proxy.skew(&[earlier, &prod], &format!("--target 1.35 {words}"));
            assert_eq!(
                (ran.code, ran.stderr.as_str()),
                (Some(0), ""),
                "{earlier} {words}"
            );
        }
    }
}

#[test]
fn many_clusters_are_refused_if_a_context_hides_other_credentials_for_its_server() {
    let proxy = AccessProxy::start();
    let file =
        |context, entries, token| kubeconfig(context, entries, &proxy.cluster, &json!({"token": token}));
    let dev = file("default", "default", READY);
    let (same_names, own_names) = (
        file("default", "default", BLOCKED),
        file("default", "prod", BLOCKED),
    );
    for prod in [&same_names, &own_names] {
        let refused = proxy.skew(&[&dev, prod], "--all-contexts --target 1.35");
        refused.fails("has the name of its context with other credentials");
        refused.fails("rename the context and its user in 2.conf");
        assert!(!refused.stderr.contains("t0ken"), "{}", refused.stderr);
    }
    let copy = file("copy", "copy", BLOCKED);
    proxy
        .skew(&[&dev, &same_names, &copy], "--contexts default")
        .fails("cluster \"default\" of 2.conf is hidden");
    assert_eq!(proxy.requests.load(Ordering::SeqCst), 0);

    let (session, personal) = (
        json!({"contexts": dev["contexts"]}),
        json!({"users": dev["users"]}),
    );
    let with_token = format!("--all-contexts --token {READY}");
    for (files, words, code, answer) in [
        (&[&dev, &dev][..], "--all-contexts", 0, "1 cluster"),
        (
            &[&dev, &file("default", "copy", READY)],
            "--all-contexts",
            0,
            "1 cluster",
        ),
        (&[&dev, &same_names, &copy], "--all-contexts", 2, "2 clusters"),
        (
            &[&session, &personal, &same_names],
            "--all-contexts",
            0,
            "1 cluster",
        ),
        (&[&dev, &same_names], &with_token, 0, "1 cluster"),
        (&[&dev, &same_names], "", 0, "READY"),
    ] {
        let ran = proxy.skew(files, &format!("--target 1.35 {words}"));
        assert_eq!((ran.code, ran.stderr.as_str()), (Some(code), ""), "{words}");
        assert!(ran.stdout.starts_with(answer), "{words}: {}", ran.stdout);
    }
}

#[test]
fn a_renewed_client_certificate_is_no_other_cluster() {
    let proxy = AccessProxy::start();
    let file = || {
        let key = rcgen::KeyPair::generate().unwrap();
        let certificate = rcgen::CertificateParams::default().self_signed(&key).unwrap();
        let user = json!({
            "client-certificate-data": STANDARD.encode(certificate.pem()),
            "client-key-data": STANDARD.encode(key.serialize_pem()),
        });
        kubeconfig("admin", "kubernetes", &proxy.cluster, &user)
    };
    let ran = proxy.skew(&[&file(), &file()], "--all-contexts");
    assert_eq!((ran.code, ran.stderr.as_str()), (Some(0), ""));
    proxy
        .skew(&[&file(), &admin_conf("admin", &proxy)], "--all-contexts")
        .fails("with other credentials");
}

#[test]
fn a_context_that_a_first_file_repeats_is_refused_like_its_original() {
    let (first, second) = (AccessProxy::start(), AccessProxy::start());
    let (dev, prod) = (admin_conf("dev", &first), admin_conf("prod", &second));
    let repeated =
        |file: &Value| json!({"current-context": file["current-context"], "contexts": file["contexts"]});
    for session in [repeated(&prod), admin_conf("prod", &first)] {
        let refused = first.skew(&[&session, &dev, &prod], "");
        refused.fails("cluster \"kubernetes\" of 3.conf is hidden");
        refused.fails("add --kubeconfig 3.conf");
    }
    assert_eq!(first.requests.load(Ordering::SeqCst), 0);
    for session in [&repeated(&dev), &dev, &prod] {
        first.skew(&[session, &dev, &prod], "").ends(0);
    }
}

#[test]
fn many_clusters_are_refused_if_one_has_all_names_of_another() {
    let (first, second) = (AccessProxy::start(), AccessProxy::start());
    let own = admin_conf("default", &first);
    let with = |member: &str, value: &Value| {
        let mut file = own.clone();
        file["clusters"][0]["cluster"][member] = value.clone();
        file
    };
    let authority = "certificate-authority-data";
    let tunnel = with("server", &second.cluster["server"]);
    let mut without_authority = tunnel.clone();
    without_authority["clusters"][0]["cluster"][authority] = Value::Null;
    for other in [
        admin_conf("default", &second),
        with(authority, &second.cluster[authority]),
        without_authority,
    ] {
        let refused = first.skew(&[&own, &other], "--all-contexts");
        refused.fails(HIDDEN);
        refused.fails("rename the context, the cluster and its user in 2.conf");
        first.skew(&[&own, &other], "").ends(0);
    }
    for same in [&own, &tunnel, &with(authority, &Value::Null)] {
        first.skew(&[&own, same], "--all-contexts").ends(0);
    }
}

#[test]
fn many_clusters_are_refused_if_a_context_hides_one_that_no_other_leads_to() {
    const AUTHORITY: &str = "certificate-authority-data";
    let (first, second) = (AccessProxy::start(), AccessProxy::start());
    let file = |context, name, cluster: &Value| kubeconfig(context, name, cluster, &json!({"token": READY}));
    let with = |member: &str| {
        let mut cluster = first.cluster.clone();
        cluster[member] = second.cluster[member].clone();
        cluster
    };
    let dev = file("admin", "dev", &first.cluster);
    let prod = file("admin", "prod", &second.cluster);
    let login = file("login", "api-prod", &second.cluster);
    for cluster in [second.cluster.clone(), with("server"), with(AUTHORITY)] {
        let refused = first.skew(&[&dev, &file("admin", "prod", &cluster)], "--all-contexts");
        refused.fails("cluster \"prod\" of 2.conf is hidden");
        refused.fails("rename the context and its user in 2.conf");
    }
    first
        .skew(&[&dev, &prod, &login], "--contexts admin")
        .fails("cluster \"prod\" of 2.conf is hidden");
    assert_eq!(first.requests.load(Ordering::SeqCst), 0);

    let renamed = file("admin", "copy", &first.cluster);
    for (files, words, summary) in [
        (&[&dev, &prod, &login][..], "--all-contexts", "2 clusters"),
        (&[&dev, &prod, &login], "--contexts ^admin", "1 cluster"),
        (&[&dev, &renamed], "--all-contexts", "1 cluster"),
        (&[&dev, &prod], "", "READY"),
    ] {
        let ran = first.skew(files, &format!("--target 1.35 {words}"));
        assert_eq!((ran.code, ran.stderr.as_str()), (Some(0), ""), "{words}");
        assert!(ran.stdout.contains(summary), "{words}: {}", ran.stdout);
    }
}

/// All files of k3s have one address.
#[test]
fn another_embedded_authority_is_another_cluster() {
    const AUTHORITY: &str = "certificate-authority-data";
    let (first, second) = (AccessProxy::start(), AccessProxy::start());
    let dev = admin_conf("dev", &first);
    let prod = |authority: &Value| {
        let mut file = admin_conf("prod", &first);
        file["clusters"][0]["cluster"][AUTHORITY] = authority.clone();
        file
    };
    let other = prod(&second.cluster[AUTHORITY]);
    for words in ["--context prod", "--all-contexts"] {
        let refused = first.skew(&[&dev, &other], words);
        refused.fails(HIDDEN);
        refused.fails("has that name with another certificate authority");
    }
    assert_eq!(first.requests.load(Ordering::SeqCst), 0);
    let warned = first.skew(&[&dev, &other], "--context dev");
    warned.ends(0);
    assert!(warned.stderr.contains(HIDDEN), "{}", warned.stderr);

    let (start, rest) = first.cluster[AUTHORITY].as_str().unwrap().split_at(64);
    for same in [json!(format!("{start}\n{rest}")), Value::Null] {
        let ran = first.skew(&[&dev, &prod(&same)], "--context prod");
        assert_eq!((ran.code, ran.stderr.as_str()), (Some(0), ""), "{same}");
    }
}

#[test]
fn a_bundle_is_its_set_of_certificates() {
    const AUTHORITY: &str = "certificate-authority-data";
    let proxies = [(); 3].map(|()| AccessProxy::start());
    let [root, second, third] = proxies.each_ref().map(|it| {
        let pem = STANDARD.decode(it.cluster[AUTHORITY].as_str().unwrap());
        String::from_utf8(pem.unwrap()).unwrap()
    });
    let run = |later: &str, context: &str| {
        let files = [("dev", format!("{root}{second}").as_str()), (context, later)].map(|(context, pem)| {
            let mut file = admin_conf(context, &proxies[0]);
            file["clusters"][0]["cluster"][AUTHORITY] = STANDARD.encode(pem).into();
            file
        });
        proxies[0].skew(&files.each_ref(), "--all-contexts")
    };
    for context in ["dev", "prod"] {
        for same in [
            format!("{root}{}", second.trim_end()),
            format!("{root}{second}").replace('\n', "\r\n"),
            format!("{second}# root\n{root}{root}"),
        ] {
            let ran = run(&same, context);
            assert_eq!((ran.code, ran.stderr.as_str()), (Some(0), ""), "{same}");
            assert!(ran.stdout.starts_with("1 cluster"), "{}", ran.stdout);
        }
        for other in [&format!("{root}{third}"), &root, "no certificate"] {
            run(other, context).fails(HIDDEN);
        }
    }
}

#[test]
fn a_report_names_the_cluster_that_a_flag_leads_to() {
    let (first, second) = (AccessProxy::start(), AccessProxy::start());
    let file = |name, proxy: &AccessProxy| {
        kubeconfig(
            name,
            &format!("{name}-entry"),
            &proxy.cluster,
            &json!({"token": READY}),
        )
    };
    let files = [&file("prod", &first), &file("dev", &second)];
    let [own, other] = [&first, &second].map(|it| it.cluster["server"].as_str().unwrap());
    for (flags, name) in [
        ("--cluster dev-entry".to_owned(), "dev-entry"),
        (format!("--cluster dev-entry --server {other}"), "dev-entry"),
        (format!("--server {other} --insecure-skip-tls-verify"), other),
        ("--cluster prod-entry".to_owned(), "prod"),
        (format!("--server {own}/"), "prod"),
    ] {
        let output = |format: &str| {
            first
                .skew(&files, &format!("--target 1.35 {flags} {format}"))
                .stdout
        };
        assert!(
            output("").contains(&format!("\n{name} -- EKS")),
            "{flags}: {}",
            output("")
        );
        let runbook = output("-o runbook").replace('\\', "");
        assert!(
            runbook.lines().next().unwrap().contains(name),
            "{flags}: {runbook}"
        );
        let report: Value = serde_json::from_str(&output("-o json")).unwrap();
        assert_eq!(
            report["source"]["context"],
            json!((name == "prod").then_some(name)),
            "{flags}"
        );
    }
}

#[cfg(feature = "server")]
#[test]
fn a_server_of_many_contexts_takes_no_flag_that_names_one_cluster() {
    let proxy = AccessProxy::start();
    for flag in ["--cluster", "--server"] {
        let words = format!("serve {flag} kubernetes --allow-context prod --listen 127.0.0.1:0");
        let refused = proxy.skew(&[&admin_conf("prod", &proxy)], &words);
        refused.fails(&format!("{flag} cannot be used with --allow-context"));
    }
}
