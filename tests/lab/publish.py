"""Makes the images and Debian packages that the hosts download. Nothing is compressed, which saves minutes.

usage: publish.py PARTS      reads PARTS/kubernetes and PARTS/debian, and writes PARTS/www
"""

import hashlib
import io
import json
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
from pathlib import Path

Descriptor = dict[str, object]

STAY = 'trap "exit 0" TERM INT; while :; do sleep 3600 & wait; done'
# kubeadm's health check runs `/pause -v` in a Job, and waits for its end.
PAUSE = f'#!/bin/sh\n[ "$1" = -v ] && exit\n{STAY}\n'


class Registry:
    def __init__(self, www: Path) -> None:
        self.www = www
        (www / "blobs").mkdir(parents=True)

    def blob(self, kind: str, data: bytes) -> Descriptor:
        digest = "sha256:" + hashlib.sha256(data).hexdigest()
        (self.www / "blobs" / digest).write_bytes(data)
        return {"mediaType": f"application/vnd.oci.image.{kind}", "digest": digest, "size": len(data)}

    def layer(self, files: dict[str, bytes | str]) -> Descriptor:
        """Bytes are an executable file, and a string is the target of a link."""
        packed = io.BytesIO()
        with tarfile.open(fileobj=packed, mode="w") as tar:
            for name, content in files.items():
                entry = tarfile.TarInfo(name.lstrip("/"))
                if isinstance(content, str):
                    entry.type, entry.linkname = tarfile.SYMTYPE, content
                    tar.addfile(entry)
                else:
                    entry.size, entry.mode = len(content), 0o755
                    tar.addfile(entry, io.BytesIO(content))
        return self.blob("layer.v1.tar", packed.getvalue())

    def image(self, name: str, tag: str, layers: list[Descriptor], *entry_point: str) -> None:
        config = {
            "architecture": "amd64",
            "os": "linux",
            "config": {"Env": ["PATH=/usr/local/bin:/usr/sbin:/bin"], "Entrypoint": entry_point},
            "rootfs": {"type": "layers", "diff_ids": [layer["digest"] for layer in layers]},
        }
        manifest = {
            "schemaVersion": 2,
            "mediaType": "application/vnd.oci.image.manifest.v1+json",
            "config": self.blob("config.v1+json", json.dumps(config).encode()),
            "layers": layers,
        }
        digest = self.blob("manifest.v1+json", json.dumps(manifest).encode())["digest"]
        folder = self.www / "tags" / name
        folder.mkdir(parents=True, exist_ok=True)
        (folder / tag).write_text(str(digest))


def system_files(debian: Path) -> dict[str, bytes | str]:
    """The tools of kube-proxy, and their libraries."""

    def inside(*command: str) -> bytes:
        return subprocess.check_output(["chroot", debian, *command])

    paths = {"/usr/sbin/xtables-legacy-multi", "/usr/sbin/conntrack"}
    for tool in sorted(paths):
        paths.update(re.findall(r"/lib\S+", inside("env", "LD_TRACE_LOADED_OBJECTS=1", tool).decode()))
    libraries = "/usr/lib/x86_64-linux-gnu"
    # Some extensions of iptables load it.
    paths.add(f"{libraries}/libm.so.6")
    paths.update(inside("find", f"{libraries}/xtables", "-name", "*.so").decode().split())
    files: dict[str, bytes | str] = {path: inside("cat", path) for path in sorted(paths)}
    for tool in ("iptables", "ip6tables"):
        files.update({f"/usr/sbin/{tool}{end}": "xtables-legacy-multi" for end in ("", "-save", "-restore")})
    return files


def package(repository: Path, program: Path, release: str) -> None:
    """Adds a package with one program to a flat repository of apt."""
    name = program.name
    control = f"Package: {name}\nVersion: {release}-1.1\nArchitecture: amd64\n"
    control += f"Maintainer: kubectl-skew\nDescription: {name}\n"
    repository.mkdir(parents=True, exist_ok=True)
    file = repository / f"{name}_{release}.deb"
    with tempfile.TemporaryDirectory() as folder:
        root = Path(folder, name)
        (root / "usr/bin").mkdir(parents=True)
        shutil.copy(program, root / "usr/bin")
        (root / "DEBIAN").mkdir()
        (root / "DEBIAN/control").write_text(control)
        subprocess.check_call(["dpkg-deb", "-Znone", "--build", root, file])
    data = file.read_bytes()
    with (repository / "Packages").open("a") as index:
        index.write(f"{control}Filename: ./{file.name}\nSize: {len(data)}\n")
        index.write(f"SHA256: {hashlib.sha256(data).hexdigest()}\n\n")


def image_tags(programs: Path) -> dict[str, str]:
    """The images that the kubeadm of a release installs, by their names in the registry."""
    command = [str(programs / "kubeadm"), "config", "images", "list", "--kubernetes-version", f"v{programs.name}"]
    return dict(re.findall(r"^[^/\n]+/(.+):(.+)$", subprocess.check_output(command, text=True), re.M))


def etcd_version(programs: Path) -> str:
    return subprocess.check_output([programs / "etcd", "--version"], text=True).split()[2]


def publish(parts: Path) -> None:
    registry = Registry(parts / "www")
    layer, image = registry.layer, registry.image
    applets = {f"/bin/{name}": "busybox" for name in ("sh", "sleep", "httpd")}
    shell = layer({"/bin/busybox": (parts / "debian/usr/bin/busybox").read_bytes(), **applets})
    pause = [shell, layer({"/pause": PAUSE.encode()})]
    # The tag in the hosts' configuration of containerd.
    image("pause", "sandbox", pause, "/pause")
    # The Deployment and CoreDNS only answer the paths of their probes.
    probes = [shell, layer({"/www/health": b"ok\n", "/www/ready": b"ok\n"})]
    server = ("sh", "-c", f"httpd -p 8080 -h /www; httpd -p 8181 -h /www; {STAY}", "sh")
    image("web", "1", probes, *server)
    system = layer(system_files(parts / "debian"))
    for programs in sorted((parts / "kubernetes").iterdir()):
        release, tags = programs.name, image_tags(programs)
        if (built := etcd_version(programs)) != tags["etcd"].partition("-")[0]:
            sys.exit(f"error: kubeadm {release} installs etcd {tags['etcd']}, and its module has {built}")
        image("pause", tags.pop("pause"), pause, "/pause")
        image("coredns/coredns", tags.pop("coredns/coredns"), probes, *server)
        for name, tag in tags.items():
            program = layer({f"/usr/local/bin/{name}": (programs / name).read_bytes()})
            image(name, tag, [shell, system, program] if name == "kube-proxy" else [shell, program])
        for name in ("kubeadm", "kubelet", "kubectl"):
            package(parts / f"www/core:/stable:/v{release.rpartition('.')[0]}/deb", programs / name, release)


if __name__ == "__main__":
    publish(Path(sys.argv[1]))
