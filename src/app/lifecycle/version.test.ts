/** During an update, the version is all that tells an admin which nodes are left. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { buildVersion, fingerprintOf } from "../version.ts";

test("every change to the program changes its fingerprint, and installing or testing it doesn't", (t) => {
  const clone = mkdtempSync(join(tmpdir(), "lyceum-version-"));
  t.after(() => rmSync(clone, { recursive: true }));
  function after(file: string, text: string): string {
    mkdirSync(dirname(join(clone, file)), { recursive: true });
    writeFileSync(join(clone, file), text);
    return fingerprintOf(clone);
  }
  const seen = ["src/a/b.ts", "src/a/prompt.md", "web/src/c.tsx", "package-lock.json"].flatMap((file) => [
    after(file, "1"),
    after(file, "2"),
  ]);
  assert.equal(new Set(seen).size, seen.length);
  for (const file of ["web/dist/index.html", "src/a/b.test.ts", "src/.DS_Store", "data/master.key"])
    assert.equal(after(file, "1"), seen.at(-1), file);
});

test("lyceum --version names the build", () => {
  const lyceum = join(import.meta.dirname, "../../../bin/lyceum.js");
  const said = execFileSync(process.execPath, [lyceum, "--version"], { encoding: "utf8" });
  assert.equal(said.trim(), buildVersion());
});
