"""The scenarios. `run` starts this file in new namespaces, as: scenarios.py PARTS LOGS NAME [ARGUMENT…]"""

import os
import re
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path

from cluster import REPOSITORY, Cluster, Failure, attempt, expect, on, run, say, until
from processes import MANAGERS, Processes, report
from runbook import Block, Operator
from workload import MANIFEST, Workload, deploy

WITHOUT_NODES = "--finish-nodes=false"
# What `kubeadm upgrade` replaces.
CONTROL_PLANE = ("etcd", "kube-apiserver", *MANAGERS, "kube-proxy")


def two_minors(cluster: Cluster, processes: Processes, operator: Operator) -> None:
    """The default plan takes everything up two minor versions, while a Service answers every request."""
    target = cluster.newest
    cluster.start(cluster.oldest, control_planes=1, workers=2)
    workload = Workload(cluster)
    processes.expect_all_at(cluster.oldest)
    blocks = operator.runbook("--target", target)
    applies = [block for block in blocks if "kubeadm upgrade apply" in block.commands]
    expect(["--preflight" in it.commands for it in applies] == [True, True], "each minor version needs a gate")
    switches = [block for block in blocks if REPOSITORY in block.commands]
    expect(len(switches) == 4, f"each step needs one switch of the repository: {switches}")
    last = [block for block in blocks if "kubectl drain" in block.commands][-1]
    for block in (*switches[1:], applies[1], last):
        early = attempt("bash", "-c", operator.variables() + block.commands)
        expect(early.returncode == 2, f"this starts before the first step:\n{block.commands}\n{early.stderr}")
    for block in blocks:
        if any(it.program == "kubelet" and it.release != cluster.releases[target] for it in processes.now()):
            expect_not_done(last_check(blocks))
        operator.do(block)
        if block in switches:
            # A second run passes too.
            operator.do(block)
        workload.expect_undisturbed()
        processes.expect_true_report()
    processes.expect_all_at(target)
    expect(all(f"v{target}." in on(host, "kubectl version --client") for host in cluster.numbers), "a kubectl is old")
    expect_done(last_check(blocks))


def three_control_planes(cluster: Cluster, processes: Processes, operator: Operator) -> None:
    """No block starts while a host is not serving again, or has the restart of its control plane still ahead."""
    target = cluster.middle
    cluster.start(cluster.oldest, control_planes=3, workers=1)
    workload = Workload(cluster)
    processes.expect_all_at(cluster.oldest)
    flags = ("--target", target)

    def blocks() -> Iterator[Block]:
        """The runbook is printed again when the first host is done, and the new one has the rest."""
        first = operator.runbook(*flags)
        for block in first:
            is_apply = "kubeadm upgrade apply" in block.commands
            if is_apply:
                paste_too_early(first, processes, operator)
            yield block
            if is_apply:
                break
        yield from operator.runbook(*flags)

    tried = False
    for block in blocks():
        servers = {it for it in processes.now() if it.program in ("etcd", "kube-apiserver")}
        for host in cluster.control_planes:
            expect(cluster.is_serving(host), f"{host} is not serving at the start of a block of {block.heading}")
        if "kubectl drain cp-2 --ignore-daemonsets --context" in block.commands:
            do_while_cp_3_is_down(block, processes, operator)
            tried = True
        else:
            operator.do(block)
        restarted = [it for it in servers - set(processes.now()) if not block.names(it.host)]
        expect(not restarted, f"in the block of another host, these restarted: {restarted}")
        workload.expect_undisturbed()
    expect(tried, "no block was tried while another host was down")
    processes.expect_all_at(target)
    expect_done(f"kubectl skew --target {target} --finish-nodes --verify")


