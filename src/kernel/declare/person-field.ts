/** People's ids in inputs are marked, so that guards know who a request is about, whatever the field is called. */
import { z } from "zod";
import { unwrapped } from "./instant-field.ts";

const people = z.registry<{ readonly who: string }>();

/** The id of a person. `who` completes "The id of". */
export function personField(who: string) {
  return z
    .string()
    .min(1)
    .max(64)
    .register(people, { who })
    .meta({ description: `The id of ${who}.` });
}

/** The ids in all of a value's fields that are marked, at any depth. */
export function peopleIn(schema: z.ZodType, value: unknown): string[] {
  const bare = unwrapped(schema);
  if (typeof value === "string") return people.get(bare) === undefined ? [] : [value];
  if (bare instanceof z.ZodArray && Array.isArray(value))
    return value.flatMap((each) => peopleIn(bare.element as z.ZodType, each));
  if (!(bare instanceof z.ZodObject) || typeof value !== "object" || value === null) return [];
  // A large input's fields are validated when they're read, so we only read those that can have an id.
  return Object.entries(bare.shape).flatMap(([name, field]) =>
    hasPeople(field) ? peopleIn(field, Reflect.get(value, name)) : [],
  );
}

function hasPeople(schema: z.ZodType): boolean {
  const bare = unwrapped(schema);
  if (bare instanceof z.ZodArray) return hasPeople(bare.element as z.ZodType);
  return bare instanceof z.ZodObject
    ? Object.values(bare.shape).some(hasPeople)
    : people.get(bare) !== undefined;
}
