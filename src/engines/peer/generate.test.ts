/** The generated code matches the contract between nodes. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { generatedFiles } from "./generate.ts";

test("the generated code is up to date (if not, run npm run write)", () => {
  for (const { file, text } of generatedFiles()) assert.equal(readFileSync(file, "utf8"), text);
});
