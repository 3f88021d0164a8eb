/** How each kind of file becomes passages. `npm run prove -- bad-files` tries scans and hostile files in a school. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { plainText } from "#shared/text/plain-text.ts";
import { createDocumentReader } from "../document-reader.ts";
import { cleaned } from "../documents/html.ts";
import { blocksOfPages, type Line } from "../pages/layout.ts";
import { readingTypeOf } from "../port.ts";
import { asMarkdown, type Block } from "./blocks.ts";
import { blocksOfHtml } from "./html.ts";
import { passagesOf } from "./markdown.ts";
import { passagesOfBlocks } from "./passages.ts";
import { textOfFile } from "./read-file.ts";
import { blocksOfText } from "./texts.ts";

const shown = (blocks: Iterable<Block>) =>
  [...passagesOfBlocks(blocks)].map(({ place, heading, markdown }) => [place, heading, markdown]);
const ofFile = async (name: string, text: string) => [
  ...passagesOfBlocks(await blocksOfText(text, readingTypeOf("text/plain", name))),
];

test("a long section is split between sentences, loses nothing, and keeps its code whole", () => {
  const prose = Array.from({ length: 90 }, (_, at) => `Sentence ${at} has exactly six words.`).join(" ");
  const code = `# no heading\n\n${"x = a**2 + b**2\n".repeat(60)}def __init__(): pass`;
  const passages = passagesOf(`# Book\n## Old\n## **Loops**\n${prose}\n\n~~~py\n${code}\n~~~`);
  assert.deepEqual([passages[0]?.heading, passages[0]?.body], ["Book › Old", ""]);
  const middle = passages.slice(1, -1);
  assert.equal(middle.map(({ body }) => body).join(" "), prose);
  for (const { place, heading, body } of middle) {
    assert.deepEqual([place, heading], ["heading=3", "Book › Loops"]);
    assert.match(body, /^Sentence( \S+){59,219}\.$/);
  }
  assert.equal(passages.at(-1)?.body, code);
});

test("marks in code, formulas and plain files stay what they are", () => {
  assert.equal(
    plainText("**Use** `__init__`, $a_1 * b_{2} * c$, $5 or *$6*"),
    "Use __init__, $a_1 * b_{2} * c$, $5 or $6",
  );
  const text = "# a *b* `c` [d](e) ![f](image:1) $g$ __h__ i_j C:\\*";
  assert.equal(plainText(asMarkdown(text)), text);
});

test("every row of a table names its columns, also in later passages", async () => {
  const rows = Array.from({ length: 200 }, (_, at) => `Star ${at + 2};"a;b|c"`);
  const {
    place = "",
    body = "",
    markdown = "",
  } = (await ofFile("stars.csv", `Name;Note\n${rows.join("\n")}`))[1] ?? {};
  const line = place.replace("line=", "");
  assert(body.startsWith(`Name: Star ${line}; Note: a;b|c\n`), body);
  assert.equal(passagesOf(markdown)[0]?.body, body);
});

test("source code is split between definitions, and subtitles start at their time", async () => {
  const definition = `def f():\n${"    x = 1\n\n".repeat(15)}`;
  const passages = await ofFile("a.py", definition.repeat(8));
  assert.deepEqual(
    passages.map(({ place }) => place),
    ["line=1", "line=125"],
  );
  assert.match(passages[1]?.markdown ?? "", /^```python\ndef f/);
  const [said] = await ofFile(
    "a.srt",
    "1\n01:00:02,500 --> 01:00:04,000\n<i>Look</i> at\n\n2\n01:00:04,000 --> 01:00:05,000\nthis.",
  );
  assert.deepEqual([said?.place, said?.body], ["time=3602", "Look at this."]);
});

test("a web page loses its scripts and menus, and a slide keeps its number after a hidden one", () => {
  const page =
    "<title>T</title><nav>Home</nav><script>x()</script><div><h1>Tides</h1><div>A <b>bulge</b></div><div>10<sup>2</sup></div></div>";
  assert.deepEqual(shown(blocksOfHtml(cleaned(page))), [["heading=1", "Tides", "A **bulge**\n\n10²"]]);
  assert.deepEqual(shown(blocksOfHtml("<h2>3. Moon</h2><ul><li>Far</li></ul>", "presentation")), [
    ["slide=3", "Moon", "- Far"],
  ]);
});

test("printed pages lose their running headers, and get back headings, sentences and indentation", () => {
  const line = (baseline: number, text: string, { left = 50, size = 10, isMonospace = false } = {}): Line => {
    return { text, markdown: text, left, right: left + 6 * text.length, baseline, size, isMonospace };
  };
  const pages = [
    [line(80, "Loops", { size: 16 }), line(110, "A loop re-"), line(122, "peats its body.")],
    [
      line(80, "Like this:"),
      line(100, "while x:", { isMonospace: true }),
      line(112, "f()", { isMonospace: true, left: 74 }),
    ],
    [line(80, "2.1 Exits"), line(92, "Use break.")],
  ].map((lines, at) => ({
    number: at + 1,
    lines: [line(30, "A first course"), ...lines, line(800, `Page ${at + 1}`)],
    outline: new Map([["exits", 2]]),
  }));
  assert.deepEqual(shown(blocksOfPages(pages)), [
    ["page=1", "Loops", "A loop repeats its body."],
    ["page=2", "Loops", "Like this:\n\n```\nwhile x:\n    f()\n```"],
    ["page=3", "Loops › 2.1 Exits", "Use break."],
  ]);
});

test("a photo is read, even if it was taken sideways", async () => {
  const path = join(import.meta.dirname, "../testdata/tides-sideways.jpg");
  const photo = { path, mediaType: "image/jpeg", fileName: "photo.jpg" };
  const text = await textOfFile(createDocumentReader(), photo, { sentBy: "ada", charactersMax: 1_000 });
  assert.match(text, /^Tides and the Moon\n\nThe Moon pulls on the oceans and raises two bulges of water\./);
});

test("a passage of speech is short, so that its citation opens the recording near the quote", () => {
  const said = [0, 10, 19, 25, 40, 51].map(
    (second) => ({ kind: "text", place: `time=${second}`, markdown: "A sentence." }) as const,
  );
  assert.deepEqual(
    [...passagesOfBlocks(said)].map(({ place }) => place),
    ["time=0", "time=25", "time=51"],
  );
});

test("comments in a Markdown file are left out, except in code", async () => {
  const lesson =
    "Write `<!-- one -->`.\n\n```html\n<!-- two -->\n```\n\n    <!-- three -->\n\nStart with <!-- four";
  const passages = await ofFile(
    "dunes.md",
    `# Dunes\nThey move.<!-- secret -->\n\n<!--\nsecret\n\n## Secret part\n-->\n\n## HTML\n${lesson}`,
  );
  const text = passages.map(({ heading, body }) => `${heading}\n${body}`).join("\n");
  assert.doesNotMatch(text, /secret/i);
  assert.match(text, /They move.*one.*two.*three.*four/s);
  assert.equal(passages.at(-1)?.place, "heading=2");
});
