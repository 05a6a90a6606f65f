//! A runbook lets its reader make sure that the commands reach the cluster that was checked.

use std::path::Path;

use crate::server::control_planes::SINGLE;
use crate::support::objects::{Object, bind, control_plane_node};
use crate::support::outcome::Program;
use crate::support::servers::unshared;

const RUNBOOK: [&str; 4] = ["--target", "1.38", "-o", "runbook"];

#[test]
fn kubectl_shows_the_server_that_the_runbook_names() {
    let cluster = SINGLE.scenario(control_plane_node("cp-1", "v1.37.2"));
    let admin = cluster.admin();
    let typed = ["--kubeconfig", admin.path.to_str().unwrap()];
    // The flag wins over the variable, so setting that would not help.
    for (flags, remedy) in [(&[][..], "KUBECONFIG"), (&typed, "--kubeconfig")] {
        let page = cluster.skew().args(RUNBOOK).args(flags).run().success();
        let (_, item) = page.split_once("- [ ] **Check the cluster.** ").expect(&page);
        let spans: Vec<&str> = item.split('`').skip(1).step_by(2).take(3).collect();
        let command = [&["kubectl cluster-info"], flags, &["--context test"]]
            .concat()
            .join(" ");
        assert_eq!([spans[0], spans[2]], [&command, remedy]);
        let shown = Program::shell(&command, &admin).run().success();
        assert!(
            spans[1].starts_with("https://127.0.0.1:") && shown.contains(spans[1]),
            "{shown}\n{page}"
        );
    }
}

#[test]
fn in_a_pod_the_blocks_ask_for_a_context_and_an_unused_kubeconfig_warns() {
    let mut objects = control_plane_node("cp-1", "v1.37.2");
    objects.push(Object::new("v1", "ServiceAccount", Some("default"), "runner"));
    let role = Object::new(
        "rbac.authorization.k8s.io/v1",
        "ClusterRole",
        None,
        "cluster-admin",
    );
    objects.push(bind("system:serviceaccount:default:runner", &role));
    let cluster = SINGLE.scenario(objects);
    let account = "/var/run/secrets/kubernetes.io/serviceaccount";
    let setup = format!(
        "mount -t tmpfs none /var/run && mkdir -p {account} && cp '{}' {account} && echo {} >{account}/token",
        cluster.directory().join("ca.crt").display(),
        cluster.token("default", "runner")
    );
    let pod = unshared("--mount", &setup);
    let port = cluster.address().rsplit(':').next().unwrap();
    let server = format!("https://127.0.0.1:{port}");
    // As GitLab's agent writes it.
    let unselected = cluster
        .admin()
        .changed("unselected", |config| config["current-context"] = "".into());
    let (file, asked) = (unselected.path.to_str().unwrap(), "--context \"$CONTEXT\"");
    for (kubeconfig, flags, connection, warns) in [
        ("", "", asked, false),
        (file, "", asked, true),
        ("/dev/null", "", asked, true),
        (file, "--context test", "--context test", false),
        (file, "--cluster test --user test", "--cluster test", false),
        (
            file,
            &format!("--server {server} --user test --insecure-skip-tls-verify"),
            &server,
            false,
        ),
    ] {
        let outcome = Program::new(Path::new(&pod[0]))
            .args(&pod[1..])
            .arg("kubectl-skew")
            .args(RUNBOOK.into_iter().chain(flags.split_whitespace()))
            .env("KUBECONFIG", kubeconfig)
            .env("KUBERNETES_SERVICE_HOST", "127.0.0.1")
            .env("KUBERNETES_SERVICE_PORT", port)
            .run();
        let warning = "the kubeconfig selects no cluster, so this pod's own cluster is checked";
        assert_eq!(
            (outcome.stderr.contains(warning), outcome.stderr.is_empty()),
            (warns, !warns),
            "{outcome:#?}"
        );
        let page = outcome.success();
        let wait = page.lines().find(|line| line.starts_with("  kubectl skew wait"));
        assert!(wait.is_some_and(|line| line.contains(connection)), "{page}");
        assert_eq!(page.contains("- `CONTEXT`: "), connection == asked, "{page}");
        assert_eq!(page.contains("cluster-info"), flags == "--context test", "{page}");
    }
}
