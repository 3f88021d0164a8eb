/**
 * Formulas, text boxes, charts and diagrams in Office documents: each appears once, or has a note, in the right place.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import { readDocumentBytes } from "./documents/read-document.ts";
import { blocksOfHtml } from "./passages/html.ts";
import { openDocument, presentation, wordDocument, wordParagraph } from "./sample-documents.ts";

const word = "http://schemas.openxmlformats.org/wordprocessingml/2006/main";
const drawing = "http://schemas.openxmlformats.org/drawingml/2006";
const spaces = `xmlns:mc="http://schemas.openxmlformats.org/markup-compatibility/2006" xmlns:wp="${drawing}/wordprocessingDrawing" xmlns:a="${drawing}/main" xmlns:wps="http://schemas.microsoft.com/office/word/2010/wordprocessingShape" xmlns:v="urn:schemas-microsoft-com:vml" xmlns:o="urn:schemas-microsoft-com:office:office" xmlns:m="http://schemas.openxmlformats.org/officeDocument/2006/math" xmlns:w="${word}"`;

const run = (text: string) => `<m:r><m:t>${text}</m:t></m:r>`;
const formula = (inner: string) => `<m:oMath ${spaces}>${inner}</m:oMath>`;
const graphic = (inner: string) =>
  `<w:drawing ${spaces}><wp:inline><a:graphic><a:graphicData>${inner}</a:graphicData></a:graphic></wp:inline></w:drawing>`;
const textBox = (text: string) =>
  graphic(`<wps:wsp><wps:txbx><w:txbxContent>${wordParagraph(text)}</w:txbxContent></wps:txbx></wps:wsp>`);
const inRun = (inner: string) => `<w:p><w:r><w:t>Before</w:t></w:r><w:r>${inner}</w:r></w:p>`;

async function wordHtml(body: string, parts: Record<string, string> = {}): Promise<string> {
  return (await readDocumentBytes(await wordDocument(body, {}, parts), "docx")).html;
}

/** The formula as MathML, and as its text alternative. */
async function mathOf(inner: string): Promise<readonly [mathml: string, text: string]> {
  const html = await wordHtml(`<w:p>${formula(inner)}</w:p>`);
  const mathml = /<math[^>]*>(.*)<\/math>/.exec(html)?.[1] ?? html;
  return [
    mathml.replaceAll(/<\/?mrow>/g, ""),
    /alttext="([^"]*)"/.exec(html)?.[1] ?? html.replace(/<[^>]*>/g, ""),
  ];
}

test("a formula in Word appears in its sentence and is found by its text", async () => {
  const squared = `<m:sSup><m:e>${run("x")}</m:e><m:sup>${run("2")}</m:sup></m:sSup>`;
  const html = await wordHtml(
    `<w:p><w:r><w:t xml:space="preserve">Solve </w:t></w:r>${formula(squared + run("=4"))}<w:r><w:t xml:space="preserve"> for x.</w:t></w:r></w:p>`,
  );
  assert.equal(
    html,
    `<p>Solve <math alttext="x^2=4"><msup><mrow><mi>x</mi></mrow><mrow><mn>2</mn></mrow></msup><mo>=</mo><mn>4</mn></math> for x.</p>`,
  );
  assert.deepEqual([...blocksOfHtml(html)], [{ kind: "text", place: "", markdown: "Solve $x^2=4$ for x." }]);
});

