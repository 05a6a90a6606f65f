"""Prints a runbook and does what it says, as an operator would."""

import os
import re
import signal
import subprocess
import textwrap
import time
from collections.abc import Callable, Iterator
from typing import NamedTuple

from cluster import PATIENCE, Cluster, Failure, attempt, expect, say, until
from processes import Processes


class Block(NamedTuple):
    heading: str
    # The text between the block before, or the beginning of the checkbox, and this one.
    instruction: str
    commands: str
    # What the runbook says to do if a step fails.
    recovery: str

    def names(self, host: str) -> bool:
        return host in self.commands.replace(";", " ").split()


class Operator:
    def __init__(self, cluster: Cluster, processes: Processes) -> None:
        self.cluster, self.processes = cluster, processes
        self.printed = 0
        # Whether a question gets the answer yes. Otherwise there is nothing to read.
        self.agrees = False

    def runbook(self, *flags: str) -> list[Block]:
        say(f"kubectl skew {' '.join(flags)} -o runbook")
        done = attempt("kubectl", "skew", *flags, "-o", "runbook")
        self.printed += 1
        (self.cluster.logs / f"runbook-{self.printed}.md").write_text(done.stdout)
        expect("\n## Step" in done.stdout, f"the runbook has no step:\n{done.stdout}{done.stderr}")
        return list(blocks(done.stdout))

    def variables(self) -> str:
        """Sets the patch versions, which a runbook leaves to its reader."""
        patches = (release.split(".") for release in self.cluster.releases.values())
        return "".join(f"PATCH_1_{minor}={patch}\n" for _, minor, patch in patches)

    def begin(self, block: Block) -> subprocess.Popen[bytes]:
        """Starts a block without a terminal, in a process group of its own."""
        say(f"{block.heading}\n{textwrap.indent(block.commands, ' ' * 11)}")
        with (self.cluster.logs / "blocks.log").open("a") as log:
            print(f"\n$ {block.commands}", file=log, flush=True)
            command = ["bash", "-c", self.variables() + ("exec < <(yes)\n" if self.agrees else "") + block.commands]
            return subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True)

    def output(self) -> str:
        """What the last block has printed so far."""
        return (self.cluster.logs / "blocks.log").read_text().rpartition("\n$ ")[2]

    def do(self, block: Block, repeats: int = 3) -> None:
        self.finish(self.begin(block), block, repeats)

    def finish(self, shell: subprocess.Popen[bytes], block: Block, repeats: int = 3) -> None:
        # A wait alone is right only if an earlier command has done the work.
        acts = re.search(r"^ *(ssh|kubectl(?! skew))", block.commands, re.M)
        deadline = time.monotonic() + (PATIENCE if acts else 180)
        while shell.poll() is None and time.monotonic() < deadline:
            self.processes.expect_no_downgrade()
            time.sleep(0.1)
        ending = "\n".join(self.output().splitlines()[-15:])
        expect(shell.returncode is not None, f"the block did not end. It follows:\n{block.instruction}\n{ending}")
        if shell.returncode and repeats and all("[ERROR CreateJob]" in text for text in (ending, block.recovery)):
            say("[ERROR CreateJob]: waiting a minute, as the runbook says")
            time.sleep(60)
            self.do(block, repeats - 1)
        else:
            expect(shell.returncode == 0, f"the block failed:\n{ending}")

    def interrupt(self, block: Block, when: Callable[[], object], what: str) -> None:
        """Starts a block, and presses Ctrl-C as soon as `when` holds."""
        shell, deadline = self.begin(block), time.monotonic() + PATIENCE
        while shell.poll() is None and not when():
            expect(time.monotonic() < deadline, f"waited in vain until {what}")
            time.sleep(0.05)
        expect(shell.poll() is None, f"the block ended before it was interrupted:\n{self.output()}")
        say(f"Ctrl-C, because {what}")
        # bash goes on after a Ctrl-C if the command that it waits for still ends normally.
        while shell.poll() is None:
            expect(time.monotonic() < deadline, "Ctrl-C did not end the block")
            os.killpg(shell.pid, signal.SIGINT)
            time.sleep(0.1)
        # Without a terminal, a program on a host ends when it next writes to the closed connection.
        for host in filter(block.names, self.cluster.numbers):
            until(lambda: attempt("ssh", host, "pgrep -x 'kubeadm|apt-get'").returncode == 1, f"{host} is idle")

    def follow_until(self, blocks: list[Block], pattern: str) -> Block:
        """Does the blocks before the first whose commands match, and returns that one."""
        for block in blocks:
            if re.search(pattern, block.commands):
                return block
            self.do(block)
        raise Failure(f"the runbook has no block with {pattern}")


def blocks(runbook: str) -> Iterator[Block]:
    recovery = runbook.partition("\n## If a step fails")[2].partition("\n## ")[0]
    for section in runbook.split("\n## ")[1:]:
        heading, _, body = section.partition("\n")
        for checkbox in body.split("\n- [ ] "):
            for instruction, commands in re.findall(r"(.*?)^ *```sh\n(.*?)\n *```$", checkbox, re.S | re.M):
                yield Block(heading, instruction, textwrap.dedent(commands), recovery)
