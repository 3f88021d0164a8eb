/** What is read from Office documents is what they show. Most cases are faults that people reported about other products. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { openDocument, presentation, wordParagraph, workbook } from "../sample-documents.ts";
import { namespace, run, shape, shown, slideRun, span, style, text, word } from "./sample-markup.ts";

test("Word: hidden text and deletions are left out, also if a style hides them", async () => {
  const styles = `<w:styles ${namespace}><w:style w:type="paragraph" w:styleId="Key"><w:rPr><w:vanish/></w:rPr></w:style>
    <w:style w:type="paragraph" w:styleId="Answer"><w:basedOn w:val="Key"/></w:style></w:styles>`;
  const body = `<w:p>${run("How deep? ") + run("secret", "<w:vanish/>") + run("secret", '<w:color w:val="FFFFFF"/>')}
    <w:del><w:r><w:delText>secret</w:delText></w:r></w:del>${run("Guess.", '<w:color w:val="FFC000"/>')}</w:p>`;
  assert.equal(
    await word(body + wordParagraph("secret", "Answer"), { "styles.xml": styles }),
    "How deep? Guess.",
  );
});

test("Word: struck text, exponents, symbols and fields keep their meaning", async () => {
  const styles = `<w:styles ${namespace}><w:style w:type="character" w:styleId="Up"><w:rPr><w:vertAlign w:val="superscript"/></w:rPr></w:style></w:styles>`;
  const runs = [
    run("On ") + run("Monday", "<w:strike/>") + run(" Friday: 10") + run("-", '<w:rStyle w:val="Up"/>'),
    run("6", '<w:position w:val="8"/>') +
      run(" ") +
      run("m", '<w:rFonts w:ascii="Symbol"/>') +
      run("g of CO"),
    `${run("2", '<w:vertAlign w:val="subscript"/>') + run(" in figure ")}<w:fldSimple w:instr="SEQ">${run("3")}</w:fldSimple>`,
    run(". ") + run("Bring boots. Bring food.", "<w:dstrike/>"),
  ];
  assert.equal(
    await word(`<w:p>${runs.join("")}</w:p>`, { "styles.xml": styles }),
    "On ~~Monday~~ Friday: 10⁻⁶ μg of CO₂ in figure 3. ~~Bring boots.~~ ~~Bring food.~~",
  );
});

test("Word: a merged cell counts for each of its rows", async () => {
  const cell = (text: string, merge = "") => `<w:tc><w:tcPr>${merge}</w:tcPr>${wordParagraph(text)}</w:tc>`;
  const rows = [
    cell("Week") + cell("Topic") + cell("Room"),
    cell("3", '<w:vMerge w:val="restart"/>') + cell("Peat") + cell("B12"),
    cell("", "<w:vMerge/>") + cell("Dunes") + cell("C40"),
    `<w:trPr><w:gridBefore w:val="1"/></w:trPr>${cell("Loess") + cell("D1")}`,
  ];
  assert.equal(
    await word(`<w:tbl>${rows.map((row) => `<w:tr>${row}</w:tr>`).join("")}</w:tbl>`),
    "| Week | Topic | Room |\n|---|---|---|\n| 3 | Peat | B12 |\n| 3 | Dunes | C40 |\n|  | Loess | D1 |",
  );
});

test("Word: lists count on after a paragraph, in their own format, until they are restarted", async () => {
  const level = (at: number, format: string, text: string) =>
    `<w:lvl w:ilvl="${at}"><w:start w:val="1"/><w:numFmt w:val="${format}"/><w:lvlText w:val="${text}"/></w:lvl>`;
  const numbering = `<w:numbering ${namespace}><w:abstractNum w:abstractNumId="0">
    ${level(0, "decimal", "%1.") + level(1, "lowerLetter", "%2)") + level(2, "upperRoman", "%1.%3")}</w:abstractNum>
    <w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num>
    <w:num w:numId="2"><w:abstractNumId w:val="0"/><w:lvlOverride w:ilvl="0"><w:startOverride w:val="7"/></w:lvlOverride></w:num></w:numbering>`;
  const item = (text: string, at: number, list = 1) =>
    `<w:p><w:pPr><w:numPr><w:ilvl w:val="${at}"/><w:numId w:val="${list}"/></w:numPr></w:pPr>${run(text)}</w:p>`;
  const body = [
    item("Weigh", 0),
    wordParagraph("Note"),
    item("Heat", 0),
    item("Wear", 1),
    item("Look", 2),
    item("Cool", 0, 2),
  ];
  assert.deepEqual((await word(body.join(""), { "numbering.xml": numbering })).split("\n\n"), [
    "1. Weigh",
    "Note",
    "2. Heat",
    "- a) Wear",
    "- 2.I Look",
    "7. Cool",
  ]);
});

test("PowerPoint: exponents, struck text, symbols and numbers keep their meaning", async () => {
  const numbered = `<a:pPr><a:buAutoNum type="alphaLcParenR" startAt="2"/></a:pPr>`;
  const paragraphs = [
    numbered + slideRun("5 x 10") + slideRun("6", 'baseline="30000"') + slideRun(" cells"),
    numbered +
      slideRun("W", "", '<a:latin typeface="Symbol"/>') +
      slideRun(" on ") +
      slideRun("Monday", 'strike="sngStrike"'),
  ];
  assert.equal(
    await shown(presentation(shape(paragraphs)), "pptx"),
    "- b) 5 x 10⁶ cells\n\n- c) Ω on ~~Monday~~",
  );
});

test("PowerPoint: shapes are read by their position, without those that can't be seen", async () => {
  const white = '<a:solidFill><a:srgbClr val="FFFFFF"/></a:solidFill>';
  const shapes = [
    shape([slideRun("Right")], { x: 5_000_000 }),
    shape([slideRun("Below") + slideRun("secret", "", white)], { y: 1_000_000 }),
    shape([slideRun("Left")]),
    shape([slideRun("secret")], { more: 'hidden="1"' }),
    shape([slideRun("secret")], { x: 9_900_000 }),
  ];
  assert.equal(await shown(presentation(shapes.join("")), "pptx"), "Left\n\nBelow\n\nRight");
});

test("PowerPoint: a head over two columns names both", async () => {
  const cell = (text: string, merge = "") =>
    `<a:tc ${merge}><a:txBody><a:p>${slideRun(text)}</a:p></a:txBody></a:tc>`;
  const rows = [
    cell("Bog", 'rowSpan="2"') + cell("Depth", 'gridSpan="2"') + cell("secret", 'hMerge="1"'),
    cell("", 'vMerge="1"') + cell("1990") + cell("2020"),
    cell("Moor") + cell("4") + cell("3"),
  ];
  const table = `<p:graphicFrame><a:tbl>${rows.map((row) => `<a:tr>${row}</a:tr>`).join("")}</a:tbl></p:graphicFrame>`;
  assert.equal(
    await shown(presentation(table), "pptx"),
    "| Bog | Depth 1990 | Depth 2020 |\n|---|---|---|\n| Moor | 4 | 3 |",
  );
});

test("Excel: cells show their values in their formats", async () => {
  const cases = [
    [46370, "d mmm yyyy", "14 Dec 2026"],
    [0.475, "0.0%", "47.5%"],
    [2.5, "0.0&quot; days&quot;", "2.5 days"],
    [-1234.5, "#,##0.00 €;(#,##0.00 €)", "(1,234.50 €)"],
    [42, "00000", "00042"],
    [1.5, "[h]:mm", "36:00"],
    [0.75, "# ?/?", "3/4"],
    [6.02e23, "0.00E+00", "6.02E+23"],
  ] as const;
  const styles = `<numFmts>${cases.map(([, code], at) => `<numFmt numFmtId="${164 + at}" formatCode="${code}"/>`).join("")}</numFmts>
    <cellXfs>${cases.map((_, at) => `<xf numFmtId="${164 + at}"/>`).join("")}</cellXfs>`;
  const row = `<row>${cases.map(([value], at) => `<c s="${at}"><v>${value}</v></c>`).join("")}</row>`;
  assert.equal(await shown(workbook(row, styles), "xlsx"), cases.map(([, , right]) => right).join("; "));
});

test("Excel: hidden rows and columns are left out, and merged cells and exponents stay", async () => {
  const area = `<c t="inlineStr"><is><r><t>10</t></r><r><rPr><vertAlign val="superscript"/></rPr><t>4</t></r></is></c>`;
  const rows = `<row>${text("Bogs", "A1")}</row><row>${text("Week") + text("secret") + text("Area")}</row>
    <row>${text("3", "A3") + text("secret") + area}</row><row>${text("7", "C4")}</row><row hidden="1">${text("secret")}</row>`;
  const more = `<cols><col min="2" max="2" hidden="1"/></cols><mergeCells><mergeCell ref="A1:C1"/><mergeCell ref="A3:A4"/></mergeCells>`;
  assert.equal(
    await shown(workbook(rows, "", more), "xlsx"),
    "Bogs\n\n| Week | Area |\n|---|---|\n| 3 | 10⁴ |\n| 3 | 7 |",
  );
});

const comment = "<office:annotation><text:p>secret</text:p></office:annotation>";

test("OpenDocument text: formatting, hidden text and the numbers of lists", async () => {
  const styles = [
    style("Up", 'style:text-position="super 58%"'),
    style("Struck", 'style:text-line-through-style="solid"'),
    style("Key", 'text:display="none"'),
    style("Answer", "", "text", "Key"),
    style("White", 'fo:color="#ffffff"'),
    `<text:list-style style:name="L"><text:list-level-style-number text:level="1" style:num-format="i" style:num-prefix="(" style:num-suffix=")"/></text:list-style>`,
  ];
  const list = (item: string, more = "") =>
    `<text:list text:style-name="L" ${more}><text:list-item><text:p>${item}</text:p></text:list-item></text:list>`;
  const body = `<text:p>10${span("Up", "6")} cells.${comment}${span("White", "secret")}</text:p>${list("Weigh")}
    <text:p text:style-name="Answer">secret</text:p><text:p text:style-name="Struck">Monday</text:p>
    <text:section text:display="none"><text:p>secret</text:p></text:section>${list("Heat", 'text:continue-numbering="true"')}`;
  assert.equal(
    await shown(openDocument("text", body, styles.join("")), "odt"),
    "10⁶ cells.\n\n- (i) Weigh\n\n~~Monday~~\n\n- (ii) Heat",
  );
});

test("OpenDocument slides and sheets: what is hidden is left out", async () => {
  const styles =
    style("Off", 'presentation:visibility="hidden"', "drawing-page") +
    style("Gone", 'table:display="false"', "table");
  const frame = (inner: string, y: number) =>
    `<draw:frame svg:x="1cm" svg:y="${y}cm" svg:width="5cm" svg:height="1cm"><draw:text-box><text:p>${inner}</text:p></draw:text-box></draw:frame>`;
  const pages = `<draw:page draw:style-name="Off">${frame("secret", 1)}</draw:page><draw:page>${frame("Second", 5) + frame("First", 1) + frame("secret", -9)}</draw:page>`;
  assert.equal(await shown(openDocument("presentation", pages, styles), "odp"), "First\n\nSecond");
  const row = (cells: readonly string[], more = "") =>
    `<table:table-row ${more}>${cells.map((cell) => `<table:table-cell>${comment}<text:p>${cell}</text:p></table:table-cell>`).join("")}</table:table-row>`;
  const tables = `<table:table table:style-name="Gone">${row(["secret"])}</table:table><table:table><table:table-column/>
    <table:table-column table:visibility="collapse"/>${row(["Peat", "secret", "4 m"]) + row(["secret"], 'table:visibility="filter"')}</table:table>`;
  assert.equal(await shown(openDocument("spreadsheet", tables, styles), "ods"), "Peat; 4 m");
});

test("code keeps its indentation in every format", async () => {
  const lines = ["if wet:", "    wait()"];
  const code = "```\nif wet:\n    wait()\n```";
  const inWord = lines.map((line) => `<w:p>${run(line, '<w:rFonts w:ascii="Consolas"/>')}</w:p>`);
  assert.equal(await word(inWord.join("")), code);
  const onSlide = lines.map((line) => slideRun(line, "", '<a:latin typeface="Courier New"/>'));
  assert.equal(await shown(presentation(shape(onSlide)), "pptx"), code);
  const open = lines.map(
    (line) => `<text:p text:style-name="C">${line.replace("    ", '<text:s text:c="4"/>')}</text:p>`,
  );
  assert.equal(
    await shown(openDocument("text", open.join(""), style("C", 'style:font-name="Liberation Mono"')), "odt"),
    code,
  );
});
