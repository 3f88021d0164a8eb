/** A name in any of the usual places is gone from the copy, and the content is still there. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { PDFDocument, PDFName, PDFString } from "@cantoo/pdf-lib";
import { imageSize } from "image-size";
import { readingTypeOf } from "../documents/formats.ts";
import { openParts } from "../documents/parts.ts";
import { archiveOf } from "../sample-documents.ts";
import { cleanImage } from "./image.ts";
import { cleanOffice } from "./office.ts";
import { cleanPdf } from "./pdf.ts";
import { cleanNotebook, cleanText } from "./text.ts";
import { canRemoveMetadata } from "./without-metadata.ts";

const name = "Aisha Bello";
const plain = readFileSync(new URL("../testdata/tides.jpg", import.meta.url));
const segment = (marker: number, text: string) =>
  Buffer.concat([Buffer.of(0xff, marker, 0, text.length + 2), Buffer.from(text, "latin1")]);
const turned = Buffer.from(
  "4578696600004d4d002a00000008000101120003000000010006000000000000",
  "hex",
).toString("latin1");
const photo = Buffer.concat([
  plain.subarray(0, 2),
  segment(0xe1, turned + name),
  segment(0xed, name),
  segment(0xfe, name),
  plain.subarray(2),
  Buffer.from(name),
]);

test("a photo keeps its pixels and its orientation", () => {
  const copy = cleanImage(photo);
  assert(!copy.includes(name));
  assert.deepEqual(imageSize(copy), { ...imageSize(plain), orientation: 6 });
  assert.deepEqual(copy.subarray(-2_000), plain.subarray(-2_000));
});

test("a PNG loses its texts", () => {
  const chunk = (type: string, data = "") => `\0\0\0${String.fromCharCode(data.length)}${type}${data}CRC!`;
  const png = (more: string) =>
    Buffer.from(
      `\x89PNG\r\n\x1a\n${chunk("IHDR")}${more}${chunk("IDAT", "pixels")}${chunk("IEND")}`,
      "latin1",
    );
  assert.deepEqual(cleanImage(png(chunk("tEXt", name) + chunk("eXIf", name))), png(""));
  assert.throws(() => cleanImage(png("").subarray(0, 30)));
});

test("a PDF loses its properties, leftovers, and the authors of comments and photos", async () => {
  const pdf = await PDFDocument.create();
  const { context } = pdf;
  const page = pdf.addPage();
  pdf.setAuthor(name);
  pdf.catalog.set(PDFName.of("Metadata"), context.register(context.stream(name)));
  context.register(PDFString.of(name));
  page.drawImage(await pdf.embedJpg(new Uint8Array(photo)));
  const comment = {
    Subtype: "Text",
    Rect: [0, 0, 9, 9],
    T: PDFString.of(name),
    Contents: PDFString.of("See below"),
  };
  page.node.addAnnot(context.register(context.obj(comment)));
  const copy = Buffer.from(await cleanPdf(Buffer.from(await pdf.save())));
  assert.deepEqual(
    [name, "/Author", "See below", plain.subarray(-2_000)].map((each) => copy.includes(each)),
    [false, false, true, true],
  );
  assert.equal((await PDFDocument.load(copy)).getPageCount(), 1);
});

test("an Office document loses its properties, local paths, and the authors of changes and photos", async () => {
  const core = {
    "[Content_Types].xml": "<Types/>",
    "docProps/core.xml": `<core><lastModifiedBy>${name}</lastModifiedBy></core>`,
  };
  const original = await archiveOf({
    ...core,
    "word/document.xml": `<w:p xmlns:w="w"><w:ins w:author="${name}"><w:t>Tides &amp; moons</w:t></w:ins></w:p>`,
    "word/_rels/settings.xml.rels": `<all><one Target="file:///C:/Users/${name}/Normal.dotm"/></all>`,
    "word/media/image1.jpeg": photo,
    "word/media/image2.svg": `<svg docname="${name}"/>`,
    "word/embeddings/oleObject1.bin": name,
    "word/embeddings/chart.xlsx": await archiveOf(core),
  });
  const parts = await openParts(await cleanOffice(original));
  const chart = await openParts((await parts.bytes("word/embeddings/chart.xlsx")) ?? assert.fail());
  for (const archive of [parts, chart])
    for (const part of archive.names()) assert(!(await archive.text(part))?.includes(name), part);
  assert.match((await parts.text("word/document.xml")) ?? "", /<w:t>Tides &amp; moons</);
});

test("only text that is plain by its name and its content is passed on, without front matter", async () => {
  const names = "a.txt a.py a.Rmd a.csv a.svg a.html a.xml a.json a.yaml a.eml a.tex".split(" ");
  assert.deepEqual(
    names.filter((each) => canRemoveMetadata(readingTypeOf("text/plain", each), each)),
    names.slice(0, 4),
  );
  for (const renamed of ["<svg>", '{"cells": []}', "{\\rtf1", "%!PS", "![](data:image/jpeg;base64,AA)"])
    assert.throws(() => cleanText(Buffer.from(renamed)), renamed);
  assert.equal(String(cleanText(Buffer.from(`---\r\nauthor: ${name}\r\n---\r\nTides`))), "Tides");
  await assert.rejects(cleanOffice(await archiveOf({ [`${name}/notes.txt`]: "Tides" })));
});

test("a notebook keeps its cells and results, and loses metadata, home folders and the properties of photos", () => {
  const data = { "text/plain": ["4", "2"], "text/html": name, "image/jpeg": photo.toString("base64") };
  const outputs = [
    { output_type: "display_data", data, metadata: { name } },
    { output_type: "stream", name: "stderr", text: `C:\\Users\\${name}\\lab.py` },
  ];
  const cells = [
    { cell_type: "code", id: name, source: ["6 * 7"], metadata: { executionInfo: { name } }, outputs },
  ];
  const copy = String(cleanNotebook(Buffer.from(JSON.stringify({ metadata: { authors: [name] }, cells }))));
  assert.deepEqual(
    [name, "6 * 7", '"42"', cleanImage(photo).toString("base64")].map((each) => copy.includes(each)),
    [false, true, true, true],
  );
});
