/** Each format's less obvious ways to hide a solution. `shown` fails if it finds the word "secret". */
import assert from "node:assert/strict";
import { test } from "node:test";
import { openDocument, presentation, wordParagraph, workbook } from "../sample-documents.ts";
import { run, shape, shown, slideRun, span, style, word } from "./sample-markup.ts";

test("Word: a hidden formula is left out", async () => {
  const hidden = "<m:r><m:rPr><m:nor/></m:rPr><w:rPr><w:vanish/></w:rPr><m:t>secret</m:t></m:r>";
  const formula = `<m:oMath xmlns:m="m"><m:f><m:num>${hidden}</m:num><m:den>${hidden}</m:den></m:f></m:oMath>`;
  assert.equal(await word(`<w:p>${run("Guess.")}${formula}</w:p>`), "Guess.");
});

test("Word: white text is left out in a table whose shading has no color", async () => {
  const cell = `<w:tc><w:p>${run("Guess.") + run("secret", '<w:color w:val="FFFFFF"/>')}</w:p></w:tc>`;
  const table = `<w:tbl><w:tblPr><w:shd w:val="clear" w:fill="auto"/></w:tblPr><w:tr>${cell}</w:tr></w:tbl>`;
  assert.equal(await word(table), "Guess.");
});

test("Word: an older text box that is switched off is left out", async () => {
  const box = `<v:shape xmlns:v="urn:schemas-microsoft-com:vml" style="width:9pt;visibility:hidden"><v:textbox>
    <w:txbxContent>${wordParagraph("secret")}</w:txbxContent></v:textbox></v:shape>`;
  assert.equal(await word(`<w:p>${run("Guess.")}<w:r><w:pict>${box}</w:pict></w:r></w:p>`), "Guess.");
});

test("Word: moved text is only read in its new place", async () => {
  const body = `<w:p><w:moveFrom>${run("secret")}</w:moveFrom><w:moveTo>${run("Here.")}</w:moveTo></w:p>`;
  assert.equal(await word(body), "Here.");
});

test("Word: of a field, only its result is read", async () => {
  const mark = (type: string) => `<w:r><w:fldChar w:fldCharType="${type}"/></w:r>`;
  const field = (code: string, result: string) =>
    mark("begin") + code + mark("separate") + result + mark("end");
  const code = (text: string) => `<w:r><w:instrText>${text}</w:instrText></w:r>`;
  const key = field(code("REF key"), run("secret"));
  assert.equal(await word(`<w:p>${field(code("IF 0 = 1 ") + key, run("Guess."))}</w:p>`), "Guess.");
});

const fill = (color: string) => `<a:solidFill><a:srgbClr val="${color}"/></a:solidFill>`;
const filled = (markup: string, color: string) =>
  markup.replace("</p:spPr>", `<a:prstGeom prst="rect"/>${fill(color)}$&`);

test("PowerPoint: text that inherits the color of its background is left out", async () => {
  const inWhite = (markup: string) =>
    markup.replace(
      "<p:txBody>",
      `$&<a:lstStyle><a:lvl1pPr><a:defRPr>${fill("FFFFFF")}</a:defRPr></a:lvl1pPr></a:lstStyle>`,
    );
  const placeholder = (markup: string) => markup.replace("</p:nvSpPr>", '<p:nvPr><p:ph idx="7"/></p:nvPr>$&');
  const layout = `<p:sldLayout><p:cSld><p:spTree>${placeholder(inWhite(shape([])))}</p:spTree></p:cSld></p:sldLayout>`;
  const shapes = [
    placeholder(shape([slideRun("secret") + slideRun("Guess.", "", fill("000000"))])),
    inWhite(shape([slideRun("secret")], { y: 1_000_000 })),
    filled(inWhite(shape([slideRun("On blue.")], { y: 2_000_000 })), "000080"),
  ];
  const file = presentation(shapes.join(""), { "slideLayouts/layout.xml": layout });
  assert.equal(await shown(file, "pptx"), "Guess.\n\nOn blue.");
});

test("PowerPoint: text under a rectangle is left out, unless an animation may uncover it", async () => {
  const covered = (text: string) => shape([slideRun(text)]) + filled(shape([slideRun("Guess.")]), "FFC000");
  assert.equal(await shown(presentation(covered("secret")), "pptx"), "Guess.");
  const animation = '<p:timing><p:spTgt spid="2"/></p:timing>';
  assert.equal(await shown(presentation(covered("Later.") + animation), "pptx"), "Later.\n\nGuess.");
});

test("PowerPoint: text in the color of its cell is left out", async () => {
  const runs = slideRun("Guess.") + slideRun("secret", "", fill("FFC000"));
  const cell = `<a:tc><a:txBody><a:p>${runs}</a:p></a:txBody><a:tcPr>${fill("FFC000")}</a:tcPr></a:tc>`;
  const table = `<p:graphicFrame><a:tbl><a:tr>${cell}</a:tr></a:tbl></p:graphicFrame>`;
  assert.equal(await shown(presentation(table), "pptx"), "Guess.");
});

