/** Building a release takes minutes, so this finds the libraries that would break it. */
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { isAllowed, productionLibraries } from "../../release/libraries.ts";

const root = join(import.meta.dirname, "../..");

test("every library of a release may be distributed, and is installed if it's bundled", () => {
  const { packages } = JSON.parse(readFileSync(join(root, "package-lock.json"), "utf8"));
  for (const { name, path, license, isNative } of productionLibraries(packages)) {
    assert.ok(isAllowed(license, name), `${name} has the license ${license}.`);
    assert.ok(
      isNative || existsSync(join(root, path)),
      `npm doesn't install ${name}, so it can't be bundled.`,
    );
  }
});