def paste_too_early(blocks: list[Block], processes: Processes, operator: Operator) -> None:
    """Before `apply` has run on cp-1, the block for the control plane of cp-2 stops, and changes nothing."""

    def state() -> tuple[object, ...]:
        running = {it for it in processes.now() if it.host == "cp-2" and it.program not in MANAGERS}
        files = "/etc/kubernetes/manifests/* /etc/kubernetes/pki/*.crt /var/lib/kubelet/config.yaml"
        return running, on("cp-2", f"dpkg-query --show kubeadm kubelet; sha256sum {files}")

    early = [block for block in blocks if "ssh cp-2 sudo kubeadm upgrade node" in block.commands]
    expect(early, "no block runs `kubeadm upgrade node` on cp-2")
    say("pasting the block of cp-2 before that of cp-1")
    before, code = state(), operator.begin(early[0]).wait(120)
    # The log of a block begins with its commands, which name cp-1 too.
    said = operator.output().removeprefix(early[0].commands).strip()
    say(said)
    expect(code == 2 and "cp-1" in said, f"the block ended with {code}, and did not stop for cp-1")
    expect(state() == before, "the block has changed cp-2")


def do_while_cp_3_is_down(block: Block, processes: Processes, operator: Operator) -> None:
    """The block for the kubelet of cp-2 stops at its wait for the kube-apiservers. If cp-3 goes down only after that
    wait, the rest changes nothing until cp-3 is Ready again, and then goes on by itself."""

    def state() -> tuple[object, ...]:
        running = {it for it in processes.now() if it.host == "cp-2" and it.program not in MANAGERS}
        cordoned = run("kubectl", "get", "node", "cp-2", "--output", "jsonpath={.spec.unschedulable}")
        return running, cordoned, on("cp-2", "dpkg-query --show kubelet")

    say("stopping the kubelet of cp-3")
    on("cp-3", "systemctl stop kubelet")
    until(lambda: "NotReady" in attempt("kubectl", "get", "node", "cp-3").stdout, "cp-3 is NotReady")
    before, code = state(), operator.begin(block).wait(120)
    expect(code == 2 and "cp-3, which is NotReady" in operator.output(), f"it did not stop:\n{operator.output()}")
    block = block._replace(commands=re.sub(r".*wait kube-apiserver=.*\n", "", block.commands))
    shell = operator.begin(block)
    until(lambda: "cp-3 is NotReady" in operator.output() or shell.poll() is not None, "the block names cp-3")
    time.sleep(20)
    # On a slow machine a later command may have changed nothing yet, so see which command runs.
    running = attempt("pgrep", "--list-full", "--parent", str(shell.pid)).stdout
    is_waiting = re.fullmatch(r".*skew wait .*node/cp-3=.*\n", running)
    expect(is_waiting and state() == before, f"the block did not wait for cp-3:\n{running}{operator.output()}")
    say("starting the kubelet of cp-3")
    on("cp-3", "systemctl start kubelet")
    operator.finish(shell, block)
    expect(state() != before, "the block did not go on")


def wait_until_pods_start() -> None:
    """kubeadm refuses to begin unless a Job ends in 15 s. After the only kube-apiserver was away, the managers need
    longer to lead again, and a kubelet to watch again."""
    deploy()
    run("kubectl", "delete", "--cascade=foreground", *MANIFEST)


def interrupted_apply(cluster: Cluster, processes: Processes, operator: Operator) -> None:
    """After Ctrl-C in `kubeadm upgrade apply` a new runbook leads on: to a later target, and to the same one."""
    cluster.start(cluster.oldest, control_planes=1, workers=1)
    operator.agrees = True

    def follow_and_interrupt(target: str) -> None:
        release = cluster.releases[target]
        blocks = operator.runbook("--target", target, WITHOUT_NODES)
        block = operator.follow_until(blocks, rf"kubeadm upgrade apply .*v{target}\.")
        upgraded = ("cp-1", "kube-apiserver", release)
        operator.interrupt(block, lambda: upgraded in processes.versions(), "kube-apiserver is upgraded")
        until(lambda: cluster.is_serving("cp-1"), "cp-1 serves")
        processes.expect_true_report()
        finished = [it for it in processes.now() if it.program in MANAGERS and it.release == release]
        expect(not finished, f"the interruption came too late for {finished}")
        wait_until_pods_start()

    follow_and_interrupt(cluster.middle)
    follow_and_interrupt(cluster.newest)
    for block in operator.runbook("--target", cluster.newest, WITHOUT_NODES):
        operator.do(block)
    processes.expect_all_at(cluster.newest, CONTROL_PLANE)
    config = run("kubectl", "--namespace", "kube-system", "get", "configmap", "kubeadm-config", "--output", "yaml")
    expect(f"kubernetesVersion: v{cluster.newest}." in config, "kubeadm has not recorded the upgrade")
    expect_done(f"kubectl skew --target {cluster.newest} --verify {WITHOUT_NODES}", "DONE for the control plane")


