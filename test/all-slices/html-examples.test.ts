/** The same HTML says the same in a file, on a website and in an import. `web/test/editor` pastes the same examples. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { readPage } from "#engines/crawler/read-page.ts";
import { readDocumentBytes } from "#engines/documents/documents/read-document.ts";
import { blocksOfHtml } from "#engines/documents/passages/html.ts";
import { passagesOfBlocks } from "#engines/documents/passages/passages.ts";
import { examples, tidied } from "#engines/html/testing.ts";
import { FoundCourse, newItem } from "#slices/course-import/formats/found-course.ts";
import { addHtml } from "#slices/course-import/formats/page-text.ts";

async function uploaded(html: string) {
  const read = await readDocumentBytes(Buffer.from(html), "html");
  const passages = [...passagesOfBlocks(blocksOfHtml(read.html))];
  return [tidied(passages.map(({ markdown }) => markdown).join("\n")), read.hidden.length > 0];
}

async function crawled(html: string) {
  const prose = "Peat forms where dead moss stays under water, and so cannot rot away. ".repeat(5).trim();
  const bytes = Buffer.from(
    `<html lang="en"><article><p>${prose}</p>${html}<p>${prose}</p></article></html>`,
  );
  const page = await readPage({ url: "https://bog.example/", contentType: "text/html", bytes });
  return [tidied(page?.article?.markdown.split(prose)[1] ?? ""), page?.article?.lacksParts];
}

function imported(html: string) {
  const item = newItem("key", "page", "Bogs");
  addHtml(new FoundCourse(), item, html, { file: () => undefined, item: () => undefined });
  return [tidied(item.text), item.notes.length > 0];
}

for (const { name, html, markdown, loss } of examples)
  test(`every way reads ${name} alike, and says if something is lost`, async () =>
    assert.deepEqual(
      { file: await uploaded(html), website: await crawled(html), import: imported(html) },
      {
        file: [markdown, loss === "text"],
        website: [markdown, loss === "text"],
        import: [markdown, loss !== undefined],
      },
    ));

test("every way names a diagram, a canvas and a formula without its source", async () => {
  for (const html of [
    "<svg><text>Water table</text></svg>",
    "<canvas></canvas>",
    "<mjx-container><mjx-c></mjx-c></mjx-container>",
  ].map((lost) => `<p>It looks like this: ${lost}</p>`)) {
    assert.match((await readDocumentBytes(Buffer.from(html), "html")).html, /see the file/);
    assert.deepEqual([(await crawled(html))[1], imported(html)[1]], [true, true], html);
  }
});

test("an invisible cell keeps its column", () => {
  const table =
    '<table><tr><th>A</th><th>B</th></tr><tr><td style="visibility:hidden">1</td><td>2</td></tr></table>';
  assert.deepEqual(imported(table), ["| A | B |\n|---|---|\n|  | 2 |", true]);
});

test("a merged cell can't multiply its markup", () => {
  const link = `<a href="https://bog.example/${"a".repeat(1_000)}">Peat</a>`;
  const [markdown] = imported(
    `<table><tr><td colspan="9" rowspan="9">${link}</td>${"<td>1</td><tr>".repeat(9)}</table>`,
  );
  assert.equal(String(markdown).match(/Peat/g)?.length, 1);
});
