/** For tests: pieces of Office documents, and what is read from a file. */
import assert from "node:assert/strict";
import { blocksOfHtml } from "../passages/html.ts";
import { passagesOfBlocks } from "../passages/passages.ts";
import { wordDocument } from "../sample-documents.ts";
import type { DocumentFormat } from "./formats.ts";
import { readDocumentBytes } from "./read-document.ts";

/** The Markdown of a file. No file here shows the word "secret", on its page or in a passage. */
export async function shown(file: Buffer | Promise<Buffer>, format: DocumentFormat): Promise<string> {
  const { html, deck } = await readDocumentBytes(await file, format);
  assert.doesNotMatch(html, /secret/);
  const passages = [...passagesOfBlocks(blocksOfHtml(html, deck))];
  return passages.map(({ markdown }) => markdown).join("\n\n");
}

export const namespace = `xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"`;
export const run = (text: string, looks = "") =>
  `<w:r><w:rPr>${looks}</w:rPr><w:t xml:space="preserve">${text}</w:t></w:r>`;
export const word = (body: string, parts = {}) => shown(wordDocument(body, {}, parts), "docx");

export const slideRun = (text: string, attributes = "", inner = "") =>
  `<a:r><a:rPr ${attributes}>${inner}</a:rPr><a:t>${text}</a:t></a:r>`;
export const shape = (paragraphs: readonly string[], { x = 0, y = 0, more = "" } = {}) =>
  `<p:sp><p:nvSpPr><p:cNvPr ${more}/></p:nvSpPr><p:spPr><a:xfrm><a:off x="${x}" y="${y}"/><a:ext cx="900000" cy="900000"/></a:xfrm></p:spPr>
    <p:txBody>${paragraphs.map((each) => `<a:p>${each}</a:p>`).join("")}</p:txBody></p:sp>`;

export const text = (value: string, at = "") =>
  `<c ${at && `r="${at}"`} t="inlineStr"><is><t>${value}</t></is></c>`;

export const style = (name: string, properties: string, group = "text", parent = "") =>
  `<style:style style:name="${name}" style:parent-style-name="${parent}"><style:${group}-properties ${properties}/></style:style>`;
export const span = (name: string, inner: string) =>
  `<text:span text:style-name="${name}">${inner}</text:span>`;