def resumed(cluster: Cluster, processes: Processes, operator: Operator) -> None:
    """Ctrl-C late in `apply`, and again after the drain of a worker. The same command leads to a checked end."""
    target = cluster.middle
    cluster.start(cluster.oldest, control_planes=1, workers=2)
    workload, flags, release = Workload(cluster), ("--target", target, "--finish-nodes"), cluster.releases[target]

    block = operator.follow_until(operator.runbook(*flags), "kubeadm upgrade apply")
    upgraded = ("cp-1", "kube-scheduler", release)
    operator.interrupt(block, lambda: upgraded in processes.versions(), "kube-scheduler is upgraded")
    processes.expect_true_report()
    expect(("cp-1", "kube-proxy", release) not in processes.versions(), "the interruption came too late for kube-proxy")
    expect_not_done(f"kubectl skew --target {target} --verify")
    expect_left(("--target", target, WITHOUT_NODES), "kube-proxy")

    block = operator.follow_until(operator.runbook(*flags), r"(?s)w-1.*kubectl drain")
    processes.expect_all_at(target, CONTROL_PLANE)
    operator.interrupt(block, lambda: "node/w-1 drained" in operator.output(), "w-1 is drained")
    expect("SchedulingDisabled" in run("kubectl", "get", "node", "w-1"), "w-1 is not cordoned")
    expect_not_done(f"kubectl skew --target {target} --finish-nodes --verify")
    expect_left(flags, "w-1")

    finish(operator, flags)
    processes.expect_all_at(target)
    workload.expect_undisturbed()
    held = {host: on(host, "apt-mark showhold").split() for host in cluster.numbers}
    expect(all(it == ["kubeadm", "kubectl", "kubelet"] for it in held.values()), f"the held packages are {held}")


def patch(cluster: Cluster, processes: Processes, operator: Operator) -> None:
    """The default plan of a patch, with the runbook printed again when the control plane is done."""
    target = cluster.middle
    cluster.start(target, control_planes=1, workers=1, release=f"{target}.0")
    flags = ("--target", cluster.releases[target])
    blocks = operator.runbook(*flags)
    expect_not_done(last_check(blocks))
    expect_left(flags, "the control plane and all 2 nodes need it")
    operator.do(operator.follow_until(blocks, "etcd-data"))
    expect("/var/lib/etcd" in operator.output(), f"the preview lacks the directory of etcd:\n{operator.output()}")
    operator.do(operator.follow_until(operator.runbook(*flags), "kubeadm upgrade apply"))
    processes.expect_all_at(target, CONTROL_PLANE)
    expect_not_done(last_check(blocks))
    expect_left(flags, f"{target}.0")
    finish(operator, flags)
    processes.expect_all_at(target)
    expect_done(last_check(blocks))


