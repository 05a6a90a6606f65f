//! Both checkboxes for a backup have the procedure from which the distribution can be restored.

use crate::runbook::support::clusters::{Cluster, Page, cluster, node, of};
use crate::runbook::support::world::World;

const GENERAL: &str = "configure-upgrade-etcd";

const OTHER: &str = "or your other datastore";

const K3S_TOKEN: &str = "/var/lib/rancher/k3s/server/token";

const ETCD_ROLE: &str = "node-role.kubernetes.io/etcd";

/// The checkboxes for a backup in the runbook of two upgrades.
fn backups(page: &Page) -> [Page; 2] {
    let boxes = page.0.split("- [ ] ").filter(|it| it.starts_with("**Back up "));
    let boxes: Vec<Page> = boxes
        .map(|it| Page(it.split("\n## ").next().unwrap().to_owned()))
        .collect();
    boxes.try_into().unwrap_or_else(|_| panic!("{}", page.0))
}

fn with_label_on_servers(mut cluster: Cluster, key: &str) -> Cluster {
    for server in cluster.nodes.iter_mut().filter(|it| it.name.starts_with("cp-")) {
        server.json["metadata"]["labels"][key] = "true".into();
    }
    cluster
}

#[test]
fn each_distribution_has_its_own_command_and_link() {
    for (platform, says, link) in [
        (
            "openshift",
            "`/usr/local/bin/cluster-backup.sh DIR`",
            "docs.redhat.com",
        ),
        (
            "talos",
            "`talosctl -n IP etcd snapshot FILE`",
            "docs.siderolabs.com",
        ),
        (
            "kops",
            "STATE_STORE/CLUSTER/backups/etcd/main list-backups",
            "kops.sigs.k8s.io",
        ),
        ("rancher", "Snapshot Now", "ranchermanager.docs.rancher.com"),
    ] {
        for checkbox in backups(&of(platform).runbook("-t 1.36")) {
            checkbox
                .has(says)
                .has(link)
                .lacks(GENERAL)
                .lacks(OTHER)
                .lacks("```");
        }
    }
    for checkbox in backups(&of("k0s").runbook("-t 1.36")) {
        checkbox.has("`k0sctl backup`").has(OTHER).lacks(GENERAL);
    }
}

#[test]
fn the_role_etcd_decides_what_k3s_and_rke2_back_up() {
    for checkbox in backups(&with_label_on_servers(of("k3s"), ETCD_ROLE).runbook("-t 1.36")) {
        checkbox
            .has("Run `k3s etcd-snapshot save`")
            .has(K3S_TOKEN)
            .lacks("SQLite")
            .lacks(OTHER);
    }
    for checkbox in backups(&of("k3s").runbook("-t 1.36")) {
        checkbox
            .has("Back up the datastore")
            .has("/server/db/")
            .has(K3S_TOKEN)
            .lacks("etcd-snapshot");
    }
    let mut without_servers = of("k3s");
    without_servers.nodes.retain(|it| !it.name.starts_with("cp-"));
    for checkbox in backups(&without_servers.runbook("-t 1.36")) {
        checkbox
            .has(OTHER)
            .has("With embedded etcd")
            .has("With SQLite")
            .has(K3S_TOKEN);
    }
    for checkbox in backups(&with_label_on_servers(of("rke2"), ETCD_ROLE).runbook("-t 1.36")) {
        checkbox
            .has("`rke2 etcd-snapshot save`")
            .has("/var/lib/rancher/rke2/server/token");
    }
}

#[test]
fn the_distribution_chooses_the_backup_also_under_cluster_api() {
    for (platform, says) in [
        ("rke2", "`rke2 etcd-snapshot save`"),
        ("talos", "etcd snapshot FILE"),
    ] {
        let mut cluster = with_label_on_servers(of(platform), ETCD_ROLE);
        let owned = cluster
            .nodes
            .into_iter()
            .map(|it| it.owned("MachineSet", "machines"));
        cluster.nodes = owned.collect();
        let page = cluster.runbook("-t 1.36");
        page.has("Cluster API");
        for checkbox in backups(&page) {
            checkbox.has(says).lacks(GENERAL);
        }
    }
}

#[test]
fn the_general_page_is_for_kubeadm_and_unknown_platforms_but_not_for_a_local_cluster() {
    for platform in ["kubeadm", "kubespray", "cluster-api", "unknown"] {
        for checkbox in backups(&of(platform).runbook("-t 1.36")) {
            checkbox.has(GENERAL);
        }
    }
    for checkbox in backups(&World::stock("minikube").page("-t +2")) {
        checkbox.lacks("](");
    }
}

#[test]
fn each_later_step_without_a_way_back_asks_for_a_new_backup_unless_a_provider_has_etcd() {
    let again = |platform, words| of(platform).runbook(words).0.matches("**Back up etcd").count();
    assert_eq!(again("kubeadm", "-t 1.37"), again("kubeadm", "-t 1.35") + 2);
    assert_eq!(again("aks", "-t 1.37"), 0);
}

#[test]
fn a_backup_on_a_server_is_copied_off_it() {
    let copy = "copy the snapshot off the server";
    for platform in [
        "kubeadm",
        "cluster-api",
        "k3s",
        "rke2",
        "k0s",
        "openshift",
        "rancher",
        "harvester",
    ] {
        for checkbox in backups(&with_label_on_servers(of(platform), ETCD_ROLE).runbook("-t 1.36")) {
            checkbox.has(copy).has("hold secrets");
            assert_eq!(
                checkbox.0.contains("/etc/kubernetes/pki"),
                platform == "kubeadm",
                "{platform}"
            );
        }
    }
    for platform in ["talos", "kops", "minikube"] {
        of(platform).runbook("-t 1.36").lacks("off the server");
    }
}

#[test]
fn a_distribution_that_only_a_label_shows_does_not_get_the_page_on_etcdctl() {
    for (key, value, says) in [
        (
            "node.kubernetes.io/instance-type",
            "rhde",
            "`sudo microshift backup ",
        ),
        (
            "node.kubernetes.io/microk8s-controlplane",
            "microk8s-controlplane",
            "`microk8s dbctl backup`",
        ),
        ("k8sd.io/role", "control-plane", "Velero"),
    ] {
        let own = node("a", "v1.34.3").control_plane().label(key, value);
        for checkbox in backups(&cluster("v1.34.3", [own]).runbook("-t 1.36")) {
            checkbox.has(says).lacks(GENERAL);
        }
    }
    for checkbox in backups(&of("harvester").runbook("-t 1.36")) {
        checkbox
            .has("`/opt/rke2/bin/rke2 etcd-snapshot save`")
            .has("backup of your virtual machines");
    }
}

#[test]
fn the_labels_of_gke_beside_pods_of_the_control_plane_show_google_distributed_cloud() {
    let own = node("cp-1", "v1.34.1-gke.1200").control_plane();
    let page = of("gke")
        .with([own])
        .with_static_pods()
        .runbook("-t 1.36 --finish-nodes");
    page.has("`bmctl`").has(GENERAL).lacks("gcloud");
    of("gke").runbook("-t 1.36").lacks("bmctl").lacks("Back up etcd");
}
