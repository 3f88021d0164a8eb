/** The OpenAPI document works with generators for other languages. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { openApiDocument } from "#api/http/reference/openapi.ts";
import { slices } from "#app/slices.ts";
import type { JsonValue } from "#base/json.ts";
import { createRegistry } from "#kernel/run/registry.ts";

const registry = createRegistry(slices);
const document = openApiDocument(registry, registry.operations, {
  version: "0.0.0-test",
  publicUrl: "http://school.test",
});

test("its patterns compile outside of JavaScript as well", () => {
  const patterns = patternsIn(document);
  assert(patterns.length > 10);
  // What Python's `re` or Go's RE2 lack: Unicode classes, lookaround, backreferences, named groups.
  const foreign = patterns.filter((pattern) => /\\[pP]\{|\(\?[=!<]|\\[1-9]|\\u/.test(pattern));
  assert.deepEqual([...new Set(foreign)], []);
});

function patternsIn(value: JsonValue): string[] {
  if (value === null || typeof value !== "object") return [];
  if (Array.isArray(value)) return value.flatMap(patternsIn);
  const { pattern } = value;
  return [...(typeof pattern === "string" ? [pattern] : []), ...Object.values(value).flatMap(patternsIn)];
}