def worker_down(cluster: Cluster, processes: Processes, operator: Operator) -> None:
    """With --exclude, the runbook ends beside a worker that is down. When that is back, a new runbook upgrades it."""
    target = cluster.middle
    cluster.start(cluster.oldest, control_planes=1, workers=2)
    say("stopping the kubelet of w-2")
    on("w-2", "systemctl stop kubelet")
    until(lambda: "NotReady" in attempt("kubectl", "get", "node", "w-2").stdout, "w-2 is NotReady")
    finish(operator, ("--target", target, "--exclude", "node/w-2"), "DONE without node/w-2: ")
    proxies = {it.host: it.release for it in processes.now() if it.program == "kube-proxy"}
    new, old = cluster.releases[target], cluster.releases[cluster.oldest]
    expect(proxies == {"cp-1": new, "w-1": new, "w-2": old}, f"kube-proxy runs {proxies}")
    path = "jsonpath={.spec.updateStrategy.rollingUpdate.maxUnavailable}"
    limit = run("kubectl", "--namespace", "kube-system", "get", "daemonset", "kube-proxy", "--output", path)
    expect(limit.strip() == "1", f"maxUnavailable of kube-proxy is left at {limit}")
    say("starting the kubelet of w-2")
    on("w-2", "systemctl start kubelet")
    until(lambda: ("w-2", "kube-proxy", new) in processes.versions(), "w-2 has the new kube-proxy")
    cluster.wait_until_healthy()
    expect_not_done(f"kubectl skew --target {target} --verify")
    finish(operator, ("--target", target, "--allow-reached"))
    processes.expect_all_at(target)


def unwell(cluster: Cluster, processes: Processes, operator: Operator) -> None:
    """A wait does not take a crash loop, a missing pod or a dead host for upgraded, and the report has the risk."""
    cluster.start(cluster.middle, control_planes=3, workers=0)
    processes.expect_all_at(cluster.middle)
    # The last wait of the upgrade that would have led to this cluster.
    earlier = [f"--assume={name}={cluster.oldest}" for name in ("kubelet", "kube-proxy", "kube-apiserver", *MANAGERS)]
    blocks = operator.runbook("--target", cluster.middle, WITHOUT_NODES, *earlier)
    last = [it for it in blocks if it.heading.startswith("Step")][-1]
    wait = re.findall(r"^kubectl skew wait .*?(?= &&$|\Z)", last.commands, re.S | re.M)[-1]

    def expect_wait(code: int, *names: str) -> None:
        say(wait)
        # Even the shorter time lets conditions that hold settle.
        done = attempt("bash", "-c", f"{wait} --timeout {'90s' if code else '10m'}")
        said = done.stdout + done.stderr
        print(said, end="")
        expect(done.returncode == code, f"the wait ended with {done.returncode}, not {code}")
        expect(all(name in said for name in names), f"the wait does not name all of {names}")

    def expect_risk(*names: str) -> None:
        risks = [it for it in report("--target", cluster.newest)["risks"] if it["key"] == "control-plane/not-ready"]
        expect(bool(risks) == bool(names), f"the risks control-plane/not-ready are {risks}")
        expect(all(name in str(risks) for name in names), f"the risks do not name all of {names}: {risks}")

    def edit_scheduler(script: str) -> None:
        # `sed -i` would put a second manifest into the folder for a moment.
        manifest = "/etc/kubernetes/manifests/kube-scheduler.yaml"
        on("cp-2", f"sed '{script}' {manifest} >/tmp/new; mv /tmp/new {manifest}")

    expect_wait(0)
    expect_risk()
    say("giving the scheduler of cp-2 a feature gate that it does not know")
    edit_scheduler(r"/- kube-scheduler$/a\    - --feature-gates=Removed=true")
    pod = ("kubectl", "--namespace", "kube-system", "get", "pod", "kube-scheduler-cp-2")
    until(lambda: "CrashLoopBackOff" in attempt(*pod).stdout, "the scheduler is in a crash loop")
    expect(all(it[:2] != ("cp-2", "kube-scheduler") for it in processes.now()), "the scheduler runs")
    expect_wait(2, "kube-scheduler-cp-2")
    expect_risk("kube-scheduler", "cp-2")
    edit_scheduler("/Removed=true/d")
    cluster.wait_until_healthy()
    expect_wait(0)
    say("breaking the indentation of the scheduler's manifest on cp-2")
    edit_scheduler("s/^  containers:/ containers:/")
    until(lambda: "NotFound" in attempt(*pod).stderr, "the scheduler's pod is gone")
    expect_wait(2, "kube-scheduler", "cp-2")
    expect_risk("kube-scheduler", "cp-2")
    edit_scheduler("s/^ containers:/  containers:/")
    cluster.wait_until_healthy()
    expect_risk()
    cluster.switch_off("cp-3")
    until(lambda: "NotReady" in attempt("kubectl", "get", "node", "cp-3").stdout, "cp-3 is NotReady")
    expect(all(it.host != "cp-3" for it in processes.now()), "cp-3 runs")
    expect_wait(2, "cp-3", "NotReady")
    expect_risk("cp-3")


