"""The HTML pages in headless Chromium, opened as files. Run it with `tests/run browser`."""

import json
import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from playwright.sync_api import expect, sync_playwright

HOSTILE = [
    '"><img src=x onerror=alert(1)>',
    "</style></script><script>alert(1)</script>",
    "**bold** `code` [link](https://evil.example)",
    "long" * 60,
]


def node(name, pool, version):
    return {
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {"name": name, "labels": {"eks.amazonaws.com/nodegroup": pool}},
        "status": {"nodeInfo": {"kubeletVersion": version}, "conditions": [{"type": "Ready", "status": "True"}]},
    }


class Pages(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        driver = sync_playwright().start()
        cls.addClassCleanup(driver.stop)
        # No name resolves, so the browser itself contacts nobody.
        offline = "--host-resolver-rules=MAP * ~NOTFOUND"
        cls.browser = driver.chromium.launch(executable_path=shutil.which("chromium"), args=[offline])
        cls.addClassCleanup(cls.browser.close)
        expect.set_options(timeout=60_000)

    def setUp(self):
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)
        self.page = self.browser.new_page(permissions=["clipboard-read", "clipboard-write"])
        self.addCleanup(self.page.close)
        self.page.set_default_timeout(120_000)
        self.file = self.folder / "report.html"
        self.events = []
        for event in ["console", "pageerror", "dialog"]:
            self.page.on(event, lambda it: self.events.append(it))
        self.page.on("request", lambda it: it.url == self.file.as_uri() or self.events.append(it))

    def tearDown(self):
        self.assertEqual(self.events, [], "no page may log, fail, open a dialog or request anything")

    def skew(self, *words):
        ran = subprocess.run([os.environ["KUBECTL_SKEW"], *words], cwd=self.folder, capture_output=True, check=False)
        self.assertIn(ran.returncode, [0, 2], ran.stderr)
        return ran.stdout

    def open(self, *words):
        self.file.write_bytes(self.skew(*words, "-o", "html"))
        self.page.goto(self.file.as_uri())

    def dump(self, nodes, name="dump.json"):
        """The flag for a dump of EKS 1.35 with these nodes."""
        pod = {
            "apiVersion": "v1",
            "kind": "Pod",
            "metadata": {"name": "coredns", "namespace": "kube-system"},
            "spec": {"containers": [{"name": "coredns", "image": "coredns:1.12.0"}]},
            "status": {"phase": "Running"},
        }
        documents = [{"kind": "List", "items": [*nodes, pod]}, {"serverVersion": {"gitVersion": "v1.35.1-eks-1234567"}}]
        (self.folder / name).write_text("".join(json.dumps(it) + "\n" for it in documents))
        return f"--filename={name}"

    def open_hostile(self):
        self.open(self.dump([node(name, name, "v1.32.1") for name in HOSTILE]), "-t", "1.36")

    def open_fleet(self):
        nodes = [node(pool, pool, "v1.32.1") for pool in ["gpu", "kafka", "zookeeper"]]
        dumps = [self.dump(nodes, f"arn_aws_eks_eu_west_1_111122223333_cluster_prod_{it}.json") for it in range(30)]
        self.open("--each", *dumps, "-t", "next")

    def follow(self, section):
        self.page.locator("nav").get_by_role("link", name=section, exact=True).click()

    def rows(self, table):
        return self.page.locator(f"#{table} tbody tr:visible > th").all_text_contents()

    def sheets(self):
        pdf = self.page.pdf(format="A4", margin=dict.fromkeys(["top", "right", "bottom", "left"], "1cm"))
        text = subprocess.run(["pdftotext", "-layout", "-", "-"], input=pdf, capture_output=True, check=True).stdout
        return text.decode().split("\f")[:-1]

    def test_copy_gives_each_block_of_the_plan(self):
        steps = json.loads(self.skew("demo", "-o", "json"))["plan"]["steps"]
        blocks = [it["run"] for step in steps for it in step["commands"] if not it["run"].startswith("#")]
        self.open("demo")
        copied = []
        for button in self.page.locator(".steps .copy").all():
            button.click()
            expect(button).to_have_text("Copied")
            copied.append(self.page.evaluate("navigator.clipboard.readText()"))
        self.assertTrue(blocks)
        self.assertEqual(copied, blocks)

    def test_without_a_clipboard_copy_selects_the_block(self):
        self.page.add_init_script("delete Navigator.prototype.clipboard")
        self.open("demo")
        button = self.page.locator(".copy").first
        button.click()
        expect(button).to_have_text("Selected: press Ctrl-C")
        self.assertEqual(self.page.evaluate("String(getSelection())"), self.page.locator("pre").first.text_content())

    def test_the_filter(self):
        nodes = [node("a", "gpu", "v1.32.1"), node("b", "gpu", "v1.35.1"), node("c", "web", "v1.35.1")]
        self.open(self.dump(nodes), "-t", "1.36")
        self.follow("Nodes")
        for words, names in [("GPU", "ab"), ("gpu 1.35.1", "b"), ("nothing", ""), ("", "abc")]:
            self.page.get_by_label("Filter").fill(words)
            self.assertEqual(self.rows("nodes"), list(names))
        self.page.get_by_label("only problems").check()
        self.assertEqual(self.rows("nodes"), ["a"])
        expect(self.page.locator("output")).to_have_text("1 of 3 shown")

    def test_sorting(self):
        versions = {"a": "v1.35.10", "b": "v1.30.1", "c": "v1.35.9", "d": "v1.32.1"}
        self.open(self.dump([node(name, name, it) for name, it in versions.items()]), "-t", "1.36")
        self.follow("Nodes")
        for table, heading, names in [
            ("nodes", "node", "abcd"),
            ("nodes", "good until", "bdac"),
            ("nodes", "kubelet", "bdca"),
            ("nodes", "kubelet", "acdb"),
            ("pools", "pool", "abcd"),
            ("pools", "1.35 now", "bdac"),
        ]:
            self.page.locator(f"#{table} thead").get_by_text(heading, exact=True).click()
            self.assertEqual(self.rows(table), list(names), heading)

    def test_links(self):
        self.open("demo")
        expect(self.page.locator("#nodes")).to_be_hidden()
        for section in self.page.locator("nav a").all_text_contents():
            self.follow(section)
            expect(self.page.locator(":target")).to_contain_text(section)
            expect(self.page.locator(":target")).to_be_in_viewport()
        self.follow("Nodes")
        expect(self.page.locator("#nodes")).to_be_visible()
        self.page.reload()
        expect(self.page.locator("#nodes")).to_be_visible()
        self.assertRegex(self.page.get_by_role("link", name="feature gate").get_attribute("href"), "^https://.*/$")
        expect(self.page.get_by_text("Verify the whole cluster.", exact=True)).to_have_css("font-weight", "700")

    def test_no_page_is_wider_than_a_phone(self):
        self.page.set_viewport_size({"width": 390, "height": 800})
        for open_page in [lambda: self.open("demo"), self.open_hostile, self.open_fleet]:
            open_page()
            self.page.evaluate("document.querySelectorAll('details').forEach(it => it.open = true)")
            self.assertEqual(self.page.evaluate("document.documentElement.scrollWidth"), 390)
        self.page.keyboard.press("Tab")
        expect(self.page.get_by_role("main").get_by_role("region")).to_be_focused()

    def test_hostile_names_stay_text(self):
        self.open_hostile()
        self.follow("Nodes")
        self.assertCountEqual(self.rows("nodes"), HOSTILE)
        self.assertCountEqual(self.page.locator(".steps h3").all_text_contents(), [f"pool {it}" for it in HOSTILE])
        expect(self.page.locator("img, a[href*=evil], b:text-is('bold'), code:text-is('code')")).to_have_count(0)
        expect(self.page.locator("script")).to_have_count(1)

    def test_print_has_the_plan_and_then_all_nodes_below_headings(self):
        self.open(self.dump([node(f"host-{it}", "gpu", "v1.32.1") for it in range(150)]), "-t", "1.36")
        self.follow("Nodes")
        self.page.get_by_label("Filter").fill("host-7")
        self.page.locator("#to-nodes > summary").click()
        sheets = self.sheets()
        text, row = "".join(sheets), re.compile(r"host-\d+ +gpu +Ready")
        self.assertLess(text.index("update-nodegroup-version"), row.search(text).start())
        self.assertEqual(len(row.findall(text)), 150)
        self.assertNotIn("Copy", text)
        with_nodes = [it for it in sheets if row.search(it)]
        self.assertGreater(len(with_nodes), 2)
        for sheet in with_nodes:
            self.assertRegex(sheet, "node +pool +status +kubelet .* good until")

    def test_print_has_all_columns_of_a_fleet(self):
        self.open_fleet()
        table = "".join(self.sheets()).partition("Verdicts")[0]
        for word in " ".join(self.page.locator("th").all_text_contents()).split():
            self.assertIn(word, table)
        self.assertEqual(table.count("zookeeper"), 30)

    def test_foreign_content_is_refused_and_would_be_noticed(self):
        self.open("demo")
        with self.page.expect_console_message(lambda it: "Content Security Policy" in it.text):
            self.page.evaluate("document.body.insertAdjacentHTML('beforeend', '<img src=other.png>')")
        self.page.close()
        self.assertTrue(self.events)
        self.events.clear()


if __name__ == "__main__":
    unittest.main()
