/** Every text that promises who sees something is in promises.txt, with the declarations and tests that keep it. */
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { slices } from "#app/slices.ts";
import type { Table } from "#kernel/declare/table.ts";
import { control } from "../../noninterference/pairs.ts";
import { findPromises, root } from "./find-promises.ts";

const read = (path: string) => readFileSync(join(import.meta.dirname, path), "utf8");
const blocks = read("promises.txt")
  .trimEnd()
  .split("\n\n")
  .slice(1)
  .map((block) => block.split("\n"));
const isPromise = (line: string) => line.startsWith("  ");

const tables = new Map(slices.flatMap((slice) => Object.entries<Table>(slice.tables)));
const personOf = (table = "") => tables.get(table)?.person;
const matrix = read("../testdata/authorization-matrix.txt").split("\n");

/** The noninterference test tries to find out this secret in that role. */
const keptFrom = (role: string) => (name: string) =>
  control.secrets.some((secret) => secret.name === name && !secret.knownTo.some((each) => each === role));

const refusedTo = (role: string) => (operation: string) => {
  const lineOf = (name: string) => matrix.find((line) => line.startsWith(`${name} `)) ?? "";
  return /^(no|-) /.test(lineOf(operation).slice(lineOf("operation").indexOf(role)));
};

const roles = ["admin", "teacher", "assistant", "student", "classmate", "observer"];
const checks: Readonly<Record<string, (about: string) => boolean>> = {
  private: (table) => personOf(table)?.isPrivate === true,
  draft: (table) => typeof personOf(table)?.inView === "object",
  "out of view": (table) => personOf(table)?.inView === false,
  "names no one": (table) => tables.has(table) && personOf(table) === undefined,
  "for staff"(about) {
    const [table, column = ""] = about.split(".");
    return personOf(table)?.forStaff?.includes(column) === true;
  },
  ...Object.fromEntries(roles.map((role) => [`kept from ${role}`, keptFrom(role)])),
  ...Object.fromEntries(roles.map((role) => [`refused to ${role}`, refusedTo(role)])),
  "tested by": (path) => existsSync(join(root, path)),
  "not personal": (reason) => reason !== "",
};

test("every promise is listed", () => {
  const listed = new Set(
    blocks
      .flat()
      .filter(isPromise)
      .map((line) => line.trim()),
  );
  const found = new Set(findPromises());
  const changes = { add: [...found.difference(listed)], remove: [...listed.difference(found)] };
  assert.deepEqual(
    changes,
    { add: [], remove: [] },
    `Update promises.txt: ${JSON.stringify(changes, null, 1)}`,
  );
});

test("what is declared keeps every promise", () => {
  // A block begins with a check.
  const claims = blocks.flatMap((lines) => lines.filter((line, at) => at === 0 || !isPromise(line)));
  const broken = claims.filter((line) => {
    const [kind = "", about = ""] = line.split(": ");
    return checks[kind]?.(about) !== true;
  });
  assert.deepEqual(broken, []);
});
