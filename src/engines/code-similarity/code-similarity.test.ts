import assert from "node:assert/strict";
import { buffer } from "node:stream/consumers";
import test from "node:test";
import { ZipFile } from "yazl";
import { comparePrograms } from "./compare.ts";
import { sourcesIn } from "./sources.ts";
import { disguised, original, unrelated } from "./testing.ts";
import { programOf } from "./tokens.ts";

const programWith = (text: string, language = "python") =>
  programOf([{ path: "", language, text }], new Set(), 50_000).program;
const pairsAmong = (texts: readonly string[], starter = "") =>
  comparePrograms(
    texts.map((text) => programWith(text)),
    programWith(starter),
  ).pairs;

function zipOf(files: Readonly<Record<string, string>>): Promise<Buffer> {
  const zip = new ZipFile();
  for (const [path, text] of Object.entries(files))
    zip.addBuffer(Buffer.from(text), path, { mode: path === "link" ? 0o120777 : 0o100644 });
  zip.end();
  return buffer(zip.outputStream);
}

test("other names, texts, comments and layout don't hide a copy", () => {
  const [pair, ...more] = pairsAmong([original, unrelated, disguised]);
  assert.deepEqual([pair?.one, pair?.other, pair?.share, more], [0, 2, 1, []]);
  assert.deepEqual(pair?.matches.flat(2), [0, 1, 9, 0, 2, 12]);
  const java = (type: string, name: string) =>
    programWith(
      `class ${type} { int f(${type} ${name}) { /* ${name} */ return ${name}.size() + 1; } }`,
      "java",
    ).kinds;
  assert.deepEqual(java("Shape", "a"), java("Form", "größe"));
});

test("the starter code doesn't count, and neither does what nearly everyone has", () => {
  const own = [`${original}\n${unrelated}`, `${original}\nprint(1)`];
  assert.equal(pairsAmong(own).length, 1);
  assert.deepEqual(pairsAmong(own, original), []);
  const pairs = pairsAmong([...own, ...Array<string>(10).fill(disguised), `${unrelated}\n${original}`]);
  assert.deepEqual(
    pairs.map(({ one, other }) => [one, other]),
    [[0, 12]],
  );
});

test("code that repeats itself endlessly is compared like any other", () => {
  const [pair] = pairsAmong(["a+".repeat(20_000), "b+".repeat(20_000)]);
  assert.equal(pair?.share, 1);
});

test("archives and notebooks are read without environments, and a damaged file hides nothing else", async () => {
  const cells = [
    { cell_type: "markdown", source: "Words" },
    { cell_type: "code", source: ["a = 1\n", "b = 2"] },
  ];
  const archive = await zipOf({
    link: "/etc/passwd",
    "work/env/pyvenv.cfg": "",
    "work/env/pip.py": "pip",
    "work/.ipynb_checkpoints/old.py": "old",
    "work/data.csv": "1,2",
    "work/Main.ipynb": JSON.stringify({ cells }),
  });
  const read = async (...more: (readonly [path: string, text: string])[]) => {
    const others = more.map(([path, text]) => ({ path, content: Buffer.from(text) }));
    const { sources, isPartial } = await sourcesIn([...others, { path: "work.ZIP", content: archive }]);
    assert.deepEqual(sources, [{ path: "work/Main.ipynb", language: "python", text: "a = 1\nb = 2" }]);
    return isPartial;
  };
  assert.equal(await read(), false);
  assert.equal(await read(["a.zip", "PK"]), true);
  assert.equal(await read(["a.ipynb", "{"]), true);
  assert.equal(await read(["a.py", "x".repeat(300_000)]), true);
});
