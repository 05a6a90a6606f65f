"""Gives every `aws`, `az` and `gcloud` command of the runbooks to the real client. Start it with tests/clients/run.

No client has an account. `aws` accepts a command by sending its request to a server on loopback; `az` and `gcloud`
check the arguments and then ask for a login. Each client must also reject commands that were made wrong on purpose.
"""

import fcntl
import gzip
import json
import re
import socket
import struct
import subprocess
import sys
import tempfile
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

Json = dict[str, Any]
Command = tuple[str, ...]

SOURCES = Path(__file__).resolve().parents[2] / "src"
QUESTIONS = (["--target", "+2", "--finish-nodes"], ["--rollback"])
# The context names of the vendors' clients give the commands more arguments than others do.
CONTEXTS = {
    "aws": "arn:aws:eks:eu-west-1:111122223333:cluster/prod",
    "az": "aks",
    "gcloud": "gke_shop_europe-west1_prod",
}
PLATFORMS = {
    "aws": ("-eks-3a10415", {"eks.amazonaws.com/nodegroup": "web"}),
    "az": ("", {"kubernetes.azure.com/agentpool": "web", "kubernetes.azure.com/cluster": "MC_shop_prod_westeurope"}),
    "gcloud": ("-gke.1200", {"cloud.google.com/gke-nodepool": "web"}),
}
ASKS_FOR_LOGIN = {"az": "az login", "gcloud": "gcloud auth login"}


class Server(BaseHTTPRequestHandler):
    """The cluster for kubectl skew, the EKS API for aws, and a proxy that lets nothing through."""

    cluster: Json = {}
    eks_requests: list[Json] = []

    def do_GET(self) -> None:
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if "/eks/aws4_request" in self.headers.get("Authorization", ""):
            self.eks_requests.append(json.loads(body or "{}"))
        answer = self.cluster.get(self.path.split("?")[0].rsplit("/", 1)[-1])
        text = json.dumps(answer or {"message": "only the arguments are checked"}).encode()
        self.send_response(200 if answer else 400)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    do_POST = do_CONNECT = do_GET

    def log_message(self, format: str, *args: Any) -> None:
        pass


def start_server() -> str:
    if [name for _, name in socket.if_nameindex()] != ["lo"]:
        sys.exit("error: this needs a network namespace of its own; start it with tests/clients/run")
    set_flags, up = 0x8914, 0x1
    with socket.socket() as any_socket:
        fcntl.ioctl(any_socket, set_flags, struct.pack("16sH22x", b"lo", up))
    server = ThreadingHTTPServer(("127.0.0.1", 0), Server)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return f"http://127.0.0.1:{server.server_port}"


def cluster(client: str) -> Json:
    """The answers of a cluster at 1.34 with one node, by the last word of their paths."""
    suffix, labels = PLATFORMS[client]
    version = f"v1.34.2{suffix}"
    node = {"metadata": {"name": "web-1", "labels": labels}, "status": {"nodeInfo": {"kubeletVersion": version}}}
    kind, name = ("Node", "web-1") if client == "gcloud" else ("DaemonSet", "kube-proxy")
    pod = {
        "metadata": {
            "name": "kube-proxy-a",
            "namespace": "kube-system",
            "ownerReferences": [{"kind": kind, "name": name, "controller": True}],
        },
        "spec": {
            "nodeName": "web-1",
            "containers": [{"name": "kube-proxy", "image": "example.com/kube-proxy:v1.34.2"}],
        },
        "status": {"phase": "Running"},
    }
    lists = {"nodes": ("NodeList", [node]), "pods": ("PodList", [pod]), "leases": ("LeaseList", [])}
    answers = {
        path: {"kind": kind, "apiVersion": "v1", "metadata": {}, "items": items}
        for path, (kind, items) in lists.items()
    }
    return {**answers, "version": {"gitVersion": version, "minCompatibilityMajor": "1", "minCompatibilityMinor": "33"}}


def runbooks(binary: str, client: str, address: str, home: Path) -> Iterator[str]:
    Server.cluster = cluster(client)
    contexts = [{"name": name, "context": {"cluster": "own"}} for name in ("other", CONTEXTS[client])]
    kubeconfig = home / "kubeconfig"
    kubeconfig.write_text(
        json.dumps({"clusters": [{"name": "own", "cluster": {"server": address}}], "contexts": contexts})
    )
    for context in contexts:
        for question in QUESTIONS:
            words = [binary, *question, "--context", str(context["name"]), "--kubectl-version=1.34", "-o", "runbook"]
            done = subprocess.run(
                words, env={"KUBECONFIG": str(kubeconfig)}, capture_output=True, text=True, timeout=60
            )
            if done.returncode not in (0, 2):
                sys.exit(f"error: {' '.join(words)}: {done.stderr}")
            yield done.stdout


def commands(runbook: str, client: str, home: Path) -> Iterator[Command]:
    """The calls of the client as a shell makes them: those of the blocks, and whole commands inside the text."""
    blocks = re.findall(r"```sh\n(.*?)```", runbook, re.S) + re.findall(rf"`({client} [^`\n]* --[^`\n]*)`", runbook)
    values = {
        name: "v1.35.0-eksbuild.2" if "KUBE_PROXY" in name else "prod" for name in re.findall(r"\$\{(\w+):", runbook)
    }
    programs = f"kubectl() {{ :; }}; {client}() {{ printf '%s\\t' \"$@\"; echo; }}\n"
    for block in (block for block in blocks if f"{client} " in block):
        printed = subprocess.check_output(
            ["/bin/sh", "-c", programs + block], env={**values, "PATH": str(home)}, text=True
        )
        yield from (tuple(line.split("\t")[:-1]) for line in printed.splitlines())


