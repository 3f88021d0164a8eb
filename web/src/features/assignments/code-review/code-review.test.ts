import assert from "node:assert/strict";
import { test } from "node:test";
import { earlierVersions, pathHider, shownPaths } from "./file-paths.ts";
import { readNotebook } from "./notebook.ts";
import { findQuote } from "./quoted-lines.ts";

test("a zipped folder has the paths of loose files, and says what is left out with what", () => {
  const names = ["hw\\main.py", "hw/e/pyvenv.cfg", "hw/e/bin/pip", "hw/.git/HEAD", "__MACOSX/hw/._main.py"];
  assert.deepEqual(
    shownPaths(names).map(({ path, leftOutWith }) => leftOutWith ?? path),
    ["main.py", "e/", "e/", ".git/", "__MACOSX/"],
  );
});

test("hidden paths keep only common names and file types", () => {
  const hide = pathHider((kind, number) => `${kind}-${number}`);
  assert.deepEqual(
    ["src/okafor/Main.java", "src/okafor/MiraTest.java", "mira.okafor", "main.mira.py", "mira.py/"].map(hide),
    ["src/folder-1/Main.java", "src/folder-1/file-1.java", "file-2", "file-3.py", "folder-2/"],
  );
});

test("a moved file is compared with its earlier version, unless several have its name", () => {
  const files = (...paths: string[]) => paths.map((path) => ({ path }));
  const pairs = earlierVersions(files("src/a.py", "b.py", "x/c.py", "y/c.py"), files("a.py", "b.py", "c.py"));
  assert.deepEqual(Object.fromEntries([...pairs].map(([now, before]) => [now.path, before.path])), {
    "b.py": "b.py",
    "src/a.py": "a.py",
  });
});

const code = (entry: number | null, text: string) => ({ entry, text, notebook: null });

test("a note without lines is at the nearest place with its quote in a loose file", () => {
  const linesOf = (kind: string, offset: number, quote: string) =>
    findQuote([code(null, "x = 1\nx = 1\ny = 2\nz = 3\n")], { kind, offset, quote }).lines;
  assert.deepEqual(linesOf("comment", 6, "x = 1\ny"), { entry: 0, first: 2, last: 2 });
  assert.deepEqual(linesOf("highlight", 6, "x = 1\ny = 2\n"), { entry: 0, first: 2, last: 3 });
  assert.deepEqual(linesOf("highlight", 7, "x"), { entry: 0, first: 2, last: 2 });
  assert.deepEqual(linesOf("comment", 12, ""), { entry: 0, first: 3, last: 3 });
});

test("in a ZIP, a note only gets lines if its quote is in one place", () => {
  const files = [code(1, "import os\r\npass\r\n"), code(3, "pass\r\nn = 1\r\nn = 1\r\nreturn total\r\n")];
  const find = (quote: string) => findQuote(files, { kind: "comment", offset: 0, quote });
  const last = { entry: 3, lines: { entry: 3, first: 4, last: 4 } };
  assert.deepEqual(find("return"), last);
  assert.deepEqual(find("return total\r\nc.pyimport sys"), last);
  assert.deepEqual(find("n = 1"), { entry: 3, lines: null });
  for (const quote of ["pass", "return tomorrow", ""])
    assert.deepEqual(find(quote), { entry: 1, lines: null });
  assert.deepEqual(findQuote([], { kind: "comment", offset: 0, quote: "pass" }), {
    entry: null,
    lines: null,
  });
});

test("a notebook is its code with prose and outputs between, and quotes find their cells", () => {
  const cells = [
    { cell_type: "markdown", source: ["# The **mean** of a list"] },
    {
      cell_type: "code",
      source: ["total = 6\n", 'print("mean", total / 3)'],
      outputs: [{ text: ["mean 2.0"] }],
    },
  ];
  const source = JSON.stringify({ cells }, null, 1);
  const notebook = readNotebook(source);
  assert.ok(notebook !== null);
  assert.equal(notebook.text, '# %% [markdown]\n# %%\ntotal = 6\nprint("mean", total / 3)');
  assert.deepEqual(
    notebook.parts.map(({ kind, line }) => `${kind} ${line}`),
    ["markdown 1", "code 3", "output 4"],
  );
  const lineOf = (quote: string) =>
    findQuote([{ entry: null, text: notebook.text, notebook }], { kind: "comment", offset: 0, quote }).lines
      ?.first;
  assert.deepEqual(["total = 6\nprint", 'print("mean"', " of a list", "mean 2.0"].map(lineOf), [3, 4, 1, 4]);
  assert.equal(readNotebook("{ not JSON"), null);
});
