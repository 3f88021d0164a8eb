import assert from "node:assert/strict";
import { test } from "node:test";
import { strToU8, zipSync } from "fflate";
import { earlierVersions, pathHider, shownPaths } from "./file-paths.ts";
import { readNotebook } from "./notebook.ts";
import { linesInArchive, linesInNotebook, linesInText } from "./offset-notes.ts";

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

test("notes from 0.4 are on their lines, in a file and in a ZIP", async () => {
  const inText = linesInText("x = 1\nx = 1\ny = 2\nz = 3\n");
  assert.deepEqual(inText({ kind: "comment", offset: 6, quote: "x = 1\ny" }), {
    entry: 0,
    first: 2,
    last: 2,
  });
  assert.deepEqual(inText({ kind: "highlight", offset: 6, quote: "x = 1\ny = 2\n" }), {
    entry: 0,
    first: 2,
    last: 3,
  });
  const files = {
    "hw/.env": "KEY",
    "hw/a.py": "pass\r\npass\r\n",
    "hw/a.pyc": "\0",
    "hw/b.py": "pass\r\npass\r\n",
  };
  const inArchive = await linesInArchive(
    zipSync(Object.fromEntries(Object.entries(files).map(([path, source]) => [path, strToU8(source)]))),
  );
  const offset = "a.pypass\r\npass\r\nb.pypass\r\n".length;
  assert.deepEqual(inArchive({ kind: "highlight", offset, quote: "pass" }), { entry: 3, first: 2, last: 2 });
});

test("a notebook is its code with prose and outputs between, and notes from 0.4 find their cells", () => {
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
  const lineOf = (offset: number, quote: string) =>
    linesInNotebook(source, notebook)({ kind: "comment", offset, quote }).first;
  assert.equal(lineOf(source.length + "The mean of a list".length, "total = 6\nprint"), 3);
  assert.equal(lineOf(source.indexOf("print"), 'print(\\"mean\\"'), 4);
  assert.equal(readNotebook("{ not JSON"), null);
});
