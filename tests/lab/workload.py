"""A Deployment with a budget behind a Service, which an upgrade must not interrupt."""

import http.client
import os
import time

import services
from cluster import HERE, Cluster, attempt, expect, run, say, until

MANIFEST = ("--filename", str(HERE / "web.yaml"))


def deploy() -> None:
    run("kubectl", "apply", *MANIFEST)
    run("kubectl", "rollout", "status", "deployment/web")


class Workload:
    """Counts the ready pods every two seconds, and asks the Service every second from each host, without a retry."""

    def __init__(self, cluster: Cluster) -> None:
        deploy()
        self.address = run("kubectl", "get", "service/web", "--output", "jsonpath={.spec.clusterIP}")
        self.ready: list[int] = []
        self.answered = dict.fromkeys(cluster.numbers, 0)
        self.lost: list[str] = []
        services.in_background(self.count_ready_pods)
        for host, first in cluster.running.items():
            services.in_background(self.keep_asking, host, first.pid)
        until(lambda: self.ready and all(self.answered.values()), "the Service answers on every host")

    def count_ready_pods(self) -> None:
        while True:
            query = "jsonpath={.status.readyReplicas}"
            done = attempt("kubectl", "get", "deployment/web", "--request-timeout", "5s", "--output", query)
            # The only kube-apiserver is away while it restarts.
            if done.returncode == 0:
                self.ready.append(int(done.stdout or 0))
            time.sleep(2)

    def keep_asking(self, host: str, process: int) -> None:
        # Only this thread moves into the host's network, where its requests meet the rules of that kube-proxy.
        with open(f"/proc/{process}/ns/net") as network:
            os.setns(network, os.CLONE_NEWNET)
        while True:
            if not (fault := self.ask()):
                self.answered[host] += 1
            # Before the first answer, kube-proxy has not yet seen the Service.
            elif self.answered[host]:
                self.lost.append(f"{host}: {fault}")
                say(f"the Service lost a request from {self.lost[-1]}")
            time.sleep(1)

    def ask(self) -> str | None:
        """What went wrong with one request."""
        connection = http.client.HTTPConnection(self.address, timeout=5)
        try:
            connection.request("GET", "/ready")
            answer = connection.getresponse()
            return None if (answer.status, answer.read()) == (200, b"ok\n") else f"a wrong answer, {answer.status}"
        except (OSError, http.client.HTTPException) as error:
            return repr(error)
        finally:
            connection.close()

    def expect_undisturbed(self) -> None:
        """Nothing was lost so far, and every host still gets answers."""
        before = dict(self.answered)
        until(lambda: self.lost or all(self.answered[host] > before[host] for host in before), "each host has asked")
        expect(all(self.ready), "at some time the Deployment had no ready pod")
        answered = sum(self.answered.values())
        expect(not self.lost, f"the Service answered {answered} requests, and lost {len(self.lost)}: {self.lost[:5]}")
        say(f"the Service has answered all {answered} requests")
