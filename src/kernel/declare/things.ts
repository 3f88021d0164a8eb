/**
 * The names of things: a course, a material, a submission. Each slice says what its things are called, which course
 * they are in, and what people can do with them. So the audit trail can name them, and people can ask "who can see
 * this?" without knowing an operation.
 */

import { batchesOf } from "#base/batches.ts";
import type { JsonObject } from "#base/json.ts";
import type { Database } from "#engines/store/port.ts";
import { type Contributors, contributionPoint } from "../contributions/point.ts";
import type { Operation } from "./operation.ts";
import type { Slice } from "./slice.ts";

/** Something that people can do with a thing. */
export interface Act {
  /** One word, which the app translates. The first act on each kind is `see`. */
  readonly act: string;
  /** The operation whose policy decides. */
  readonly operation: Operation;
  /** The part of its input that the policy needs. */
  input(about: { readonly id: string; readonly personId: string }): JsonObject;
}

/** What a slice's operations do with a kind of thing. The thing can belong to a slice below it. */
export const actsOn = contributionPoint<{ readonly kind: string; readonly acts: readonly Act[] }>();

/** Everything that can be done with a kind of thing. */
export function actsOfKind(slices: Contributors, kind: string): Act[] {
  return actsOn.of(slices).flatMap((each) => (each.kind === kind ? each.acts : []));
}

export interface ThingName {
  readonly title: string;
  /** The course it's in, or null if it belongs to the school. */
  readonly courseId: string | null;
}

export interface ThingKind {
  /** One word, as in facts: `material`. */
  readonly kind: string;
  /** The `ids` that are of this kind, including removed ones. Called with at most `idsAtOnce`. */
  named(database: Database, ids: readonly string[]): Promise<ReadonlyMap<string, ThingName>>;
  /** Whether its owner is currently hidden from the people who teach. */
  hidesOwner?(database: Database, id: string): Promise<boolean>;
}

/** The number of ids to look up together. */
const idsAtOnce = 500;

export interface NamedThing extends ThingName {
  readonly kind: string;
}

/** The names of all things in `ids`, by id. */
export async function nameThings(
  database: Database,
  slices: readonly Pick<Slice, "things">[],
  ids: Iterable<string>,
): Promise<ReadonlyMap<string, NamedThing>> {
  const kinds = slices.flatMap(({ things }) => things ?? []);
  let unknown = [...new Set(ids)];
  const found = new Map<string, NamedThing>();
  for (const { kind, named } of kinds) {
    for (const batch of batchesOf(unknown, idsAtOnce))
      for (const [id, name] of await named(database, batch)) found.set(id, { kind, ...name });
    unknown = unknown.filter((id) => !found.has(id));
  }
  return found;
}
