/** Damaged, hostile and unusual files, and what must become of each. */
import { readFileSync } from "node:fs";
import { crc32, deflateSync } from "node:zlib";
import { archiveOf, wordDocument, wordParagraph } from "#engines/documents/sample-documents.ts";
import { bombPdf, lockedPdf, pdfWith, samplePdf } from "#engines/documents/sample-pdfs.ts";

export interface BadFile {
  readonly about: string;
  readonly name: string;
  readonly make: () => string | Buffer | Promise<Buffer>;
  /** The refusal of the upload, or the state and problem that the instructor sees. */
  readonly outcome: RegExp;
  /** Words that a student must find, with their place. Null if they must not be found. */
  readonly finds: Readonly<Record<string, string | null>>;
}

function file(
  about: string,
  name: string,
  make: BadFile["make"],
  outcome: RegExp,
  finds: BadFile["finds"] = {},
): BadFile {
  return { about, name, make, outcome, finds };
}

const mebibyte = 1024 ** 2;
const read = /^read$/;
const damaged = /damaged.*Export it again/;
const cut = /Only the beginning.*Split it/;
const sample = (name: string) =>
  readFileSync(new URL(import.meta.resolve(`#engines/documents/testdata/${name}`)));
const half = (bytes: Buffer) => bytes.subarray(0, bytes.length >> 1);
export const scan = { width: 800, height: 320, filter: "DCTDecode", bytes: sample("tides.jpg") };
const sideways = { ...scan, width: 320, height: 800, bytes: sample("tides-sideways.jpg") };
const blank = { ...scan, filter: "FlateDecode", bytes: deflateSync(Buffer.alloc(800 * 320, 255)) };

