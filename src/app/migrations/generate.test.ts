import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

test("the command adds each migration to the file, and asks before it deletes data", (t) => {
  // Inside the project, so that `#kernel` resolves.
  const cache = join(import.meta.dirname, "../../../.cache");
  mkdirSync(cache, { recursive: true });
  const folder = mkdtempSync(join(cache, "kites-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const written = () => readFileSync(join(folder, "migrations.ts"), "utf8");
  function generate(columns: string, ...options: string[]): string {
    const declared = `export const kitesTables = { kites: { columns: { ${columns} }, key: ["id"] } };`;
    writeFileSync(join(folder, "tables.ts"), `import { text } from "#kernel/declare/column.ts"; ${declared}`);
    const command = [join(import.meta.dirname, "generate.ts"), folder, ...options];
    const { status, stderr } = spawnSync(process.execPath, command, { encoding: "utf8" });
    return status === 0 ? "added" : stderr;
  }

  assert.equal(generate("id: text, color: text.orNull", "initial"), "added");
  const first = written();
  assert.match(generate("id: text", "no-color"), /would delete kites.color/);
  assert.equal(written(), first);
  assert.equal(generate("id: text", "no-color", "--drop"), "added");
  assert.match(written(), /0001-initial.*0002-no-color.*"dropColumn":"color"/s);
  assert.match(generate("id: text", "again"), /already match/);
});