def environment(address: str, home: Path) -> dict[str, str]:
    return {
        "PATH": "/usr/bin:/bin",
        "HOME": str(home),
        **dict.fromkeys(("http_proxy", "https_proxy"), address),
        "no_proxy": "127.0.0.1",
        "AWS_ACCESS_KEY_ID": "made-up",
        "AWS_SECRET_ACCESS_KEY": "made-up",
        "AWS_DEFAULT_REGION": "eu-west-1",
        "AWS_EC2_METADATA_DISABLED": "true",
        "AWS_ENDPOINT_URL": address,
        "AZURE_CORE_CHECK_VERSION": "no",
        "AZURE_CORE_COLLECT_TELEMETRY": "no",
        "AZURE_CORE_ERROR_RECOMMENDATION": "off",
        "AZURE_EXTENSION_USE_DYNAMIC_INSTALL": "no",
        "CLOUDSDK_COMPONENT_MANAGER_DISABLE_UPDATE_CHECK": "true",
        "CLOUDSDK_CORE_CHECK_GCE_METADATA": "false",
        "CLOUDSDK_CORE_DISABLE_USAGE_REPORTING": "true",
    }


def unknown_values(value: Any, shape: str, shapes: Json) -> Iterator[str]:
    """The values of a request that the API's description does not list. `aws` leaves this check to the server."""
    own = shapes[shape]
    if own["type"] == "structure":
        for name in value.keys() & own["members"].keys():
            yield from unknown_values(value[name], own["members"][name]["shape"], shapes)
    elif own["type"] == "list":
        for item in value:
            yield from unknown_values(item, own["member"]["shape"], shapes)
    elif value not in own.get("enum", [value]):
        yield f"{value} is not one of {', '.join(own['enum'])}"


def eks_objection(program: Path, operation: str, request: Json) -> str | None:
    if operation == "wait":
        return None
    file = next(program.parents[1].glob("lib/*/site-packages/**/botocore/data/eks/*/service-2.json*"))
    api = json.loads(gzip.decompress(file.read_bytes()) if file.suffix == ".gz" else file.read_bytes())
    shape = api["operations"][operation.title().replace("-", "")]["input"]["shape"]
    return next(unknown_values(request, shape, api["shapes"]), None)


def objection(program: Path, command: Command, env: dict[str, str]) -> str | None:
    """Why the client does not accept the command, if it does not."""
    Server.eks_requests.clear()
    done = subprocess.run(
        [program, *command], env=env, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=600
    )
    if Server.eks_requests:
        return eks_objection(program, command[1], Server.eks_requests[0])
    if program.name != "aws" and done.returncode == 1 and ASKS_FOR_LOGIN[program.name] in done.stderr:
        return None
    lines = done.stderr.strip().splitlines() or [f"exit code {done.returncode}"]
    return next((line for line in lines if re.search("error|unknown", line, re.I)), lines[-1])


def spoiled(printed: list[Command]) -> Iterator[Command]:
    """Printed commands with one mistake each: an unknown option, a missing argument, an unknown value."""
    first = next(it for it in printed if "prod" in it and any(word.endswith("-version") for word in it))
    yield (*first, "--no-such-option", "1")
    name = first.index("prod")
    yield first[: name - first[name - 1].startswith("--")] + first[name + 1 :]
    yield from [tuple(word.replace("PRESERVE", "KEEP") for word in it) for it in printed if "PRESERVE" in it][:1]


def unprinted(client: str, printed: list[Command]) -> set[str]:
    """The commands with options in the product's source that no runbook of this check has."""
    pattern = re.compile(rf"\b{client} ((?:[a-z][a-z-]* )+)(?:--|\{{)")
    written = {found.strip() for file in SOURCES.rglob("*.rs") for found in pattern.findall(file.read_text())}
    return {start for start in written if not any(" ".join(command).startswith(start + " ") for command in printed)}


def faults(binary: str, program: Path, address: str, home: Path) -> Iterator[str]:
    client, env = program.name, environment(address, home)
    printed = sorted(
        {it for runbook in runbooks(binary, client, address, home) for it in commands(runbook, client, home)}
    )
    if not printed:
        yield f"no runbook has a command for {client}"
        return
    for start in sorted(unprinted(client, printed)):
        yield f"no runbook of this check has {client} {start}"
    for command, is_right in [(it, True) for it in printed] + [(it, False) for it in spoiled(printed)]:
        line, why = " ".join((client, *command)), objection(program, command, env)
        print(f"rejected: {line}\n  {why}" if why else f"accepted: {line}", flush=True)
        if is_right == bool(why):
            yield f"{'a printed command was rejected' if why else 'a wrong command was accepted'}: {line}"


def main() -> int:
    binary, *programs = sys.argv[1:]
    address = start_server()
    with tempfile.TemporaryDirectory() as home:
        found = [fault for program in programs for fault in faults(binary, Path(program), address, Path(home))]
    for fault in found:
        print(f"error: {fault}", file=sys.stderr)
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
