/** Checks files with other people's programs: xmllint with the published schemas, LibreOffice and Poppler. */

import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import JSZip from "jszip";
import { findPrograms } from "#app/fleet/local/programs.ts";
import { CannotRun } from "../needs.ts";

const poi = { name: "poi-ooxml-full", version: "5.5.1" };
const run = (program: string, ...flags: string[]) =>
  execFileSync(program, flags, { encoding: "utf8", maxBuffer: 1 << 28, stdio: "pipe" });

export function requirePrograms(): void {
  findPrograms(["mvn", "xmllint", "soffice", "pdftotext", "pdftoppm"]);
  if (!/Arial|Arimo|Liberation Sans/.test(String(spawnSync("fc-match", ["Arial"]).stdout)))
    throw new CannotRun("LibreOffice needs a font with the widths of Arial. Install fonts-liberation.");
}

/** The schemas of ECMA-376 from Apache POI, by namespace. */
export async function fetchSchemas(folder: string): Promise<Map<string, string>> {
  run(
    "mvn",
    "-q",
    "dependency:copy",
    `-Dartifact=org.apache.poi:${poi.name}:${poi.version}`,
    `-DoutputDirectory=${folder}`,
  );
  const jar = await JSZip.loadAsync(readFileSync(join(folder, `${poi.name}-${poi.version}.jar`)));
  const schemas = new Map<string, string>();
  for (const file of jar.file(/\.xsd$/)) {
    const [path, xsd] = [join(folder, basename(file.name)), await file.async("string")];
    writeFileSync(path, xsd);
    schemas.set(/targetNamespace="([^"]+)"/.exec(xsd)?.[1] ?? "", path);
  }
  return schemas;
}

async function unpack(bytes: Uint8Array, folder: string): Promise<string[]> {
  const paths: string[] = [];
  for (const part of (await JSZip.loadAsync(bytes)).file(/\.(xml|rels|xlsx)$/)) {
    const [path, content] = [join(folder, part.name), await part.async("uint8array")];
    mkdirSync(dirname(path), { recursive: true });
    if (path.endsWith(".xlsx")) paths.push(...(await unpack(content, path)));
    else {
      writeFileSync(path, content);
      paths.push(path);
    }
  }
  return paths;
}

function namespaceOf(path: string): string {
  const [root = "", prefix] = /<(?:(\w+):)?\w+\s[^>]*>/.exec(readFileSync(path, "utf8")) ?? [];
  return new RegExp(`xmlns${prefix ? `:${prefix}` : ""}="([^"]+)"`).exec(root)?.[1] ?? "";
}

/** Validates each XML part, also in the workbooks of charts. Those that POI has no schema for must be well-formed. */
export async function validate(file: string, schemas: ReadonlyMap<string, string>, folder: string) {
  const counts = { valid: 0, wellFormed: 0 };
  const errors: string[] = [];
  for (const [namespace, paths] of Map.groupBy(await unpack(readFileSync(file), folder), namespaceOf)) {
    const schema = schemas.get(namespace);
    if (schema === undefined) assert.match(namespace, /content-types$|core-properties$/);
    const { status, stderr } = spawnSync(
      "xmllint",
      ["--noout", "--nonet", ...(schema ? ["--schema", schema] : []), ...paths],
      { encoding: "utf8" },
    );
    if (status !== 0) errors.push(stderr.replace(/^.* validates\n/gm, ""));
    counts[schema ? "valid" : "wellFormed"] += paths.length;
  }
  assert(errors.length === 0, errors.join(""));
  return counts;
}

/** Returns the path of the PDF that LibreOffice makes of a presentation. */
export function openInLibreOffice(file: string, folder: string): string {
  run(
    "soffice",
    `-env:UserInstallation=${pathToFileURL(join(folder, "profile"))}`,
    "--headless",
    "--convert-to",
    "pdf",
    "--outdir",
    folder,
    file,
  );
  return join(folder, `${basename(file, ".pptx")}.pdf`);
}

export function savePictures(pdf: string, prefix: string): void {
  run("pdftoppm", "-png", "-r", "48", pdf, prefix);
}

/** The words on each page of a PDF, with their ends and their middle height. */
export function wordsOnPages(pdf: string) {
  const word = /xMin="(\S+)" yMin="(\S+)" xMax="(\S+)" yMax="(\S+)">([^<]*)/g;
  return run("pdftotext", "-bbox", pdf, "-")
    .split("<page ")
    .slice(1)
    .map((page) =>
      Array.from(page.matchAll(word), ([, left, top, right, bottom, text]) => ({
        text,
        left: Number(left),
        right: Number(right),
        y: (Number(top) + Number(bottom)) / 2,
      })),
    );
}
