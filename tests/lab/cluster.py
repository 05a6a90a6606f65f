"""Starts a kubeadm cluster. This process is the operator's machine: it holds the bridge, and has no other link."""

import json
import shlex
import shutil
import string
import subprocess
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import cgroups
import services

HERE = Path(__file__).resolve().parent
OPERATOR = "10.77.0.1"
TOKEN, CERTIFICATE_KEY = "abcdef.0123456789abcdef", "1" * 64
# The seconds that anything may take. Only a failure waits so long.
PATIENCE = 1200
START = time.monotonic()
REPOSITORY = "/etc/apt/sources.list.d/kubernetes.list"


class Failure(Exception):
    """The reason why a scenario did not pass."""


def say(text: str) -> None:
    print(f"[{time.monotonic() - START:4.0f} s] {text}")


def expect(holds: object, otherwise: str) -> None:
    if not holds:
        raise Failure(otherwise)


def until(holds: Callable[[], object], what: str) -> None:
    deadline = time.monotonic() + PATIENCE
    while not holds():
        expect(time.monotonic() < deadline, f"waited {PATIENCE} s in vain until {what}")
        time.sleep(0.5)


def attempt(*command: str, given: str = "") -> subprocess.CompletedProcess[str]:
    return subprocess.run(command, input=given, capture_output=True, text=True, timeout=PATIENCE)


def run(*command: str, given: str = "") -> str:
    done = attempt(*command, given=given)
    expect(done.returncode == 0, f"{shlex.join(command)} failed:\n{done.stdout}{done.stderr}")
    return done.stdout


def on(host: str, script: str, given: str = "") -> str:
    """Runs a script as root of a host."""
    return run("ssh", host, f"sudo sh -ec {shlex.quote(script)}", given=given)


def order(release: str) -> list[int]:
    return [int(number) for number in release.split(".")]


def write(path: Path, text: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)


