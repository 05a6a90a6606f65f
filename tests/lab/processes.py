"""What really runs on the hosts. It is read from /proc, so it owes nothing to Kubernetes or to kubectl-skew."""

import contextlib
import json
import re
import time
from pathlib import Path
from typing import Any, NamedTuple

import services
from cluster import Cluster, attempt, expect, order, say
from publish import etcd_version

MANAGERS = ("kube-controller-manager", "kube-scheduler")
COMPONENTS = ("kube-apiserver", *MANAGERS, "kubelet", "kube-proxy")
PROGRAMS = ("etcd", *COMPONENTS)


class Process(NamedTuple):
    host: str
    program: str
    release: str
    id: int


def fingerprint(program: Path) -> bytes:
    """The first page of a Go program holds its build ID, which differs even if only the linked version does."""
    with program.open("rb") as file:
        return file.read(4096)


def report(*flags: str) -> Any:
    done = attempt("kubectl", "skew", "--output", "json", *flags)
    expect(done.returncode in (0, 2), f"kubectl skew {' '.join(flags)} failed: {done.stderr}")
    return json.loads(done.stdout)


class Processes:
    """Looks at the processes every second, and notes each program that came back in an older release."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        folders = list((cluster.parts / "kubernetes").iterdir())
        self.releases = {fingerprint(folder / name): folder.name for folder in folders for name in COMPONENTS}
        expect(len(self.releases) == len(folders) * len(COMPONENTS), "two programs begin alike")
        # The version of etcd that the kubeadm of each release installs.
        self.etcd = {folder.name: etcd_version(folder) for folder in folders}
        self.releases |= {fingerprint(folder / "etcd"): self.etcd[folder.name] for folder in folders}
        self.downgrades: set[str] = set()
        services.in_background(self.watch)

    def now(self) -> list[Process]:
        found = []
        for folder in Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                program = (folder / "exe").readlink().name.removesuffix(" (deleted)")
                if program not in PROGRAMS:
                    continue
                release = self.releases.get(fingerprint(folder / "exe"))
                host = re.search(r"/((?:cp|w)-\d+)\b", (folder / "cgroup").read_text())
                if host and release:
                    found.append(Process(host[1], program, release, int(folder.name)))
        return found

    def versions(self, programs: tuple[str, ...] = COMPONENTS) -> set[tuple[str, str, str]]:
        return {(it.host, it.program, it.release) for it in self.now() if it.program in programs}

    def watch(self) -> None:
        newest: dict[tuple[str, str], str] = {}
        while True:
            for host, program, release in self.versions(PROGRAMS):
                before = newest[host, program] = max(newest.get((host, program), release), release, key=order)
                if release != before:
                    self.downgrades.add(f"{program} on {host} went down from {before} to {release}")
            time.sleep(1)

    def expect_no_downgrade(self) -> None:
        expect(not self.downgrades, "; ".join(sorted(self.downgrades)))

    def expect_true_report(self) -> None:
        """The report names the versions that run. Pods show a change some seconds late, so it gets a minute."""
        deadline = time.monotonic() + 60
        while (shown := self.reported()) != (running := self.versions()) and time.monotonic() < deadline:
            time.sleep(2)
        expect(shown == running, f"only reported: {sorted(shown - running)}; only running: {sorted(running - shown)}")
        say(f"the report agrees with {len(running)} processes")

    def reported(self) -> set[tuple[str, str, str]]:
        seen = report()
        shown = [(it["node"], it["component"], it) for it in seen["controlPlane"]["instances"] if it["node"]]
        for node in seen["nodes"]:
            shown.append((node["name"], "kubelet", node["kubelet"]))
            shown += [(node["name"], "kube-proxy", proxy) for proxy in node["kubeProxy"]]
        return {(host, program, str(it["version"]).removeprefix("v")) for host, program, it in shown}

    def expect_all_at(self, minor: str, programs: tuple[str, ...] = PROGRAMS) -> None:
        self.expect_true_report()
        release = self.cluster.releases[minor]
        wanted = {
            (host, program, self.etcd[release] if program == "etcd" else release)
            for host in self.cluster.numbers
            for program in programs
            if host in self.cluster.control_planes or program in ("kubelet", "kube-proxy")
        }
        running = self.versions(programs)
        expect(running == wanted, f"missing: {sorted(wanted - running)}; left: {sorted(running - wanted)}")