test("the usual constructs of formulas become MathML", async () => {
  const part = (name: string, inner: string) => `<m:${name}>${inner}</m:${name}>`;
  const e = (text: string) => part("e", run(text));
  const value = (name: string, val: string) => `<m:${name} m:val="${val}"/>`;
  const cases: Readonly<Record<string, readonly [omml: string, mathml: string, text: string]>> = {
    fraction: [
      part("f", part("num", run("a+1")) + part("den", run("b"))),
      "<mfrac><mi>a</mi><mo>+</mo><mn>1</mn><mi>b</mi></mfrac>",
      "(a+1)/b",
    ],
    binomial: [
      part("f", part("fPr", value("type", "noBar")) + part("num", run("n")) + part("den", run("k"))),
      `<mfrac linethickness="0"><mi>n</mi><mi>k</mi></mfrac>`,
      "n¦k",
    ],
    "square root": [
      part("rad", part("radPr", value("degHide", "1")) + part("deg", "") + e("2.5")),
      "<msqrt><mn>2.5</mn></msqrt>",
      "√2.5",
    ],
    "cube root": [part("rad", part("deg", run("3")) + e("x")), "<mroot><mi>x</mi><mn>3</mn></mroot>", "3√x"],
    subscripts: [
      part("sSubSup", e("x") + part("sub", run("i")) + part("sup", run("2"))),
      "<msubsup><mi>x</mi><mi>i</mi><mn>2</mn></msubsup>",
      "x_i^2",
    ],
    sum: [
      part(
        "nary",
        part("naryPr", value("chr", "∑") + value("limLoc", "undOvr")) +
          part("sub", run("i=1")) +
          part("sup", run("n")) +
          e("i"),
      ),
      `<munderover><mo movablelimits="false">∑</mo><mi>i</mi><mo>=</mo><mn>1</mn><mi>n</mi></munderover><mi>i</mi>`,
      "∑_(i=1)^n i",
    ],
    integral: [
      part("nary", part("naryPr", value("supHide", "1")) + part("sub", run("a")) + part("sup", "") + e("f")),
      "<msub><mo>∫</mo><mi>a</mi></msub><mi>f</mi>",
      "∫_a f",
    ],
    matrix: [
      part(
        "d",
        part("dPr", value("begChr", "[") + value("endChr", "]")) +
          part("e", part("m", part("mr", e("1") + e("0")) + part("mr", e("0") + e("1")))),
      ),
      `<mo stretchy="true">[</mo><mtable><mtr><mtd><mn>1</mn></mtd><mtd><mn>0</mn></mtd></mtr><mtr><mtd><mn>0</mn></mtd><mtd><mn>1</mn></mtd></mtr></mtable><mo stretchy="true">]</mo>`,
      "[1, 0; 0, 1]",
    ],
    accent: [
      part("acc", part("accPr", value("chr", "\u20d7")) + e("v")),
      `<mover accent="true"><mi>v</mi><mo>→</mo></mover>`,
      "v",
    ],
    function: [
      part("func", part("fName", `<m:r><m:rPr><m:sty m:val="p"/></m:rPr><m:t>sin</m:t></m:r>`) + e("α")),
      "<mi>sin</mi><mo>\u2061</mo><mi>α</mi>",
      "sin α",
    ],
    limit: [
      part("limLow", e("x") + part("lim", run("x→0"))),
      "<munder><mi>x</mi><mi>x</mi><mo>→</mo><mn>0</mn></munder>",
      "x_(x→0)",
    ],
    "number set": [`<m:r><m:rPr><m:scr m:val="double-struck"/></m:rPr><m:t>R</m:t></m:r>`, "<mi>ℝ</mi>", "R"],
    words: [
      `<m:r><m:rPr><m:nor/></m:rPr><m:t xml:space="preserve">if </m:t></m:r>${run("x&lt;0")}`,
      "<mtext>if&nbsp;</mtext><mi>x</mi><mo>&lt;</mo><mn>0</mn>",
      "if x&lt;0",
    ],
  };
  for (const [name, [omml, mathml, text]] of Object.entries(cases)) {
    const found = await mathOf(omml);
    assert.deepEqual([found[0].replaceAll("\u00a0", "&nbsp;"), found[1]], [mathml, text], name);
  }
});

