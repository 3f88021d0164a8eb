/** What exports and imports share about the rows of a copy's parts. See `kernel/imports/portable-part.ts`. */
import { z } from "zod";
import type { JsonObject, JsonValue } from "#base/json.ts";
import { typesOnly } from "#kernel/declare/column.ts";
import type { CoursePart } from "#kernel/declare/course-life.ts";
import { anyJsonObject } from "#kernel/declare/json-schemas.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import type { PortablePart } from "#kernel/imports/portable-part.ts";

/** A row, with the name of its part. */
export const CarriedRow = z.object({ part: z.string(), row: anyJsonObject });
export type CarriedRow = z.output<typeof CarriedRow>;

export type TravelingPart = CoursePart & { readonly portable: PortablePart };

/** What rows in a file have instead of their course's id. */
export const anyCourseId = "00000000-0000-0000-0000-000000000000";

/**
 * The parts whose rows travel, by name, in the order in which they are written. Details that can belong to anything come
 * last, because their owner can be a detail of any slice, such as a paper exam's question.
 */
export function travelingParts(
  slices: readonly Pick<Slice, "name" | "course">[],
): Map<string, TravelingPart> {
  const rank = ({ portable }: TravelingPart) => Number("owners" in portable && portable.owners === "any");
  return new Map(
    slices
      .flatMap(({ course }) => course?.parts ?? [])
      .flatMap(({ portable, ...part }) => (typeof portable === "string" ? [] : { ...part, portable }))
      .toSorted((one, other) => rank(one) - rank(other))
      .map((part) => [part.portable.name, part]),
  );
}

/** A stored row without what doesn't travel. Limits aren't checked, because a row may be older than they are. */
export function carriedOf({ portable }: TravelingPart, stored: unknown): JsonObject {
  return portable.schema.parse(stored, typesOnly) as JsonObject;
}

/** The objects in a row that describe a file, as `fileColumns` do. */
export function filesIn(value: JsonValue | undefined): JsonObject[] {
  if (typeof value !== "object" || value === null) return [];
  const inside = Object.values(value).flatMap(filesIn);
  return "sha256" in value ? [value, ...inside] : inside;
}