def last_check(blocks: list[Block]) -> str:
    """The command with which a runbook ends, without the wait before it."""
    check = blocks[-1].commands.replace("\\\n", " ").splitlines()[-1]
    expect("--verify" in check, f"the runbook does not end with the check of the cluster: {check}")
    return check


def expect_not_done(check: str) -> None:
    done = attempt("bash", "-c", check)
    expect(done.returncode == 2 and done.stdout.startswith("NOT DONE"), f"{check} says:\n{done.stdout}{done.stderr}")
    say(done.stdout.splitlines()[0])


def expect_left(flags: tuple[str, ...], named: str) -> None:
    # With what the first line only counts.
    line = run("kubectl", "skew", *flags, "--allow-reached").partition("\n\n")[0]
    say(line)
    expect("DONE" not in line and named in line, f"the first line does not say that this is left: {named}")


def finish(operator: Operator, flags: tuple[str, ...], start: str = "DONE: ") -> None:
    """Follows a new runbook to its closing check."""
    blocks = operator.runbook(*flags)
    check = last_check(blocks)
    for block in blocks:
        operator.do(block)
    expect(f"\n{start}" in operator.output(), f"the closing check does not say DONE:\n{operator.output()}")
    expect_done(check, start)


def expect_done(check: str, start: str = "DONE: ") -> None:
    screen = run("bash", "-c", check)
    say(screen.splitlines()[0])
    expect(screen.startswith(start), f"the report does not say DONE:\n{screen}")
    expect("SchedulingDisabled" not in run("kubectl", "get", "nodes"), "a node is still cordoned")


SCENARIOS = {
    scenario.__name__.replace("_", "-"): scenario
    for scenario in (two_minors, three_control_planes, interrupted_apply, resumed, patch, worker_down, unwell)
}


def shell_size(arguments: list[str]) -> tuple[str, int, int] | None:
    """The minor version, if one is named, and the control-plane hosts and workers that `shell` is asked for."""
    given = re.fullmatch(r"(1\.\d+|) ([1-5]) (\d)", " ".join(arguments + ["", "1", "2"][len(arguments):]))
    return (given[1], int(given[2]), int(given[3])) if given else None


def main(parts: str, logs: str, name: str, *arguments: str) -> None:
    cluster = Cluster(Path(parts), Path(logs))
    if name in SCENARIOS:
        processes = Processes(cluster)
        SCENARIOS[name](cluster, processes, Operator(cluster, processes))
        processes.expect_no_downgrade()
    elif size := shell_size(list(arguments)):
        cluster.start(size[0] or cluster.middle, *size[1:])
        print("kubectl, kubectl skew and `ssh HOST sudo …` work in this shell, and its end removes the cluster.")
        print(f"A host's package repository is in {REPOSITORY}. Releases: {list(cluster.releases.values())}")
        subprocess.run(["bash", "--norc"], env={**os.environ, "PS1": "lab$ "})


if __name__ == "__main__":
    try:
        main(*sys.argv[1:])
    except (Failure, subprocess.TimeoutExpired) as failure:
        sys.exit(f"error: {failure}")
    except KeyboardInterrupt:
        sys.exit(130)
