/** Small handwritten Office documents for tests, some of them malicious. */
import { ZipFile } from "yazl";

/** A ZIP archive with these parts. */
export async function archiveOf(parts: Readonly<Record<string, string | Buffer>>): Promise<Buffer> {
  const zip = new ZipFile();
  for (const [name, content] of Object.entries(parts))
    zip.addBuffer(typeof content === "string" ? Buffer.from(content) : content, name);
  zip.end();
  const chunks: Buffer[] = [];
  for await (const chunk of zip.outputStream) chunks.push(chunk as Buffer);
  return Buffer.concat(chunks);
}

const packageTypes = `<?xml version="1.0"?><Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types"><Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/><Default Extension="xml" ContentType="application/xml"/><Override PartName="/word/document.xml" ContentType="application/vnd.openxmlformats-officedocument.wordprocessingml.document.main+xml"/></Types>`;
const relations = (inner: string) =>
  `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">${inner}</Relationships>`;
const officeRelation = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

/** Relations to neighboring parts: `charts/first.xml` has the id `first`. */
function relationsTo(parts: Readonly<Record<string, string>>): string {
  return Object.keys(parts)
    .map(
      (name) =>
        `<Relationship Id="${/(?<!\w)(\w+)\.\w+$/.exec(name)?.[1]}" Type="${officeRelation}/part" Target="${name}"/>`,
    )
    .join("");
}

function partsIn(folder: string, parts: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(Object.entries(parts).map(([name, content]) => [`${folder}/${name}`, content]));
}

/**
 * A Word document with this body, links by the ids of their relations, and other parts by their names in `word/`.
 * Without a body, it is broken.
 */
export function wordDocument(
  body: string | null,
  links: Readonly<Record<string, string>> = {},
  parts: Readonly<Record<string, string>> = {},
): Promise<Buffer> {
  const hyperlinks = Object.entries(links).map(
    ([id, target]) =>
      `<Relationship Id="${id}" Type="${officeRelation}/hyperlink" Target="${target}" TargetMode="External"/>`,
  );
  return archiveOf({
    "[Content_Types].xml": packageTypes,
    "_rels/.rels": relations(
      `<Relationship Id="r1" Type="${officeRelation}/officeDocument" Target="word/document.xml"/>`,
    ),
    "word/_rels/document.xml.rels": relations(hyperlinks.join("") + relationsTo(parts)),
    ...partsIn("word", parts),
    "word/document.xml": `<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" xmlns:r="${officeRelation}">${body === null ? "" : `<w:body>${body}</w:body>`}</w:document>`,
  });
}

/** A paragraph of a Word document. `style` is a name like `Heading1`. */
export function wordParagraph(text: string, style = ""): string {
  const properties = style === "" ? "" : `<w:pPr><w:pStyle w:val="${style}"/></w:pPr>`;
  return `<w:p>${properties}<w:r><w:t xml:space="preserve">${text}</w:t></w:r></w:p>`;
}

/** A presentation of one slide with these shapes, and other parts by their names in `ppt/slides/`. */
export function presentation(shapes: string, parts: Readonly<Record<string, string>> = {}): Promise<Buffer> {
  return archiveOf({
    "ppt/presentation.xml": `<p:presentation xmlns:r="${officeRelation}"><p:sldIdLst><p:sldId id="256" r:id="r1"/></p:sldIdLst><p:sldSz cx="9144000" cy="6858000"/></p:presentation>`,
    "ppt/_rels/presentation.xml.rels": relations(
      `<Relationship Id="r1" Type="${officeRelation}/slide" Target="slides/slide1.xml"/>`,
    ),
    "ppt/slides/slide1.xml": `<p:sld><p:cSld><p:spTree>${shapes}</p:spTree></p:cSld></p:sld>`,
    "ppt/slides/_rels/slide1.xml.rels": relations(relationsTo(parts)),
    ...partsIn("ppt/slides", parts),
  });
}

/** An OpenDocument with this body, and the parts of embedded objects by name. */
export function openDocument(
  kind: "text" | "presentation" | "spreadsheet",
  inner: string,
  styles = "",
  objects: Readonly<Record<string, string>> = {},
): Promise<Buffer> {
  return archiveOf({
    ...objects,
    mimetype: `application/vnd.oasis.opendocument.${kind}`,
    "content.xml": `<office:document-content xmlns:office="o" xmlns:text="t" xmlns:table="b" xmlns:draw="d" xmlns:style="s" xmlns:fo="f" xmlns:xlink="x" xmlns:presentation="p"><office:automatic-styles>${styles}</office:automatic-styles><office:body><office:${kind}>${inner}</office:${kind}></office:body></office:document-content>`,
    "META-INF/manifest.xml": "<manifest/>",
  });
}

/** A workbook of one sheet with these rows, the formats of its cells, and `more` about the sheet, such as its columns. */
export function workbook(rows: string, styles = "", more = ""): Promise<Buffer> {
  return archiveOf({
    "xl/workbook.xml": `<workbook xmlns:r="${officeRelation}"><sheets><sheet name="Shadows" sheetId="1" r:id="r1"/></sheets></workbook>`,
    "xl/_rels/workbook.xml.rels": relations(
      `<Relationship Id="r1" Type="${officeRelation}/worksheet" Target="worksheets/sheet1.xml"/>`,
    ),
    "xl/styles.xml": `<styleSheet>${styles}</styleSheet>`,
    "xl/sharedStrings.xml": "<sst><si><t>Day</t></si><si><r><t>Sha</t></r><r><t>dow</t></r></si></sst>",
    "xl/worksheets/sheet1.xml": `<worksheet><sheetData>${rows}</sheetData>${more}</worksheet>`,
  });
}
