/** ZIP files as computers make them, and as attackers do. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { zipOf } from "../../../../test/content/zip-of.ts";
import { readFolder } from "./read-folder.ts";

/** The paths of the files, and then those that were skipped with their reasons. */
async function read(given: Record<string, Buffer<ArrayBuffer>>, language = "en"): Promise<string[]> {
  const picked = Object.entries(given).map(([name, bytes]) => ({
    path: [name],
    file: new File([bytes], name),
  }));
  const { files, skipped } = await readFolder(picked, { language, signal: new AbortController().signal });
  return [
    ...files.map(({ path }) => path.join("/")),
    ...skipped.map(({ path, reason }) => `${path.join("/")}: ${reason}`),
  ];
}

/** Changes a field of the only entry: at `offset` in its header, and 2 bytes further in the directory. */
async function forged(offset: number, value: number, bytes: number) {
  const zip = await zipOf({ "a.txt": "a".repeat(100_000) });
  for (const at of [offset, zip.lastIndexOf("PK\x01\x02") + offset + 2]) zip.writeUIntLE(value, at, bytes);
  return { "t.zip": zip };
}

test("junk is left out, and what can't be added has a reason", async () => {
  const names = ["1\\a.md", "/2/b.md", "../c.md", "__MACOSX/._a.md", "1/.DS_Store", "Thumbs.db", "~$a.docx"];
  const hidden = { "1/.NET.pdf": "text", ".venv/a.py": "1", ".venv/b.py": "2" };
  const zip = await zipOf({
    ...Object.fromEntries(names.map((name) => [name, "text"])),
    "d.md": "",
    ...hidden,
  });
  assert.deepEqual(await read({ "t.zip": zip }), [
    "t/1/a.md",
    "t/2/b.md",
    "1/.NET.pdf: hidden",
    ".venv: hidden",
    "../c.md: unsafe",
    "t/d.md: empty",
  ]);
  assert.deepEqual(await read({ "t.zip": Buffer.from("Not a ZIP") }), ["t.zip: damaged"]);
  assert.deepEqual(await read(await forged(6, 1, 2)), ["a.txt: locked"]);
  assert.deepEqual(await read(await forged(14, 1, 4)), ["a.txt: damaged"]);
});

test("a bomb isn't unpacked, whether it admits its size or lies", async () => {
  assert.deepEqual(await read(await forged(22, 3 * 1024 ** 3, 4)), ["t.zip: unpacksTooLarge"]);
  assert.deepEqual(await read(await forged(22, 10, 4)), ["a.txt: damaged"]);
  const many = await zipOf(Object.fromEntries(Array.from({ length: 2_001 }, (_, at) => [`${at}.md`, ""])));
  assert.deepEqual(await read({ "t.zip": many }), ["t.zip: tooMany"]);
});

test("names without the mark for UTF-8 are read as UTF-8, or else as Windows writes them", async () => {
  for (const [hex, language, name] of [
    ["c39c626e", "zh", "Übn"],
    ["9a62756e", "de", "Übun"],
    ["bdb2d2e5", "zh-CN", "讲义"],
  ] as const) {
    const zip = await zipOf({ NAME: "text" });
    for (const at of [zip.indexOf("NAME"), zip.lastIndexOf("NAME")]) zip.write(hex, at, "hex");
    assert.deepEqual(await read({ "t.zip": zip }, language), [`t/${name}`]);
  }
});

test("a ZIP among other files stays packed", async () => {
  assert.deepEqual(await read({ "lab.zip": await zipOf({ "a.py": "1" }), "lab.md": Buffer.from("Go") }), [
    "lab.zip",
    "lab.md",
  ]);
});
