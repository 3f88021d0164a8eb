import assert from "node:assert/strict";
import test from "node:test";
import type { FieldRule } from "../../client/contract.ts";
import { valuesOf } from "./form-values.ts";

function read(rule: Omit<FieldRule, "path">, texts: readonly string[], isRequired = false) {
  const entries = texts.map((text) => ({ name: "it", text, isRequired }));
  return valuesOf({ it: { path: "it", ...rule } }, entries);
}

test("values get the types of the input", () => {
  assert.deepEqual(read({ kind: "number" }, ["1,5"]), { it: 1.5 });
  assert.deepEqual(read({ kind: "boolean", isOptional: true }, [""]), { it: false });
  assert.deepEqual(read({ kind: "list" }, ["a", "", "c"]), { it: ["a", "c"] });
  assert.deepEqual(read({ kind: "list" }, [" a\n\nb "]), { it: ["a", "b"] });
});

test("an empty field is null, empty or left out, whichever the input takes", () => {
  const neverEmpty = { kind: "text", isOptional: true, limits: { isRequired: true } } as const;
  assert.deepEqual(read({ kind: "number", isNullable: true, isOptional: true }, [""]), { it: null });
  assert.deepEqual(read({ kind: "text", isOptional: true }, [""]), { it: "" });
  assert.deepEqual(read(neverEmpty, [" "]), {});
  assert.deepEqual(read(neverEmpty, [" "], true), { it: " " });
});

test("a field that isn't on the screen changes nothing, unless the input needs it", () => {
  assert.deepEqual(read({ kind: "boolean", isOptional: true }, []), {});
  assert.deepEqual(read({ kind: "text" }, []), { it: "" });
});