class Cluster:
    """Keeps its files in the current folder, which is also $HOME and whose `bin` is on the PATH."""

    def __init__(self, parts: Path, logs: Path) -> None:
        self.parts, self.logs = parts, logs
        releases = sorted((path.name for path in (parts / "kubernetes").iterdir()), key=order)
        # The newest release of each minor version.
        self.releases = {release.rpartition(".")[0]: release for release in releases}
        self.oldest, self.middle, self.newest = self.releases
        self.control_planes: list[str] = []
        self.workers: list[str] = []
        self.numbers: dict[str, int] = {}
        self.running: dict[str, subprocess.Popen[bytes]] = {}

    def address(self, host: str) -> str:
        return f"10.77.0.{self.numbers[host]}"

    def start(self, minor: str, control_planes: int, workers: int, release: str = "") -> None:
        expect(minor in self.releases, f"{minor} is none of {', '.join(self.releases)}")
        release = release or self.releases[minor]
        self.control_planes = [f"cp-{number + 1}" for number in range(control_planes)]
        self.workers = [f"w-{number + 1}" for number in range(workers)]
        self.numbers = {host: number for number, host in enumerate(self.control_planes + self.workers, 11)}
        say(f"starting {', '.join(self.numbers)} with {release}")
        self.prepare_operator()
        for host in self.numbers:
            self.boot(host)
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda host: self.install(host, release), self.numbers))
        self.run_kubeadm(release)
        self.wait_until_healthy()
        say("the cluster is up")

    def prepare_operator(self) -> None:
        links = f"link set lo up\nlink add br0 up type bridge\naddress add {OPERATOR}/24 dev br0\n"
        run("ip", "-batch", "-", given=links)
        services.serve_downloads((OPERATOR, 5000), self.parts / "www")
        run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", "key")
        home = Path.cwd()
        hosts = "".join(f"Host {host}\nHostName {self.address(host)}\n" for host in self.numbers)
        options = f'IdentityFile "{home}/key"\nUserKnownHostsFile "{home}/known_hosts"\n'
        write(home / "ssh_config", f"User op\nLogLevel ERROR\nStrictHostKeyChecking accept-new\n{options}{hosts}")
        # ssh does not look for its configuration in $HOME.
        ssh = shlex.join([str(shutil.which("ssh")), "-F", str(home / "ssh_config")])
        write(home / "bin/ssh", f'#!/bin/sh\nexec {ssh} "$@"\n')
        (home / "bin/ssh").chmod(0o755)
        # The middle one of the three minor versions may talk to all.
        (home / "bin/kubectl").symlink_to(self.parts / "kubernetes" / self.releases[self.middle] / "kubectl")

    def boot(self, host: str) -> None:
        number, folder, logs = self.numbers[host], Path("hosts", host), self.logs / host
        names = "".join(f"{self.address(other)} {other}\n" for other in self.numbers)
        ipam = {"type": "host-local", "subnet": f"10.244.{number}.0/24", "routes": [{"dst": "0.0.0.0/0"}]}
        pods = {"cniVersion": "0.4.0", "name": "pods", "plugins": [{"type": "ptp", "ipam": ipam}]}
        write(folder / "upper/etc/hosts", f"127.0.0.1 localhost\n{names}")
        write(folder / "upper/etc/cni/net.d/pods.conflist", json.dumps(pods))
        write(folder / "upper/etc/ssh/authorized_keys", Path("key.pub").read_text())
        logs.mkdir()
        namespaces = "unshare --net --mount --pid --uts --ipc --cgroup --fork --kill-child".split()
        command = [*namespaces, str(HERE / "boot"), host, str((self.parts / "debian").resolve()), str(logs)]
        with (logs / "boot.log").open("w") as log:
            first = self.running[host] = subprocess.Popen(
                cgroups.inside(cgroups.make(host), command),
                cwd=folder,
                env={"PATH": "/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"},
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                start_new_session=True,
            )
        until(lambda: (logs / "booted").exists() or first.poll() is not None, f"{host} has booted")
        expect(first.poll() is None, f"{host} did not boot:\n{(logs / 'boot.log').read_text()}")
        run("ip", "link", "add", host, "up", "master", "br0", "type", "veth", "peer", "eth0", "netns", str(first.pid))
        lines = [f"address add {self.address(host)}/24 dev eth0", "link set eth0 up"]
        # kubeadm finds the host's address by the default route, which leads nowhere.
        lines.append(f"route add default via {OPERATOR}")
        others = (other for other in self.numbers.values() if other != number)
        lines += [f"route add 10.244.{other}.0/24 via 10.77.0.{other}" for other in others]
        run("nsenter", "--target", str(first.pid), "--net", "ip", "-batch", "-", given="\n".join(lines))

    def install(self, host: str, release: str) -> None:
        # The file and the form of the address are those of Kubernetes' guide.
        address = f"http://{OPERATOR}:5000/core:/stable:/v{release.rpartition('.')[0]}/deb/"
        on(host, f": >/etc/apt/sources.list; cat >{REPOSITORY}", f"deb [trusted=yes] {address} /\n")
        packages = f"'kubeadm={release}-*' 'kubelet={release}-*'"
        on(host, f"apt-get update; apt-get install -y {packages}; apt-mark hold kubeadm kubelet")
        on(host, "echo 1 >/proc/sys/net/ipv4/ip_forward")

    def run_kubeadm(self, release: str) -> None:
        first, *others = self.control_planes
        endpoint = f"{OPERATOR if others else self.address(first)}:6443"
        if others:
            services.balance((OPERATOR, 6443), [self.address(host) for host in self.control_planes])
        template = string.Template((HERE / "kubeadm.yaml").read_text())
        config = template.substitute(release=release, endpoint=endpoint, token=TOKEN, key=CERTIFICATE_KEY)
        on(first, "cat >/etc/kubeadm.yaml; kubeadm init --config /etc/kubeadm.yaml --upload-certs", config)
        write(Path(".kube/config"), on(first, "cat /etc/kubernetes/admin.conf"))
        join = f"kubeadm join {endpoint} --token {TOKEN} --discovery-token-unsafe-skip-ca-verification"
        for host in others:
            on(host, f"{join} --control-plane --certificate-key {CERTIFICATE_KEY}")
        for host in self.workers:
            on(host, join)

    def wait_until_healthy(self) -> None:
        def is_healthy() -> bool:
            listed = attempt("kubectl", "get", "nodes,pods", "--all-namespaces", "--output", "json")
            items = json.loads(listed.stdout)["items"] if listed.returncode == 0 else []
            conditions = (condition for item in items for condition in item["status"].get("conditions", []))
            ready = len([it for it in conditions if (it["type"], it["status"]) == ("Ready", "True")])
            # A host has its Node and a kube-proxy, a control plane four more pods, and CoreDNS has two.
            return ready == len(items) >= 2 * len(self.numbers) + 4 * len(self.control_planes) + 2

        until(is_healthy, "all nodes and pods are ready")

    def switch_off(self, host: str) -> None:
        say(f"switching {host} off")
        first = self.running.pop(host)
        first.kill()
        first.wait()

    def is_serving(self, host: str) -> bool:
        """Whether the host's own etcd member and kube-apiserver say that they are ready."""
        network = ("nsenter", "--target", str(self.running[host].pid), "--net")
        etcd = attempt(*network, "kubectl", "--server", "http://127.0.0.1:2381", "get", "--raw", "/readyz")
        server = attempt("kubectl", "--server", f"https://{self.address(host)}:6443", "get", "--raw", "/readyz")
        return not any(done.returncode for done in (etcd, server))