export const badFiles: readonly BadFile[] = [
  file("PDF with a password", "a.pdf", lockedPdf, /^refused.*password.*Save it without/),
  file("PDF that breaks off", "a.pdf", () => half(samplePdf(40, 20_000)), damaged),
  file("Empty file", "a.pdf", () => "", /^refused.*empty.*Save it/),
  file("Program named .pdf", "a.pdf", () => "MZ\0\0program", /^refused.*Choose the right file/),
  file("PDF with one scanned page", "a.pdf", () => pdfWith("A gnomon.", scan), read, {
    gnomon: "page=1",
    harbors: "page=2",
  }),
  file(
    "HTML with scripts and a tracker",
    "a.html",
    () => '<html><script>stolen()</script><h1>A</h1><img src="//example.org/a" onerror="stolen()">gnomon',
    read,
    { gnomon: "heading=1", stolen: null },
  ),
  file(
    "CSV from Excel, not UTF-8",
    "a.csv",
    () => Buffer.from("Town;Lake\r\nGenève;Léman", "latin1"),
    /read as windows-1252/,
    {
      Léman: "line=2",
    },
  ),
  file(
    "Office container for passwords and old formats",
    "a.docx",
    () => Buffer.from("d0cf11e0a1b11ae1".padEnd(2048, "0"), "hex"),
    /password.*Save it as/,
  ),
  file("PDF without pages", "a.pdf", () => samplePdf(0), /^refused.*no pages.*Export/),
  file(
    "PDF whose index unpacks to 512 MB",
    "a.pdf",
    () => bombPdf(512 * mebibyte),
    /^refused.*can't be read.*new PDF/,
  ),
  file(
    "PDF whose page unpacks to 900 MB",
    "a.pdf",
    () => pdfWith({ commands: Buffer.alloc(900 * mebibyte, "(a) Tj ") }),
    /memory.*new PDF/,
  ),
  file(
    "PDF with one damaged page",
    "a.pdf",
    () => pdfWith({ commands: Buffer.from(") >> ] Tj (") }, "A gnomon."),
    read,
    { gnomon: "page=2" },
  ),
  file(
    "PDF that claims a picture of 10 gigapixels",
    "a.pdf",
    () => pdfWith("A gnomon.", { ...blank, width: 1e5, height: 1e5 }),
    read,
    { gnomon: "page=1" },
  ),
  // Its page is wider than it is high, so it counts as a slide.
  file("Scan in fax format", "a.pdf", () => sample("tides-fax.pdf"), read, { harbors: "page=1&slide" }),
  file("Scan that is sideways", "a.pdf", () => pdfWith(sideways), read, { harbors: "page=1" }),
  file("Scan of an empty sheet", "a.pdf", () => pdfWith(blank), /No text.*sharper scan/),
  file(
    "Scan with a damaged picture",
    "a.pdf",
    () => pdfWith({ ...scan, bytes: Buffer.from("no picture") }, scan),
    read,
    { harbors: "page=2" },
  ),
  file("Photo that is sideways", "a.jpg", () => sideways.bytes, read, { harbors: "" }),
  file("Photo that breaks off", "a.jpg", () => scan.bytes.subarray(0, 200), damaged),
  file(
    "PNG that unpacks to 400 megapixels",
    "a.png",
    () => blackPng(20_000),
    /can't be read.*smaller version/,
  ),
  file(
    "DOCX that breaks off",
    "a.docx",
    async () => half(await wordDocument(wordParagraph("Hello"))),
    damaged,
  ),
  file(
    "DOCX that unpacks to 420 MB",
    "a.docx",
    () => archiveOf({ "word/document.xml": Buffer.alloc(420 * mebibyte) }),
    /unpacks.*smaller version/,
  ),
  file("ZIP named .pptx", "a.pptx", () => archiveOf({ "a.txt": "Hello" }), damaged),
  file(
    "ODT with an entity that names a system file",
    "a.odt",
    () =>
      archiveOf({
        "content.xml": `<!DOCTYPE d [<!ENTITY e SYSTEM "file:///etc/passwd">]>
    <d><office:body><office:text><text:p>gnomon &e;</text:p></office:text></office:body></d>`,
      }),
    read,
    { gnomon: "", root: null },
  ),
  file("HTML nested 20,000 deep", "a.html", () => `<html>${"<blockquote>".repeat(20_000)}a`, damaged),
  file(
    "Markdown with 1 MB of unclosed marks",
    "a.md",
    () => `${"**[`$_(".repeat(150_000)}\n# A\ngnomon`,
    read,
    { gnomon: "heading=1" },
  ),
  file("Markdown with 100,000 headings", "a.md", () => `gnomon\n${"# A\n".repeat(100_000)}`, cut, {
    gnomon: "",
  }),
  file("Markdown with unclosed code", "a.md", () => "# A\n```\n# B\ngnomon", read, { gnomon: "heading=1" }),
  file("Text of 20 MB, nearly all one word", "a.txt", () => `gnomon ${"a".repeat(20 * mebibyte)}`, cut, {
    gnomon: "line=1",
  }),
  file("Text in UTF-16", "a.txt", () => Buffer.from("\ufeffA gnomon.", "utf16le"), read, {
    gnomon: "line=1",
  }),
  file("Japanese without spaces", "a.txt", () => "地球の大きさは影で測る。".repeat(500), read, {
    影で測る: "line=1",
  }),
  file("Notebook with 100 MB of output", "a.ipynb", longNotebook, read, { gnomon: "heading=1", loss: null }),
  file("Notebook that breaks off", "a.ipynb", () => '{"cells": [{"source": "', damaged),
  file("Binary data named .py", "a.py", () => Buffer.from([7, 0, 200, 0, 9]), /isn't text.*Save it as/),
  file("CSV with an unclosed quote", "a.csv", () => 'a,b\n"gnomon,2\n3', read, { gnomon: "line=1" }),
  file(
    "Subtitles with a broken time",
    "a.srt",
    () => "1\nsoon --> later\nLost.\n\n2\n00:01:35,000 --> 00:01:40,000\nA gnomon.",
    read,
    { gnomon: "time=95" },
  ),
];

function blackPng(side: number): Buffer {
  const number = (value: number) => Buffer.from(value.toString(16).padStart(8, "0"), "hex");
  const chunk = (name: string, ...data: Buffer[]) => {
    const body = Buffer.concat([Buffer.from(name), ...data]);
    return [number(body.length - name.length), body, number(crc32(body))];
  };
  return Buffer.concat([
    Buffer.from("89504e470d0a1a0a", "hex"),
    ...chunk("IHDR", number(side), number(side), Buffer.from([8, 0, 0, 0, 0])),
    ...chunk("IDAT", deflateSync(Buffer.alloc((side + 1) * side), { level: 1 })),
    ...chunk("IEND"),
  ]);
}

function longNotebook(): string {
  const text = Array(2_000_000).fill("step 1234567 loss 0.123456789 accuracy 0.98765432\n");
  const cells = [
    { cell_type: "markdown", source: "# Shadows\nA gnomon." },
    { cell_type: "code", source: "train()", outputs: [{ text }] },
  ];
  return JSON.stringify({ cells });
}
