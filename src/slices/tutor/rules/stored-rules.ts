/** What admins and instructors have set, with defaults for the rest. */

import { hasCome } from "#base/time.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { ActivityRow } from "#slices/activities/api.ts";
import { hundredthsMaxOf, instructorSettings, usualDates } from "#slices/activities/api.ts";
import { defaultSwitches, type StageSwitches, SwitchName } from "../pipeline/stage-names.ts";
import type { TutorCourseRulesTable, TutorSchoolRulesTable, TutorTables } from "../tables.ts";
import type { CourseRules, SchoolRules, StageSetting, StageSwitch, WorkMode } from "./schema.ts";

const untouched = { enabled: true, stages: {}, version: 1, updated_by: "system", updated_at: 0 };
const schoolDefaults: TutorSchoolRulesTable = {
  ...untouched,
  id: "school",
  courses_choose_stages: true,
  names_shown_at: null,
  support_contact: "",
};

export async function schoolRow(database: Database): Promise<TutorSchoolRulesTable> {
  const row = await tablesOf<TutorTables>(database)
    .selectFrom("tutor_school_rules")
    .selectAll()
    .where("id", "=", schoolDefaults.id)
    .executeTakeFirst();
  return row ?? schoolDefaults;
}

export async function courseRulesRow(database: Database, courseId: string): Promise<TutorCourseRulesTable> {
  const row = await tablesOf<TutorTables>(database)
    .selectFrom("tutor_course_rules")
    .selectAll()
    .where("course_id", "=", courseId)
    .executeTakeFirst();
  return row ?? { ...untouched, course_id: courseId };
}

/** Returns the mode of any work in the course. Without a choice, exams are closed book and other graded work gets hints. */
export async function modesIn(
  database: Database,
  courseId: string,
): Promise<(work: ActivityRow) => WorkMode> {
  const rows = await tablesOf<TutorTables>(database)
    .selectFrom("tutor_work_modes")
    .select(["id", "mode"])
    .where("course_id", "=", courseId)
    .execute();
  const chosen = new Map(rows.map(({ id, mode }) => [id, mode]));
  return (work) =>
    chosen.get(work.id) ??
    (work.is_exam ? "closed_book" : work.in_total && hundredthsMaxOf(work) > 0 ? "hints" : "full");
}

/** Closed book begins when such work opens, before anyone has submitted. Its dates decide how long the course is paused. */
export const closedBookDates = instructorSettings(async ({ database, now }, courseId, work) => {
  const modeOf = await modesIn(database, courseId);
  return work
    .filter((each) => !each.is_exam && modeOf(each) === "closed_book")
    .map((each) => {
      const { id, title, isVisible, assigned, declared, parent_id } = each;
      const all = assigned.allDates(
        id,
        usualDates(
          declared,
          each,
          work.find((other) => other.id === parent_id),
        ),
      );
      return {
        id,
        title,
        values: [isVisible, new Set(all.map((own) => `${own.opensAt} ${own.closesAt ?? own.dueAt}`))],
        isStarted: async () => isVisible && all.some(({ opensAt }) => hasCome(opensAt ?? 0, now)),
      };
    });
});

/** Lyceum's defaults, then the school's choices, then the course's if the school allows them. */
export function switchesOf(school: TutorSchoolRulesTable, course?: TutorCourseRulesTable): StageSwitches {
  const own = course !== undefined && school.courses_choose_stages ? course.stages : {};
  return { ...defaultSwitches, ...school.stages, ...own };
}

/** The column `stages` after these changes. It only keeps what differs, so that the rest follows new defaults. */
export function withChanges(
  stages: TutorSchoolRulesTable["stages"],
  changes: readonly StageSwitch[],
  defaults: StageSwitches,
) {
  const choices = { ...stages };
  for (const { stage, enabled } of changes)
    if (enabled === defaults[stage]) delete choices[stage];
    else choices[stage] = enabled;
  return choices;
}

export function schoolRulesOf(school: TutorSchoolRulesTable): SchoolRules {
  return {
    enabled: school.enabled,
    stages: settingsOf(switchesOf(school), defaultSwitches),
    coursesChooseStages: school.courses_choose_stages,
    showsNames: school.names_shown_at !== null,
    supportContact: school.support_contact,
    version: school.version,
  };
}

export function courseRulesOf(school: TutorSchoolRulesTable, course: TutorCourseRulesTable): CourseRules {
  return {
    enabled: course.enabled,
    enabledInSchool: school.enabled,
    stages: settingsOf(switchesOf(school, course), switchesOf(school)),
    choosesStages: school.courses_choose_stages,
    version: course.version,
  };
}

function settingsOf(switches: StageSwitches, defaults: StageSwitches): StageSetting[] {
  return SwitchName.options.map((stage) => ({ stage, enabled: switches[stage], byDefault: defaults[stage] }));
}
