/** Data that this version must not open, because it's from before 0.3 or from a later release. */
import { DataFolderRefused } from "./folder-refused.ts";

export class OtherRelease extends DataFolderRefused {}

/** `what` starts the sentence, such as "The backup school.backup". */
export function earlierRelease(what: string): OtherRelease {
  return new OtherRelease(
    `${what} is from a version of Lyceum before 0.3, so this version can't open it. Keep using it with the old version, or start a new school somewhere else.`,
  );
}

/** `sign` is what this version doesn't know. */
export function laterRelease(what: string, sign: string): OtherRelease {
  return new OtherRelease(
    `${what} is from a newer version of Lyceum (${sign}), so this version can't open it. Use that version, or restore a backup from before the update.`,
  );
}

/** Refuses a format number that isn't the one that this version writes. */
export function requireFormat(what: string, format: number, own: number): void {
  if (format < own) throw earlierRelease(what);
  if (format > own) throw laterRelease(what, `format ${format}`);
}

/**
 * Refuses data with a migration that this version doesn't know. The number of a release doesn't count, so a node
 * can go back as long as the new migrations haven't run.
 */
export function requireKnownMigrations(
  what: string,
  applied: readonly string[],
  known: readonly { readonly name: string }[],
): void {
  const unknown = applied.find((each) => !known.some(({ name }) => name === each));
  if (unknown === undefined) return;
  // Every release from 0.3 on starts with the same migration.
  const [first] = known;
  throw first === undefined || applied.includes(first.name)
    ? laterRelease(what, unknown)
    : earlierRelease(what);
}
