/** Reads what the gRPC contract needs from a Zod schema: its wrappers, id, description and bounds. */
import type { z } from "zod";

interface Unwrapped {
  readonly inner: z.core.$ZodType;
  readonly absence: "never" | "left out" | "null";
  /** The field can be missing or null, with different meanings. */
  readonly both: boolean;
}

/** Removes `optional`, `nullable` and `default` from a schema. */
export function unwrap(schema: z.core.$ZodType): Unwrapped {
  let inner = schema;
  let optional = false;
  let nullable = false;
  for (;;) {
    const def = defOf(inner);
    if (def.type === "optional") optional = true;
    else if (def.type === "nullable") nullable = true;
    else if (def.type === "default" || def.type === "prefault") {
      // A list that is empty by default doesn't need to be missing.
      optional ||= !(Array.isArray(def.defaultValue) && def.defaultValue.length === 0);
    } else if (def.type !== "readonly" && def.type !== "nonoptional") break;
    inner = def.innerType;
  }
  return { inner, absence: optional ? "left out" : nullable ? "null" : "never", both: optional && nullable };
}

/** The definition of a schema, with the types of all kinds in Zod. */
export function defOf(schema: z.core.$ZodType): z.core.$ZodTypes["_zod"]["def"] {
  return (schema as z.core.$ZodTypes)._zod.def;
}

function metaOf(schema: z.core.$ZodType): z.core.GlobalMeta {
  return (schema as z.ZodType).meta() ?? {};
}

export function nounIdOf(schema: z.core.$ZodType): string | null {
  return metaOf(schema).id ?? null;
}

export function descriptionOf(schema: z.core.$ZodType): string {
  const own = metaOf(schema).description;
  if (own !== undefined) return own;
  const def = defOf(schema);
  return "innerType" in def ? descriptionOf(def.innerType) : "";
}

/** The limits of a text or number as a sentence, unless the description has them. */
export function boundsOf(schema: z.core.$ZodType, description: string): string {
  const def = defOf(schema);
  if (def.type === "string") {
    const { maxLength } = schema as z.ZodString;
    return maxLength === null || description.includes(String(maxLength))
      ? ""
      : `At most ${maxLength} characters.`;
  }
  if (def.type === "number") {
    const { minValue, maxValue } = schema as z.ZodNumber;
    const bounded = (value: number | null): value is number =>
      value !== null && Math.abs(value) < Number.MAX_SAFE_INTEGER && !description.includes(String(value));
    const least = bounded(minValue) ? `at least ${minValue}` : "";
    const most = bounded(maxValue) ? `at most ${maxValue}` : "";
    const both = [least, most].filter((part) => part !== "").join(", ");
    return both === "" ? "" : `${both.charAt(0).toUpperCase()}${both.slice(1)}.`;
  }
  return "";
}
