/**
 * What the commands of a page must print, in `expected/`. `REWRITE=1` writes them again. Review the diff.
 */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { version } from "#app/version.ts";

const folder = join(import.meta.dirname, "expected");

/** What differs in every run. It's `…` in the files. */
const differs: readonly RegExp[] = [
  // Ids, and their endings where only those are shown.
  /\b[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}\b/g,
  /\b(?=[\da-f]*\d)([\da-f]{12}|[\da-f]{32})\b/g,
  /(?<=\bkey )[\da-f]{16}\b/g,
  // An id in a path that a table has cut off.
  /(?<=\/)[\da-f]{8}-[\da-f-]*…/g,
  // Times, for people and for programs.
  /\b\d{4}-\d\d-\d\d[ T]\d\d:\d\d(:\d\d)?(\.\d+)?( UTC|Z)?/g,
  /\b1[789]\d{11}\b/g,
  /\b\d{4}-\d\d-\d\d(?=\.zip)/g,
  // The demo's terms.
  /\b(Spring|Summer|Autumn|Winter) \d{4}(\/\d\d)?/g,
  // Tokens, hashes and join codes.
  /(?<![\w/])[\w.~+=-]{40,}/g,
  /\b[A-Z\d]{4}-[A-Z\d]{4}\b/g,
  // Amounts and sizes.
  /(?<="pid":|\b(entry|schema|database is at) )\d+/g,
  /\b\d+ changes?\b/g,
  /(?<=Checked )\d+/g,
  /\b[\d.]+(?= (rows|files|entries|packages|were read|[KMG]iB)\b)/g,
  /(?<=packages in )\w+/g,
  // These grow with each slice, or depend on which questions were drawn.
  /(?<=slices (done|total) +|Quiz attempts +\d+ +)\d+/g,
  // Requests are numbered.
  /(?<=,(…|demo)-)\w+$/gm,
  // The leader, and the ports of nodes on one machine.
  /\bleader: \w+, for [^.]+/g,
  /\b(leader|voter)\b/g,
  /(?<=:|"port":)[12]\d{4}\b/g,
];

/** Left out, so that a new setting changes no file. */
const defaultSetting = /^[a-z-]+ {2,}.* {2,}default\n/gm;
/** Left out, because it depends on the machine. */
const volumeFinding = /^(ok|WARN) .*an encrypted volume.*\n/gm;
/** Left out of the audit log, because the demo's students work at the same time, in any order. */
const demoEntry = /^.*,internal,,demo school,.*\s*/gm;

export class Transcript {
  readonly #file: string;
  readonly #steps: string[] = [];

  constructor(page: string) {
    this.#file = join(folder, `${basename(page, ".md")}.txt`);
  }

  add(command: string, said: string): void {
    this.#steps.push(`$ ${command}\n${masked(said)}`.trimEnd());
  }

  /** Returns the differences, line by line. */
  close(): string[] {
    const printed = `${this.#steps.join("\n\n")}\n`;
    if (process.env.REWRITE === "1") {
      writeFileSync(this.#file, printed);
      return [];
    }
    try {
      assert.equal(printed, readFileSync(this.#file, "utf8"));
      return [];
    } catch (error) {
      return [`${this.#file} differs; review it, then run with REWRITE=1\n${(error as Error).message}`];
    }
  }
}

function masked(said: string): string {
  const lasting = said
    .replaceAll(defaultSetting, "")
    .replaceAll(demoEntry, "")
    .replaceAll(volumeFinding, "")
    .replaceAll(/(?<=\d)\+[0-9a-f]{12}\b/g, "")
    .replaceAll(version, "VERSION");
  const lines = differs.reduce((so, each) => so.replaceAll(each, "…"), lasting).split("\n");
  // The width of a column depends on its contents.
  return lines.map((line) => line.replace(/(?<=\S) {2,}/g, "  ").trimEnd()).join("\n");
}
