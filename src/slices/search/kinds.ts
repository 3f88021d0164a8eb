/** Everything that search can find, from the slices that own it. */
import { readerVersion } from "#engines/documents/port.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import { searchable } from "#kernel/declare/indexed-source.ts";

/** Increase this to rebuild all indexes, for example if texts are split differently or one kind replaces another. */
const formatChanges = 0;

export function kindNames(slices: Contributors): string[] {
  return searchable.of(slices).flatMap(({ kind, isUnlisted }) => (isUnlisted ? [] : [kind]));
}

/**
 * The version of the index, whose change causes a rebuild. It rises with a new searchable kind, because a node skips that kind's
 * events until it's upgraded, and with a new version of the document reader.
 */
export function indexVersion(slices: Contributors): number {
  return formatChanges + readerVersion + searchable.of(slices).length;
}
