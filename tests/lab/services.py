"""What the hosts need from outside: an image registry, a package repository and a load balancer."""

import contextlib
import functools
import http.client
import http.server
import itertools
import re
import socket
import ssl
import threading
import time
from collections.abc import Callable
from pathlib import Path


def in_background(work: Callable[..., object], *arguments: object) -> None:
    threading.Thread(target=work, args=arguments, daemon=True).start()


class Downloads(http.server.SimpleHTTPRequestHandler):
    """Serves the files of publish.py, also under the paths that a registry has for them."""

    digest = ""

    def translate_path(self, path: str) -> str:
        asked = re.match(r"/v2/(.+)/(?:manifests|blobs)/([^/?]+)", path)
        if asked:
            tag = Path(super().translate_path(f"/tags/{asked[1]}/{asked[2]}"))
            self.digest = tag.read_text() if tag.is_file() else asked[2]
        return super().translate_path(f"/blobs/{self.digest}" if asked else path)

    def guess_type(self, path: object) -> str:
        is_manifest = "/manifests/" in self.path
        return "application/vnd.oci.image.manifest.v1+json" if is_manifest else "application/octet-stream"

    def end_headers(self) -> None:
        if self.digest:
            self.send_header("Docker-Content-Digest", self.digest)
        super().end_headers()

    def log_message(self, format: str, *args: object) -> None:
        """containerd and apt name what they miss."""


def serve_downloads(address: tuple[str, int], www: Path) -> None:
    handler = functools.partial(Downloads, directory=str(www))
    in_background(http.server.ThreadingHTTPServer(address, handler).serve_forever)


def is_ready(server: str, port: int) -> bool:
    """Whether a kube-apiserver says so, which includes that its etcd answers."""
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE
    with contextlib.closing(http.client.HTTPSConnection(server, port, timeout=3, context=tls)) as connection:
        try:
            connection.request("GET", "/readyz")
            return connection.getresponse().status == 200
        except (OSError, http.client.HTTPException):
            return False


def balance(address: tuple[str, int], backends: list[str]) -> None:
    """Hands each connection to the next backend that accepts it, and takes the clients off one that is not ready.

    While kubeadm replaces a host's etcd, its kube-apiserver keeps its connections and answers nothing. A kubelet that
    stayed there would lose its lease, and the pods of its node would leave their Services.
    """
    listener = socket.create_server(address)
    down = set(backends)
    sessions: dict[socket.socket, str] = {}

    def close(connection: socket.socket) -> None:
        with contextlib.suppress(OSError):
            connection.shutdown(socket.SHUT_RDWR)

    def check(backend: str) -> None:
        failures = 0
        while True:
            failures = 0 if is_ready(backend, address[1]) else failures + 1
            if not failures:
                down.discard(backend)
            elif failures >= 3:
                down.add(backend)
                for server, its_backend in sessions.copy().items():
                    if its_backend == backend and len(down) < len(backends):
                        close(server)
            time.sleep(2)

    def copy(source: socket.socket, sink: socket.socket) -> None:
        with contextlib.suppress(OSError):
            while data := source.recv(1 << 16):
                sink.sendall(data)
        close(sink)

    def connect(client: socket.socket, first: int) -> None:
        with client:
            for backend in sorted(backends[first:] + backends[:first], key=lambda it: it in down):
                with contextlib.suppress(OSError), socket.create_connection((backend, address[1]), 1) as server:
                    server.settimeout(None)
                    sessions[server] = backend
                    in_background(copy, server, client)
                    copy(client, server)
                    del sessions[server]
                    return

    def accept() -> None:
        for first in itertools.cycle(range(len(backends))):
            in_background(connect, listener.accept()[0], first)

    for backend in backends:
        in_background(check, backend)
    in_background(accept)
