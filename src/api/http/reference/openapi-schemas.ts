/** Turns Zod schemas into the JSON Schemas of the OpenAPI document. */
import { z } from "zod";
import type { JsonObject, JsonValue } from "#base/json.ts";
import { type DayMeans, dayMeaning } from "#kernel/declare/instant-field.ts";

/** Converts Zod schemas to JSON schemas. Schemas with an id are stored once. */
export class SchemaShelf {
  readonly #byName = new Map<string, JsonObject>();

  take(schema: z.ZodType, io: "input" | "output"): JsonObject {
    const made = z.toJSONSchema(schema, {
      io,
      override: ({ zodSchema, jsonSchema }) => {
        tidy(jsonSchema, io);
        const day = io === "input" ? dayMeaning(zodSchema) : null;
        if (day !== null) alsoAsText(jsonSchema, day);
      },
    }) as JsonObject;
    const { $schema: _dialect, $defs: definitions, ...root } = made;
    const names = new Map<string, string>();
    for (const [id, definition] of Object.entries((definitions ?? {}) as JsonObject))
      names.set(id, this.#nameOf(id, definition as JsonObject, io));
    for (const [id, definition] of Object.entries((definitions ?? {}) as JsonObject))
      this.#byName.set(names.get(id) ?? id, pointAt(definition, names) as JsonObject);
    return pointAt(root, names) as JsonObject;
  }

  all(): JsonObject {
    return Object.fromEntries([...this.#byName].sort(([a], [b]) => (a < b ? -1 : 1)));
  }

  /** A schema can differ as an input, where defaults are optional. Then the input version gets its own name. */
  #nameOf(id: string, definition: JsonObject, io: "input" | "output"): string {
    const known = this.#byName.get(id);
    const same =
      known === undefined || JSON.stringify(known) === JSON.stringify(pointAt(definition, new Map()));
    return same || io === "output" ? id : `${id}Input`;
  }
}

/** Removes limits and options that say nothing. */
function tidy(schema: z.core.JSONSchema.BaseSchema, io: "input" | "output"): void {
  if (schema.maximum === Number.MAX_SAFE_INTEGER) delete schema.maximum;
  if (schema.minimum === Number.MIN_SAFE_INTEGER) delete schema.minimum;
  for (const each of [schema, ...(schema.allOf ?? [])])
    if (typeof each.pattern === "string") each.pattern = portablePattern(each.pattern);
  if (io === "output" && schema.additionalProperties === false) delete schema.additionalProperties;
  delete schema.id;
}

/** Only JavaScript knows `\\P{Cc}`. Generators for Python and Go can't compile it, but this range means the same. */
function portablePattern(pattern: string): string {
  return pattern.replaceAll("\\P{Cc}", "[^\\x00-\\x1f\\x7f-\\x9f]");
}

/** Times can also be text. */
function alsoAsText(schema: z.core.JSONSchema.BaseSchema, day: DayMeans): void {
  const { type, minimum, maximum } = schema;
  for (const key of ["type", "minimum", "maximum"] as const) delete schema[key];
  schema.anyOf = [
    { type, minimum, maximum } as z.core.JSONSchema.BaseSchema,
    {
      type: "string",
      description: `ISO 8601. Without an offset, the course's time zone applies. A day without a time means its ${day}.`,
      examples: ["2026-12-01T18:00:00+01:00", "2026-12-01"],
    },
  ];
}

function pointAt(value: JsonValue, names: ReadonlyMap<string, string>): JsonValue {
  if (Array.isArray(value)) return value.map((each) => pointAt(each, names));
  if (value === null || typeof value !== "object") return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, field]) => {
      const id =
        name === "$ref" && typeof field === "string" ? /^#\/\$defs\/(.+)$/.exec(field)?.[1] : undefined;
      return [name, id === undefined ? pointAt(field, names) : `#/components/schemas/${names.get(id) ?? id}`];
    }),
  );
}

export function ref(kind: "schemas" | "parameters" | "headers", name: string): JsonObject {
  return { $ref: `#/components/${kind}/${name}` };
}
