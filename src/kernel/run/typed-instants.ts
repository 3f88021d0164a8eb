/**
 * Times as people type them: `2026-12-01T18:00:00+01:00`, `2026-12-01T18:00` in the course's time zone, or only a day.
 * Transports for people and scripts convert them to milliseconds before the input is checked.
 */

import type { z } from "zod";
import type { JsonObject, JsonValue } from "#base/json.ts";
import { zoneIdOf } from "#base/time-zone.ts";
import type { Store } from "#engines/store/port.ts";
import { invalidField } from "../declare/errors.ts";
import { type DayMeans, dayMeaning, unwrapped } from "../declare/instant-field.ts";
import type { Slice } from "../declare/slice.ts";
import { nameThings } from "../declare/things.ts";

/** Converts all times in `input` from text to numbers. Only calls `timeZone` for texts without an offset. */
export async function readInstants(
  schema: z.ZodType,
  input: JsonValue,
  timeZone: () => Promise<string>,
  path = "",
): Promise<JsonValue> {
  if (!hasInstants(schema)) return input;
  const bare = unwrapped(schema);
  const day = dayMeaning(bare);
  if (day !== null) return typeof input === "string" ? instantOf(input, { day, timeZone, path }) : input;
  const inner = (name: string | number) => (path === "" ? String(name) : `${path}.${name}`);
  if (bare.type === "array" && Array.isArray(input)) {
    const { element } = bare as z.ZodArray<z.ZodType>;
    return Promise.all(input.map((each, at) => readInstants(element, each, timeZone, inner(at))));
  }
  if (bare.type !== "object" || input === null || typeof input !== "object" || Array.isArray(input))
    return input;
  const read = { ...input };
  for (const [name, field] of Object.entries((bare as z.ZodObject).shape))
    if (Object.hasOwn(input, name) && input[name] !== undefined)
      read[name] = await readInstants(field as z.ZodType, input[name], timeZone, inner(name));
  return read;
}

const withInstants = new WeakMap<z.ZodType, boolean>();

/** Most inputs have no times, so they don't need to be searched. */
function hasInstants(schema: z.ZodType): boolean {
  const known = withInstants.get(schema);
  if (known !== undefined) return known;
  const bare = unwrapped(schema);
  // For a schema that contains itself.
  withInstants.set(schema, true);
  const has =
    dayMeaning(bare) !== null ||
    (bare.type === "array" && hasInstants((bare as z.ZodArray<z.ZodType>).element)) ||
    (bare.type === "object" && Object.values((bare as z.ZodObject).shape).some(hasInstants));
  withInstants.set(schema, has);
  return has;
}

/** The time zone of the course in the input, or of the school. */
export async function timeZoneOf(
  { store, slices }: { readonly store: Store; readonly slices: readonly Slice[] },
  input: JsonObject,
): Promise<string> {
  const ids = Object.entries(input).flatMap(([name, value]) =>
    name.endsWith("Id") && typeof value === "string" && value.length <= idLengthMax ? [value] : [],
  );
  // A strong read, because the course may have just been created on another node.
  const { value } = await store.read(
    async (database) => {
      const things = [...(await nameThings(database, slices, ids)).values()];
      const courseId = things.find((thing) => thing.courseId !== null)?.courseId ?? null;
      for (const { timeZone } of slices) if (timeZone !== undefined) return timeZone(database, courseId);
      return "UTC";
    },
    { strong: true },
  );
  return value;
}

const idLengthMax = 64;

interface Reading {
  readonly day: DayMeans;
  readonly timeZone: () => Promise<string>;
  readonly path: string;
}

async function instantOf(text: string, { day, timeZone, path }: Reading): Promise<number> {
  try {
    if (/^\d{4}-\d{2}-\d{2}$/.test(text)) {
      const date = Temporal.PlainDate.from(text);
      const zone = await timeZone();
      return day === "start"
        ? date.toZonedDateTime(zoneIdOf(zone)).epochMilliseconds
        : date.add({ days: 1 }).toZonedDateTime(zoneIdOf(zone)).epochMilliseconds - 1;
    }
    if (/(Z|[+-]\d{2}(:?\d{2})?)$/i.test(text.slice("2026-12-01".length)))
      return Temporal.Instant.from(text).epochMilliseconds;
    return Temporal.PlainDateTime.from(text).toZonedDateTime(zoneIdOf(await timeZone())).epochMilliseconds;
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw invalidField(
      path,
      "Must be a time, such as 2026-12-01T18:00:00Z or 2026-12-01, or milliseconds since 1970.",
    );
  }
}