/** A sheet with "Guess." in A1, and `value` in B1 with this font, fill and number format. */
function sheetWith({ font = "", color = "", code = "General", value = "secret", more = "" }) {
  const pattern = color && `<patternFill patternType="solid"><fgColor ${color}/></patternFill>`;
  const styles = `<numFmts><numFmt numFmtId="164" formatCode="${code}"/></numFmts><fonts><font/><font>${font}</font></fonts>
    <fills><fill/><fill>${pattern}</fill></fills><cellXfs><xf/><xf numFmtId="164" fontId="1" fillId="1"/></cellXfs>`;
  const type = value === "secret" ? "str" : "n";
  const row = `<row><c r="A1" t="str"><v>Guess.</v></c><c r="B1" s="1" t="${type}"><v>${value}</v></c></row>`;
  return shown(workbook(row, styles, more), "xlsx");
}

const white = '<color rgb="FFFFFFFF"/>';
for (const [way, cell] of Object.entries({
  "black on black": { font: '<color theme="1"/>', color: 'rgb="FF000000"' },
  "in the theme color of its fill": { font: '<color theme="4" tint="0.4"/>', color: 'theme="4" tint="0.4"' },
  tiny: { font: '<sz val="1"/>' },
  "hidden by the text section of its format": { code: "0;-0;0;" },
  "white by its format": { code: "[White]0", value: "42" },
  "white, with a conditional format elsewhere": {
    font: white,
    more: '<conditionalFormatting sqref="C1:D9 A5"/>',
  },
  "in a column as thin as a line": { more: '<cols><col min="2" max="2" width="0.1"/></cols>' },
}))
  test(`Excel: a cell is left out if it's ${way}`, async () => assert.equal(await sheetWith(cell), "Guess."));

test("Excel: white text stays where a conditional format may color it", async () => {
  const more = '<conditionalFormatting sqref="A5 B1:B9"/>';
  assert.equal(await sheetWith({ font: white, value: "42", more }), "Guess.; 42");
});

test("OpenDocument: the notes and frames of hidden text are left out", async () => {
  const styles = style("Key", 'text:display="none"');
  const inner = `<text:note><text:note-body><text:p>secret</text:p></text:note-body></text:note>
    <draw:frame><draw:image/><svg:title>secret</svg:title></draw:frame>`;
  const body = `<text:p>Guess.${span("Key", inner)}</text:p>`;
  assert.equal(await shown(openDocument("text", body, styles), "odt"), "Guess.");
});

test("OpenDocument: a hidden layer is left out", async () => {
  const layers = '<draw:layer-set><draw:layer draw:name="Key" draw:display="none"/></draw:layer-set>';
  const frame = (layer: string, text: string) =>
    `<draw:frame draw:layer="${layer}"><draw:text-box><text:p>${text}</text:p></draw:text-box></draw:frame>`;
  const page = `<draw:page>${frame("layout", "Guess.") + frame("Key", "secret")}</draw:page>`;
  assert.equal(await shown(openDocument("presentation", page, layers), "odp"), "Guess.");
});

test("OpenDocument: a cell that a protected sheet hides is left out", async () => {
  const styles = style("Key", 'style:cell-protect="hidden-and-protected"', "table-cell");
  const cell = (name: string, text: string) =>
    `<table:table-cell table:style-name="${name}"><text:p>${text}</text:p></table:table-cell>`;
  const table = `<table:table table:protected="true"><table:table-row>${cell("", "Guess.") + cell("Key", "secret")}</table:table-row></table:table>`;
  assert.equal(await shown(openDocument("spreadsheet", table, styles), "ods"), "Guess.");
});

for (const [way, html] of Object.entries({
  "black on black": '<p style="color:black;background:black">secret</p>',
  "in the color that it inherits": '<div style="color:#333"><p style="background:#333">secret</p></div>',
  "without opacity": '<p style="color:rgba(0, 0, 0, 0)">secret</p>',
  "in a box without height": '<div style="max-height:0;overflow:hidden">secret</div>',
  "in a closed dialog": "<dialog>secret</dialog>",
  collapsed: "<details><summary></summary>secret</details>",
}))
  test(`web pages and books: text is left out if it's ${way}`, async () =>
    assert.equal(await shown(Buffer.from(`<p>Guess.</p>${html}`), "html"), "Guess."));

test("notebooks: what Jupyter or Colab collapses is left out", async () => {
  const cell = (source: string, metadata = {}, type = "markdown") => ({ cell_type: type, source, metadata });
  const cells = [
    cell("<details><summary>Rozwiązanie</summary>\n\nsecret\n\n</details>"),
    cell("secret()", { cellView: "form" }, "code"),
    cell("secret()", { hide_input: true }, "code"),
    cell("secret", { solution2: "hidden" }),
    cell("Try it.", { solution2: "hidden", solution2_first: true }),
    cell("## Key", { "jp-MarkdownHeadingCollapsed": true }),
    cell("# secret()", {}, "code"),
    cell("### secret"),
    cell("## Next\nGo on."),
  ];
  assert.match(
    await shown(Buffer.from(JSON.stringify({ cells })), "ipynb"),
    /^Rozwiązanie\s+Try it\.\s+Go on\.$/,
  );
});