test("a formula that is not understood is named, not shown in part", async () => {
  const struck = `<m:borderBox><m:borderBoxPr><m:strikeH m:val="1"/></m:borderBoxPr><m:e>${run("x")}</m:e></m:borderBox>`;
  assert.equal(await wordHtml(`<w:p>${formula(run("1+") + struck)}</w:p>`), "<p>[formula: see the file]</p>");
  const old = `<w:object ${spaces}><v:shape/><o:OLEObject ProgID="Equation.3"/></w:object>`;
  assert.equal(await wordHtml(inRun(old)), "<p>Before[formula: see the file]</p>");
  const sheet = `<w:object ${spaces}><v:shape/><o:OLEObject ProgID="Excel.Sheet.12"/></w:object>`;
  assert.equal(await wordHtml(inRun(sheet)), "<p>Before[embedded file: see the file]</p>");
});

test("the text of a text box appears once, after its paragraph", async () => {
  const expected = "<p>Before</p><p>In the box</p><p>After</p>";
  const old = `<w:pict><v:oval><v:textbox><w:txbxContent>${wordParagraph("In the box")}</w:txbxContent></v:textbox></v:oval></w:pict>`;
  const either = (fallback: string) =>
    `<mc:AlternateContent ${spaces}><mc:Choice Requires="wps">${textBox("In the box")}</mc:Choice>${fallback}</mc:AlternateContent>`;
  const ways = {
    plain: textBox("In the box"),
    "without a fallback": either(""),
    "with a fallback": either(`<mc:Fallback>${old}</mc:Fallback>`),
    "of old Word": old.replace("<w:pict>", `<w:pict ${spaces}>`),
  };
  for (const [name, box] of Object.entries(ways))
    assert.equal(await wordHtml(inRun(box) + wordParagraph("After")), expected, name);
});

const chart = `<c:chartSpace><c:chart><c:title><a:p><a:r><a:t>Shadow </a:t></a:r><a:r><a:t>lengths</a:t></a:r></a:p></c:title><c:ser><c:tx><c:strRef><c:strCache><c:pt><c:v>Noon &lt;1&gt;</c:v></c:pt></c:strCache></c:strRef></c:tx></c:ser></c:chart></c:chartSpace>`;
const diagram = `<dgm:dataModel><dgm:pt><dgm:t><a:p><a:r><a:t>Look</a:t></a:r></a:p></dgm:t></dgm:pt><dgm:pt><dgm:t><a:p/></dgm:t></dgm:pt><dgm:pt><dgm:t><a:p><a:r><a:t>Measure</a:t></a:r></a:p></dgm:t></dgm:pt></dgm:dataModel>`;
const parts = { "charts/first.xml": chart, "diagrams/steps.xml": diagram };
const relation = `xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships"`;
const chartFrame = `<c:chart xmlns:c="${drawing}/chart" ${relation} r:id="first"/>`;
const diagramFrame = `<dgm:relIds xmlns:dgm="${drawing}/diagram" ${relation} r:dm="steps"/>`;
const chartNote = "[chart: see the file] Shadow lengths · Noon &lt;1&gt;";
const diagramNote = "[diagram: see the file] Look · Measure";

test("charts and diagrams in Word are named, with their text", async () => {
  assert.equal(
    await wordHtml(inRun(graphic(chartFrame)) + inRun(graphic(diagramFrame)), parts),
    `<p>Before${chartNote}</p><p>Before${diagramNote}</p>`,
  );
  assert.equal(await wordHtml(inRun(graphic(chartFrame))), "<p>Before[chart: see the file]</p>");
});

