/** One student's situation as plain values, for tests of the rules that need no store. */

import { uuidv7 } from "#base/ids.ts";
import { seededRandom } from "#base/random.ts";
import { dayMs } from "#base/time-units.ts";
import type { GradebookCell } from "#contributions/gradebook.ts";
import { newActivity } from "../activity/rows.ts";
import { activitySubject } from "../activity/visibility.ts";
import { noExtras } from "../extensions/extensions.ts";
import type { ActivityKind } from "../kind.ts";
import type { ActivityRow, ExtensionRow, Facts } from "../tables.ts";
import { termsOf } from "./dates.ts";
import { noFacts, type Situation } from "./standing.ts";

/** The start of a day of the term. */
export const day = (number: number) => Date.UTC(2026, 8, 1) + number * dayMs;
export const [opens, due, closes] = [day(1), day(7), day(9)];

const about = activitySubject("work", () => "/work");
/** Accepts late work until it closes. */
export const essay: ActivityKind = { about, dates: ["opensAt", "dueAt", "closesAt"] };
/** Accepts nothing late. */
export const quiz: ActivityKind = { about, dates: ["opensAt", "closesAt"], isTimed: true };

/** Published work with 10 points and all three dates, unless `given` says otherwise. */
export function activityWith(given: Partial<ActivityRow> = {}): ActivityRow {
  const names = { id: "work", course_id: "course", kind: about.kind, title: "Work" };
  const row = newActivity({ actor: { kind: "system", name: "test" }, now: day(0) }, names);
  const dates = { opens_at: opens, due_at: due, closes_at: closes };
  return { ...row, ...dates, published: true, graded: true, points_max_hundredths: 1000, ...given };
}

/** Ada's extension for that work. */
export function extensionWith(given: Partial<ExtensionRow>, givenAt = day(0)): ExtensionRow {
  const id = uuidv7(givenAt, seededRandom(1));
  const place = { id, course_id: "course", scope_id: "work", owner_id: "ada" };
  return {
    ...place,
    ...noExtras,
    version: 1,
    updated_at: givenAt,
    updated_by: "grace",
    ...given,
  };
}

/** What was entered for her in the gradebook. */
export function cellWith(given: Partial<GradebookCell>): GradebookCell {
  const place = { column_id: "work", student_id: "ada" };
  return {
    ...place,
    hundredths: null,
    hundredths_max: 1000,
    is_for_missing: false,
    is_held: false,
    shown_at: null,
    excused: false,
    lock: null,
    version: 2,
    ...given,
  };
}

export interface Given extends Partial<Omit<Situation, "activity" | "facts" | "termsOf" | "chance">> {
  readonly activity?: Partial<ActivityRow>;
  readonly facts?: Partial<Facts>;
  readonly chance?: Partial<Situation["chance"]>;
  readonly extensions?: readonly ExtensionRow[];
}

/** Ada has been in the course from its first day, and has done nothing, unless `given` says otherwise. */
export function situationWith({
  kind = essay,
  activity,
  facts,
  chance,
  extensions = [],
  ...rest
}: Given): Situation {
  const row = activityWith(activity);
  return {
    kind,
    activity: row,
    termsOf: (ownerId) =>
      termsOf(
        kind,
        row,
        [],
        extensions.filter(({ owner_id }) => owner_id === ownerId),
      ),
    isAssigned: true,
    ownerId: "ada",
    chance: { since: 0, enrolledSince: day(0), createdAt: day(0), absences: [], ...chance },
    stoppedAt: null,
    facts: { ...noFacts, ...facts },
    cell: undefined,
    timeZone: "UTC",
    shownFrom: 0,
    parent: undefined,
    ...rest,
  };
}
