/** Numbers keep their meaning: in lists, tables, cells and exponents. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { wordParagraph, workbook } from "../sample-documents.ts";
import { namespace, run, shown, word } from "./sample-markup.ts";

const level = (at: number, text: string, more = "", format = "decimal") =>
  `<w:lvl w:ilvl="${at}"><w:start w:val="1"/><w:numFmt w:val="${format}"/>${more}<w:lvlText w:val="${text}"/></w:lvl>`;
const numbering = (...levels: string[]) => ({
  "numbering.xml": `<w:numbering ${namespace}><w:abstractNum w:abstractNumId="0">${levels.join("")}</w:abstractNum>
    <w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num></w:numbering>`,
});
const item = (at: number) =>
  `<w:p><w:pPr><w:numPr><w:ilvl w:val="${at}"/><w:numId w:val="1"/></w:numPr></w:pPr>${run("x")}</w:p>`;
const labelsIn = (markdown: string) => markdown.match(/\S+(?= x)/g);
const table = (...rows: string[][]) =>
  `<w:tbl>${rows.map((row) => `<w:tr>${row.map((cell) => `<w:tc>${cell}</w:tc>`).join("")}</w:tr>`).join("")}</w:tbl>`;
const cells = (...texts: string[]) => texts.map((text) => wordParagraph(text));

test("Word: a level can count on through the parts above it", async () => {
  const parts = numbering(level(0, "P%1"), level(1, "Q%2", '<w:lvlRestart w:val="0"/>'));
  assert.deepEqual(labelsIn(await word([0, 1, 1, 0, 1].map(item).join(""), parts)), [
    "P1",
    "Q1",
    "Q2",
    "P2",
    "Q3",
  ]);
});

test("Word: a level that is skipped has been counted", async () => {
  const parts = numbering(level(0, "P%1"), level(1, "P%1.%2"));
  assert.deepEqual(labelsIn(await word([1, 0].map(item).join(""), parts)), ["P1.1", "P2"]);
});

test("Word: a style gets the level that names it", async () => {
  const styles = `<w:styles ${namespace}><w:style w:type="paragraph" w:styleId="Task"><w:pPr><w:numPr><w:numId w:val="1"/></w:numPr></w:pPr></w:style></w:styles>`;
  const parts = {
    ...numbering(level(0, "P%1"), level(1, "P%1.%2", '<w:pStyle w:val="Task"/>')),
    "styles.xml": styles,
  };
  assert.deepEqual(labelsIn(await word(item(0) + wordParagraph("x", "Task"), parts)), ["P1", "P1.1"]);
});

test("Word: lists are numbered in their own script", async () => {
  const parts = numbering(level(0, "(%1)", "", "hindiNumbers"), level(1, "(%2)", "", "aiueoFullWidth"));
  assert.deepEqual(labelsIn(await word([0, 1, 1].map(item).join(""), parts)), ["(१)", "(ア)", "(イ)"]);
});

test("a list in a table keeps its numbers", async () => {
  const body = table(cells("Week", "Tasks"), [wordParagraph("One"), item(0) + item(0)]);
  assert.match(await word(body, numbering(level(0, "%1)"))), /\| One \| 1\) x 2\) x \|/);
});

test("a table in a table keeps its columns", async () => {
  const inner = table(cells("Rate", "Size"), cells("2%", "36"), cells("5%", "58"));
  assert.equal(await word(table([inner])), "| Rate | Size |\n|---|---|\n| 2% | 36 |\n| 5% | 58 |");
  assert.match(
    await word(table(cells("Study", "Plan"), [wordParagraph("A"), inner])),
    /\| A \| \(Rate: 2%, Size: 36\) \(Rate: 5%, Size: 58\) \|/,
  );
});

test("Excel: East Asian dates, formats for text, and formulas without a result", async () => {
  const styles = `<numFmts><numFmt numFmtId="164" formatCode="@&quot; kg&quot;"/></numFmts>
    <cellXfs><xf/><xf numFmtId="31"/><xf numFmtId="57"/><xf numFmtId="164"/></cellXfs>`;
  const row = `<row><c s="1"><v>46370</v></c><c s="2"><v>46370</v></c><c s="3" t="str"><v>2 to 3</v></c><c><f>1+1</f><v/></c></row>`;
  assert.equal(
    await shown(workbook(row, styles), "xlsx"),
    "2026-12-14; 2026-12-14; 2 to 3 kg; \\[formula: see the file\\]",
  );
});

const page = (html: string) => shown(Buffer.from(html), "html");

test("web pages and books: any way to raise a number makes an exponent", async () => {
  const looks = ["vertical-align:0.5em", "vertical-align:top;font-size:70%", "position:relative;top:-0.5em"];
  for (const look of looks) assert.equal(await page(`<p>10<span style="${look}">6</span></p>`), "10⁶");
  assert.equal(await page('<p>H<span style="vertical-align:-25%">2</span>O</p>'), "H₂O");
  assert.equal(await page('<p>Room <span style="vertical-align:top">6</span></p>'), "Room 6");
});

test("web pages and books: symbol fonts and the brackets of formulas are kept", async () => {
  assert.equal(
    await page(`<p>5 <font face="Symbol">m</font>g, 2 <i style="font-family:'Symbol'">W</i></p>`),
    "5 μg, 2 Ω",
  );
  const sum = "<mfenced><mrow><mi>a</mi><mo>+</mo><mi>b</mi></mrow></mfenced>";
  assert.match(await page(`<p><math><mn>2</mn>${sum}</math></p>`), /2.*\(.*a.*b.*\)/);
});

test("a table of labels and values has no head", async () => {
  const rows = (mark: (label: string) => string) =>
    `<table><tr><td>${mark("Room")}<td>B12<tr><td>${mark("Exam")}<td>May 4</table>`;
  assert.equal(await page(rows((label) => `${label}:`)), "Room: B12\n\nExam: May 4");
  assert.equal(await page(rows((label) => `<b>${label}</b>`)), "**Room**: B12\n\n**Exam**: May 4");
});
