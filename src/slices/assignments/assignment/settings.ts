/** Converts an assignment's settings between the API and its row. */

import { cleanLine } from "#base/folding.ts";
import { type Problem, Refusal } from "#kernel/declare/errors.ts";
import { lateColumnsOf, lateSettingsOf } from "#slices/activities/api.ts";
import { fromHundredths, toHundredths } from "#slices/grading/api.ts";
import { requireConsistentDates } from "../deadlines/dates.ts";
import type { AssignmentsTable } from "../tables.ts";
import type { SettingsInput } from "./settings-schema.ts";

/** The settings as columns. Refuses settings that contradict each other. */
export function columnsOf(settings: SettingsInput) {
  requireConsistentDates(settings);
  requireSensible(settings);
  return {
    title: cleanLine(settings.title),
    instructions: settings.instructions,
    points_max_hundredths: toHundredths(settings.pointsMax),
    opens_at: settings.availableFrom,
    due_at: settings.dueAt,

    closes_at: settings.untilAt,
    ...lateColumnsOf(settings),
    counted_attempt: settings.countedAttempt,
    accepted_kinds: [...new Set(settings.acceptedKinds)],
    accepted_endings: [...new Set(settings.acceptedEndings)],
    file_bytes_max: settings.fileBytesMax,
    files_max: settings.filesMax,
    accepts_text: settings.acceptsText,
    attempts_max: settings.attemptsMax,
    resubmission: settings.resubmission,
    withdrawal: settings.withdrawal,
    group_set_id: settings.groupSetId,
    anonymous: settings.isAnonymous,
  } satisfies Partial<AssignmentsTable>;
}

/** The settings for the API. */
export function settingsOf(row: AssignmentsTable) {
  return {
    title: row.title,
    instructions: row.instructions,
    pointsMax: fromHundredths(row.points_max_hundredths),
    availableFrom: row.opens_at,
    dueAt: row.due_at,
    untilAt: row.closes_at,
    ...lateSettingsOf(row),
    countedAttempt: row.counted_attempt,
    acceptedKinds: row.accepted_kinds,
    acceptedEndings: row.accepted_endings,
    fileBytesMax: row.file_bytes_max,
    filesMax: row.files_max,
    acceptsText: row.accepts_text,
    attemptsMax: row.attempts_max,
    resubmission: row.resubmission,
    withdrawal: row.withdrawal,
    groupSetId: row.group_set_id,
    isAnonymous: row.anonymous,
  } satisfies SettingsInput;
}

/** The settings with these changes. */
export function withChanges(
  settings: SettingsInput,
  changes: { readonly [Field in keyof SettingsInput]?: SettingsInput[Field] | undefined },
): SettingsInput {
  const given = Object.entries(changes).filter(([, value]) => value !== undefined);
  return { ...settings, ...Object.fromEntries(given) };
}

function requireSensible(settings: SettingsInput): void {
  const problems: Problem[] = [];
  if (settings.filesMax === 0 && !settings.acceptsText)
    problems.push({
      field: "filesMax",
      message: "Students couldn't submit anything. Allow files, text, or both.",
    });
  if (settings.latePolicy !== "none" && settings.dueAt === null)
    problems.push({ field: "dueAt", message: "Set a due date. Without one, nothing is late." });
  if (settings.withdrawal === "until_due" && settings.dueAt === null)
    problems.push({
      field: "withdrawal",
      message:
        "Students can withdraw their work until the due date, but there is none. Set one, or choose another option.",
    });
  if (problems.length > 0)
    throw new Refusal("invalid_input", problems.map(({ message }) => message).join(" "), { problems });
}

/** The assignment for `saveAssignTo`. */
export function activityOf(
  row: Pick<AssignmentsTable, "id" | "course_id" | "group_set_id" | "opens_at" | "due_at" | "closes_at">,
) {
  const dates = { opensAt: row.opens_at, dueAt: row.due_at, closesAt: row.closes_at };
  return { courseId: row.course_id, id: row.id, dates, groupSetId: row.group_set_id };
}
