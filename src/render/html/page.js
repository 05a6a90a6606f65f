"use strict";
// The page is whole without this: it adds a filter above the nodes and a button to each command, and sorts a table by
// the heading that is pressed.
const WORST_FIRST = ["behind", "newer", "unknown", "atLimit", "ok", "notJudged"];
const filter = document.querySelector(".filter");
const search = filter.querySelector("input[type=search]");
const problems = filter.querySelector("input[type=checkbox]");
const count = filter.querySelector("output");
const rows = [...document.querySelectorAll("#nodes tbody tr[data-row]")];
function apply() {
  const words = search.value.toLowerCase().split(/\s+/).filter(Boolean);
  let shown = 0;
  for (const row of rows) {
    const text = row.textContent.toLowerCase();
    const keep = words.every((word) => text.includes(word)) && (!problems.checked || row.dataset.row === "problem");
    row.hidden = !keep;
    shown += keep ? 1 : 0;
  }
  count.textContent = `${shown} of ${rows.length} shown`;
}
function rank(cell) {
  return WORST_FIRST.findIndex((state) => cell.classList.contains(state));
}
// Under "good until", "out today" comes before every version, and "≤1.36" belongs with 1.36.
function key(cell) {
  return cell.textContent.replace(/^out today$|^≤/, "");
}
function compare(one, other) {
  return rank(one) - rank(other) || key(one).localeCompare(key(other), "en", { numeric: true });
}
function sort(table, heading, column) {
  const descending = heading.getAttribute("aria-sort") === "ascending";
  for (const other of table.tHead.rows[0].cells) other.removeAttribute("aria-sort");
  heading.setAttribute("aria-sort", descending ? "descending" : "ascending");
  for (const body of table.tBodies) {
    const sorted = [...body.rows].sort((one, other) => compare(one.cells[column], other.cells[column]));
    body.append(...(descending ? sorted.reverse() : sorted));
  }
}
for (const table of document.querySelectorAll("#pools, #nodes")) {
  [...table.tHead.rows[0].cells].forEach((heading, column) => {
    const button = document.createElement("button");
    button.type = "button";
    button.append(...heading.childNodes);
    button.addEventListener("click", () => sort(table, heading, column));
    heading.append(button);
  });
}
for (const command of document.querySelectorAll("pre")) {
  const button = document.createElement("button");
  button.type = "button";
  button.className = "copy";
  button.textContent = "Copy";
  button.addEventListener("click", async () => {
    try {
      await navigator.clipboard.writeText(command.textContent);
      button.textContent = "Copied";
    } catch {
      // A page without HTTPS may not write to the clipboard.
      getSelection().selectAllChildren(command);
      button.textContent = "Selected: press Ctrl-C";
    }
  });
  button.addEventListener("blur", () => (button.textContent = "Copy"));
  command.before(button);
}
const nodes = document.querySelector("#to-nodes");
document.querySelector("a[href='#to-nodes']").addEventListener("click", () => (nodes.open = true));
nodes.open ||= location.hash === "#to-nodes";
// What is folded on the screen is part of what is printed.
addEventListener("beforeprint", () => {
  for (const folded of document.querySelectorAll("details")) folded.open = true;
});
filter.hidden = false;
search.addEventListener("input", apply);
problems.addEventListener("change", apply);
apply();
