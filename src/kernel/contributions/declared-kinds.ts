/**
 * Enums whose values come from the slices. A schema is written before the slices are known, so it has a placeholder.
 * The registry puts a real enum in its place, which transports and the API reference treat like any other.
 */
import { z } from "zod";
import { assert } from "#base/assert.ts";
import type { Contributors } from "./point.ts";

type Schema = z.core.$ZodType;
type KindsOf = (slices: Contributors) => readonly string[];

/** The most values of one such enum. Lists of them in inputs have this limit. */
export const kindsMax = 200;

/** The placeholders are keyed by their Zod definition, because `.meta()` copies a schema but keeps its definition. */
const placeholders = new WeakMap<z.core.$ZodTypeDef, KindsOf>();

/** An enum of what the slices declare, for use in objects, arrays and their wrappers such as `.optional()`. */
export function declaredKinds(kindsOf: KindsOf): z.ZodType<string, string> {
  const placeholder = z.string();
  placeholders.set(placeholder._zod.def, kindsOf);
  return placeholder;
}

/** Returns a function that fills in the placeholders of a schema. Schemas without any stay the same objects. */
export function createKindFiller(slices: Contributors): <Given extends Schema>(schema: Given) => Given {
  // Shared schemas must stay shared: each becomes one message in proto.
  const filled = new Map<Schema, Schema>();

  function fill<Given extends Schema>(schema: Given): Given {
    if (!filled.has(schema)) {
      // Ends the walk in a schema that contains itself.
      filled.set(schema, schema);
      const copy = copyOf(schema);
      if (copy !== null) {
        z.globalRegistry.add(copy, z.globalRegistry.get(schema) ?? {});
        filled.set(schema, copy);
      }
    }
    return filled.get(schema) as Given;
  }

  function copyOf(schema: Schema): Schema | null {
    const { def } = (schema as z.core.$ZodTypes)._zod;
    const kinds = placeholders.get(def)?.(slices);
    if (kinds !== undefined) return enumOf(kinds);
    const hasKinds = (inner: Schema) => fill(inner) !== inner;
    const changed = (changes: object) => z.clone(schema, z.core.util.mergeDefs(def, changes));
    if (def.type === "array" && hasKinds(def.element)) return changed({ element: fill(def.element) });
    if ("innerType" in def && hasKinds(def.innerType)) return changed({ innerType: fill(def.innerType) });
    if (def.type !== "object" || !Object.values(def.shape).some(hasKinds)) return null;
    const fields = Object.entries(def.shape).map(([name, field]) => [name, fill(field)]);
    return changed({ shape: Object.fromEntries(fields) });
  }

  return fill;
}

function enumOf(kinds: readonly string[]): Schema {
  const twice = kinds.find((kind, at) => kinds.indexOf(kind) !== at);
  assert(twice === undefined, `the kind ${twice} is declared twice`);
  assert(kinds.length <= kindsMax, `more than ${kindsMax} kinds are declared: ${kinds.join(", ")}`);
  return z.enum(kinds);
}
