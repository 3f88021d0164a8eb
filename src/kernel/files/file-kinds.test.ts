/** Files are recognized by their contents. Refusals say why. */
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { Refusal } from "../declare/errors.ts";
import { type FileKindName, fileKinds, requireFile, requireKind } from "./file-kinds.ts";

const all = Object.keys(fileKinds) as FileKindName[];

function outcome(fileName: string, mediaType: string, allowed?: readonly FileKindName[]): string {
  const file = { fileName, mediaType, bytes: 7 };
  try {
    if (allowed === undefined) requireFile(file);
    else requireKind(file, allowed);
    return "taken";
  } catch (error) {
    if (error instanceof Refusal && error.kind === "unsupported_type") return error.message;
    throw error;
  }
}

describe("files that are taken", () => {
  const docx = "application/vnd.openxmlformats-officedocument.wordprocessingml.document";
  for (const [fileName, mediaType] of [
    ["essay.pdf", "application/pdf"],
    ["ESSAY.PDF", "application/pdf"],
    ["without an ending", "application/pdf"],
    ["photo.JPG", "image/jpeg"],
    ["program.py", "text/plain"],
    ["README", "text/markdown"],
    ["table.csv", "text/plain"],
    ["essay.docx", docx],
    ["essay.docx", "application/zip"],
    ["all.zip", "application/zip"],
    ["archive.v2.zip", "application/zip"],
    ["page.html", "text/html"],
    ["notes.txt", "text/html"],
    ["drawing.svg", "image/svg+xml"],
    ["feed.xml", "application/xml"],
    ["program.exe", "application/x-msdownload"],
    ["measurements.dat", "application/octet-stream"],
    ["film.mp4", "video/quicktime"],
    ["essay.docx", "application/x-cfb"],
  ] as const)
    test(`${fileName} of type ${mediaType}`, () => assert.equal(outcome(fileName, mediaType), "taken"));
});

describe("files that are refused", () => {
  for (const [fileName, mediaType, says] of [
    ["essay.pdf", "image/png", /has the name of a PDF, but its contents are a PNG image/],
    ["essay.pdf", "text/plain", /has the name of a PDF, but its contents are a text/],
    ["photo.png", "application/zip", /has the name of a PNG image, but its contents are a ZIP archive/],
    ["essay.docx", "application/pdf", /has the name of an? .*, but its contents are a PDF/],
    ["essay.pdf", "text/html", /has the name of a PDF, but its contents are something else/],
  ] as const)
    test(`${fileName} of type ${mediaType}`, () => assert.match(outcome(fileName, mediaType), says));

  test("a kind that is not taken here, whether Lyceum knows it or not", () => {
    assert.match(outcome("page.html", "text/html", all), /type text\/html here/);
    assert.match(outcome("film.mp4", "video/mp4", ["pdf"]), /Accepted files: a PDF\.$/);
  });
});

test("no media type and no ending belongs to two kinds", () => {
  const kinds = Object.values(fileKinds);
  for (const list of [
    kinds.flatMap((kind) => [...kind.mediaTypes]),
    kinds.flatMap((kind) => [...kind.endings]),
  ])
    assert.equal(new Set<string>(list).size, list.length);
});

test("an empty file is called empty, not of some type that nobody knows", () => {
  const file = { fileName: "essay.txt", mediaType: "application/octet-stream", bytes: 0 };
  assert.throws(() => requireKind(file, all), { code: "unsupported_type", message: /essay\.txt is empty/ });
});