test("slides show formulas, grouped text, tables, charts and diagrams in their order", async () => {
  const shape = (inner: string) => `<p:sp><p:txBody><a:p>${inner}</a:p></p:txBody></p:sp>`;
  const text = (words: string) => `<a:r><a:t>${words}</a:t></a:r>`;
  const frame = (inner: string) =>
    `<p:graphicFrame><a:graphic><a:graphicData>${inner}</a:graphicData></a:graphic></p:graphicFrame>`;
  const solve = shape(`${text("Solve ")}<a14:m>${formula(run("x=4"))}</a14:m>${text(" now")}`);
  const shapes = [
    `<mc:AlternateContent><mc:Choice Requires="a14">${solve}</mc:Choice><mc:Fallback>${shape(text("Picture"))}</mc:Fallback></mc:AlternateContent>`,
    `<p:grpSp><p:grpSp>${shape(text("Inside"))}</p:grpSp></p:grpSp>`,
    frame(`<a:tbl><a:tr><a:tc><a:txBody><a:p>${text("Cell")}</a:p></a:txBody></a:tc></a:tr></a:tbl>`),
    frame(chartFrame),
    frame(diagramFrame),
    frame(`<p:oleObj progId="Equation.3"><p:embed/></p:oleObj>`),
  ];
  const { html } = await readDocumentBytes(await presentation(shapes.join(""), parts), "pptx");
  assert.equal(
    html,
    `<h2>1.</h2><p>Solve <math alttext="x=4"><mi>x</mi><mo>=</mo><mn>4</mn></math> now</p><p>Inside</p><table><tr><td>Cell</td></tr></table><p>${chartNote}</p><p>${diagramNote}</p><p>[formula: see the file]</p>`,
  );
});

test("OpenDocument texts show their formulas, and name charts and embedded files", async () => {
  const math = `<math xmlns="http://www.w3.org/1998/Math/MathML" display="block"><semantics><mrow><msup><mi>x</mi><mn>2</mn></msup><mo stretchy="false">=</mo><mn>4</mn></mrow><annotation encoding="StarMath 5.0">x^2 = 4</annotation></semantics></math>`;
  const chartOf = `<office:document-content><office:body><office:chart><chart:chart><chart:title><text:p>Shadows</text:p></chart:title><chart:plot-area/></chart:chart></office:chart></office:body></office:document-content>`;
  const frame = (name: string) =>
    `<text:p>See <draw:frame><draw:object xlink:href="./${name}"/><draw:image xlink:href="./ObjectReplacements/${name}"/></draw:frame></text:p>`;
  const objects = { "Object 1/content.xml": math, "Object 2/content.xml": chartOf };
  const body = ["Object 1", "Object 2", "Object 3"].map(frame).join("");
  const { html } = await readDocumentBytes(await openDocument("text", body, "", objects), "odt");
  assert.equal(
    html,
    `<p>See <math display="block" alttext="x^2 = 4"><mrow><mrow><msup><mi>x</mi><mn>2</mn></msup><mo stretchy="false">=</mo><mn>4</mn></mrow></mrow></math></p><p>See [chart: see the file] Shadows</p><p>See [embedded file: see the file]</p>`,
  );
});

test("a formula carries nothing that runs, loads or links", async () => {
  const math = `<math xmlns="http://www.w3.org/1998/Math/MathML" href="https://evil.example/" onclick="alert(1)" style="position:fixed"><mrow><mi href="javascript:alert(1)" onmouseover="alert(1)" id="main">x</mi><mtext>&lt;img src=x onerror=alert(1)&gt;</mtext></mrow></math>`;
  const strange = `<math xmlns="http://www.w3.org/1998/Math/MathML"><mtext><style><img src="x" onerror="alert(1)"/></style></mtext></math>`;
  const object = (at: number) =>
    `<text:p><draw:frame><draw:object xlink:href="${at}"/></draw:frame></text:p>`;
  const file = await openDocument("text", object(1) + object(2), "", {
    "1/content.xml": math,
    "2/content.xml": strange,
  });
  const { html } = await readDocumentBytes(file, "odt");
  const shown = "&lt;img src=x onerror=alert(1)&gt;";
  assert.equal(
    html,
    `<p><math alttext="x${shown}"><mrow><mi>x</mi><mtext>${shown}</mtext></mrow></math></p><p>[formula: see the file]</p>`,
  );
});
