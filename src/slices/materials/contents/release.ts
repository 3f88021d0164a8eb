/** When a material is visible and open to a student, from its rules and what we know about the reader. */
import { hasCome, type Time } from "#base/time.ts";
import type { RevisionAccess } from "../schema.ts";
import { type MaterialRevisionsTable, type PrerequisiteKindName, wasShown } from "../tables.ts";

export interface Dates {
  readonly published: boolean;
  readonly publishAt: number | null;
  readonly availableFrom: number | null;
  readonly availableUntil: number | null;
}

/** A prerequisite of a material. Even after it's deleted, it locks the material until staff remove it from the rules. */
export interface RequiredItem {
  readonly kind: PrerequisiteKindName;
  readonly id: string;
}

export interface ReleaseRules extends Dates {
  readonly after: readonly RequiredItem[];
  /** Only open to these groups. Empty for everyone. */
  readonly groupIds: readonly string[];
}

export interface ReaderFacts {
  readonly now: Time;
  /** Observers don't read or submit, and aren't in groups. They wait for dates, and until required work is over. */
  readonly boundBy: "all rules" | "dates";
  /** For observers, the materials that have opened for them. */
  readonly readIds: ReadonlySet<string>;
  readonly submittedIds: ReadonlySet<string>;
  /** Work that is over for everyone. */
  readonly overIds: ReadonlySet<string>;
  /** Work that is only assigned to other students. */
  readonly othersIds: ReadonlySet<string>;
  readonly groupIds: ReadonlySet<string>;
}

export type Lock =
  | { readonly kind: "from" | "until"; readonly at: number }
  | { readonly kind: "after_material" | "after_assignment" | "work_over"; readonly id: string }
  | { readonly kind: "group"; readonly groupIds: readonly string[] };

/** Makes a material a draft that no date publishes. */
export const draftColumns = { published: false, publish_at: null, released_at: null, release_due_at: null };

/** The state at a given time. A draft whose date has come is published, even if no schedule has run. */
export function stateAt(dates: Dates, now: Time): "draft" | "scheduled" | "published" {
  if (dates.published) return "published";
  if (dates.publishAt === null) return "draft";
  return hasCome(dates.publishAt, now) ? "published" : "scheduled";
}

/** What keeps a reader out of a published material, in the order of the rules. Empty if it is open. */
export function locksOf(rules: ReleaseRules, reader: ReaderFacts): Lock[] {
  const { availableFrom, availableUntil, after, groupIds } = rules;
  const locks: Lock[] = [];
  if (availableUntil !== null && hasCome(availableUntil, reader.now))
    // Once it has closed, nothing else matters.
    return [{ kind: "until", at: availableUntil }];
  if (availableFrom !== null && !hasCome(availableFrom, reader.now))
    locks.push({ kind: "from", at: availableFrom });
  const work = after.filter(({ kind }) => kind === "assignment");
  // If each section has its own version of some work, a student only needs theirs.
  const hasOwnWork = work.some(({ id }) => !reader.othersIds.has(id));
  for (const { kind, id } of after) {
    const isForOthers = reader.othersIds.has(id);
    if (kind === "material" && !reader.readIds.has(id)) locks.push({ kind: "after_material", id });
    if (kind === "work_over" && !reader.overIds.has(id)) locks.push({ kind, id });
    if (
      kind === "assignment" &&
      !reader.submittedIds.has(id) &&
      !(isForOthers && (hasOwnWork || reader.overIds.has(id)))
    )
      locks.push({ kind: "after_assignment", id });
  }
  if (reader.boundBy === "dates") return locks;
  if (groupIds.length > 0 && !groupIds.some((id) => reader.groupIds.has(id)))
    locks.push({ kind: "group", groupIds });
  return locks;
}

/** Observers read nothing, so we count the materials that have opened for them, along with all that those require. */
export function reachedIds(all: ReadonlyMap<string, ReleaseRules>, reader: ReaderFacts): Set<string> {
  const readIds = new Set<string>();
  for (let count = -1; count < readIds.size;) {
    count = readIds.size;
    for (const [id, rules] of all)
      if (
        stateAt(rules, reader.now) === "published" &&
        locksOf({ ...rules, availableUntil: null }, { ...reader, readIds }).length === 0
      )
        readIds.add(id);
  }
  return readIds;
}

/** A copy that would have opened already has last term's date, and may be the solution of work that is still to come. */
export function hasOldDate(publishAt: number | null, availableFrom: number | null, now: number): boolean {
  return (publishAt ?? availableFrom) !== null && Math.max(publishAt ?? 0, availableFrom ?? 0) <= now;
}

/** The rules that open a material only to some students. */
export interface Audience {
  readonly requiredIds: readonly string[];
  /** Empty for everyone. */
  readonly groupIds: readonly string[];
}

/** Whether the new rules can let in a student whom the old ones kept out. */
export function isWider(next: Audience, before: Audience): boolean {
  if (before.requiredIds.some((id) => !next.requiredIds.includes(id))) return true;
  if (before.groupIds.length === 0) return false;
  return next.groupIds.length === 0 || next.groupIds.some((id) => !before.groupIds.includes(id));
}

/** Whether the dates allow a material to be open at a given time. */
export function isReleasedAt(dates: Dates, now: number): boolean {
  const { availableFrom, availableUntil } = dates;
  return (
    stateAt(dates, now) === "published" &&
    (availableFrom === null || availableFrom <= now) &&
    (availableUntil === null || now < availableUntil)
  );
}

/** Whether these dates allowed a material to be open at any time between `since` and `now`. */
export function wasReleasedSince(dates: Dates, since: number, now: number): boolean {
  const { availableFrom, availableUntil } = dates;
  return (
    stateAt(dates, now) === "published" &&
    (availableFrom === null || availableFrom <= now) &&
    (availableUntil === null || since < availableUntil)
  );
}

/** When a material next changes on its own: it is published, or its first day comes. Null for never. */
export function releaseDueAt(dates: Dates, isReleased: boolean, now: number): number | null {
  const { published, publishAt, availableFrom } = dates;
  if (!published) return publishAt;
  if (isReleased) return null;
  return availableFrom !== null && availableFrom > now ? availableFrom : null;
}

/** Why these dates contradict each other, as a field and a sentence, or null if they don't. */
export function contradictionIn(
  dates: Omit<Dates, "published">,
): { readonly field: "availableUntil"; readonly message: string } | null {
  const { publishAt, availableFrom, availableUntil } = dates;
  if (availableUntil === null) return null;
  if (availableFrom !== null && availableUntil <= availableFrom)
    return { field: "availableUntil", message: "The end date must be after the start date." };
  if (publishAt !== null && availableUntil <= publishAt)
    return { field: "availableUntil", message: "The end date must be after the publishing date." };
  return null;
}

/** Whether requiring `wanted` for `id` would create a cycle, given what each material already requires. */
export function closesCircle(
  id: string,
  wanted: readonly string[],
  requiredBy: ReadonlyMap<string, readonly string[]>,
): boolean {
  const seen = new Set<string>();
  const open = [...wanted];
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    if (next === id) return true;
    if (seen.has(next)) continue;
    seen.add(next);
    open.push(...(requiredBy.get(next) ?? []));
  }
  return false;
}

/** What students can do with an earlier revision, if they can open the material. In doubt, it is hidden. */
export function accessOf({
  shown,
  withdrawn,
}: Pick<MaterialRevisionsTable, "shown" | "withdrawn">): Exclude<RevisionAccess, "current"> {
  if (shown === wasShown.no) return "never_shown";
  return shown === wasShown.yes && !withdrawn ? "open" : "withdrawn";
}
