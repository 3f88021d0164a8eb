/** Applies the lines of an import of members. A line that would now differ from the preview is skipped and reported. */

import { present } from "#base/assert.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { Applier } from "#kernel/imports/spec.ts";
import {
  fillStudentNumber,
  inviteNewcomer,
  isNumberTaken,
  personIsAdmin,
  unlessAllowed,
} from "#slices/identity/api.ts";
import { foldKey } from "../course/keys.ts";
import { membersImported } from "../events.ts";
import { membershipIn, placeInGroup } from "../groups/group-members.ts";
import { groupMembersMax, groupsMax } from "../groups/group-schema.ts";
import { insertGroups } from "../groups/groups.ts";
import { endNow, enroll, findEnrollment, memberCount } from "../members/enrollments.ts";
import { managesCourseOfImport } from "../members/member-policy.ts";
import { enrollmentsMax } from "../schema.ts";
import { ensureSections, sectionNamesIn } from "../sections/named-sections.ts";
import { setSections } from "../sections/section-members.ts";
import type { CoursesTables } from "../tables.ts";
import { decideMember, settleSections } from "./decisions.ts";
import { type KnownMember, membersByEmail } from "./known-members.ts";
import type { MemberImportRowsTable, MemberImportsTable } from "./tables.ts";

/**
 * Maximum number of rows that one step changes in the store. One row of the file can take many: leaving 20 group sets
 * changes about 60.
 */
const weightPerStepMax = 400;
const linesPerStepMax = 25;
const weights: Readonly<Record<Line["outcome"], number>> = {
  add: 16,
  change: 60,
  same: 2,
  kept: 1,
  remove: 60,
  unknown: 20,
  invalid: 1,
};

type Line = MemberImportRowsTable;
type ImportStep = Step<CoursesTables> & { readonly slices: Contributors };

export const memberApplier: Applier<CoursesTables, MemberImportsTable, Line> = {
  problem: unlessAllowed(managesCourseOfImport),
  pending: (lines, row) => lines.where("position", ">=", row.rows_applied).limit(linesPerStepMax),
  async apply(step, row, lines, slices) {
    const emails = lines.map(({ email }) => email);
    const known = await membersByEmail(step.tx, row, emails);
    const results: Applied[] = [];
    let weight = 0;
    for (const line of lines) {
      weight += weights[line.outcome];
      if (weight > weightPerStepMax) break;
      results.push(await applyLine({ ...step, slices }, row, line, known.get(line.email)));
    }
    return results;
  },
  advance: (row, position, done) => ({
    rows_applied: position + 1,
    invited:
      row.invited + done.filter((line) => line.outcome === "unknown" && line.person_id !== null).length,
  }),
  finish: ({ emit }, row) => emit(membersImported, { importId: row.id, courseId: row.course_id }),
};

type Applied = Partial<Line>;

const applied: Applied = {};
const skip = (reason: string): Applied => ({ skipped: reason });
const changedMeanwhile = skip("This changed after the preview. Import the file again to compare.");

async function applyLine(
  step: ImportStep,
  row: MemberImportsTable,
  line: Line,
  member: KnownMember | undefined,
): Promise<Applied> {
  switch (line.outcome) {
    case "kept":
    case "invalid":
      return applied;
    case "unknown":
      return invite(step, row, line, member);
    case "remove":
      return remove(step, row, line);
    case "add":
    case "change":
    case "same":
      break;
  }
  const wanted = {
    email: line.email,
    name: null,
    role: line.said_role,
    group: line.said_group,
    sections: line.sections ?? undefined,
  };
  const decision = member && decideMember(wanted, member.present, member.base);
  const isAsShown =
    decision?.outcome === line.outcome &&
    decision.role === line.role &&
    foldKey(decision.group ?? "") === foldKey(line.group_name ?? "");
  if (member === undefined || !isAsShown) return changedMeanwhile;
  if (line.outcome === "same") return remember(step, row, line, member.personId);
  const keepsSections =
    line.outcome === "change" && settleSections(wanted, member.present, member.base).isKept;
  return bringIn(step, row, keepsSections ? { ...line, sections: null } : line, member.personId);
}

/** Enrolls someone or changes their role, with their sections and group. */
async function bringIn(
  step: ImportStep,
  row: MemberImportsTable,
  line: Line,
  personId: string,
): Promise<Applied> {
  const courseId = row.course_id;
  if (line.outcome !== "change" && (await memberCount(step.tx, courseId)) >= enrollmentsMax)
    return skip(`A course can have at most ${enrollmentsMax} people.`);
  const role = line.role ?? "student";
  const by = row.applied_by ?? row.made_by;
  await enroll(step, { courseId, personId, role, origin: "import", originId: row.id, by });
  if (line.sections != null)
    try {
      const ids = await ensureSections(step, courseId, sectionNamesIn(line.sections));
      await setSections(step, courseId, new Map([[personId, ids]]));
    } catch (error) {
      if (error instanceof Refusal) return skip(error.message);
      throw error;
    }
  const problem = line.group_name === null ? null : await place(step, row, line.group_name, personId);
  const remembered = await remember(step, row, line, personId);
  return problem === null ? remembered : skip(problem);
}

/** Adds a student to the group with this name, and creates it if needed. Returns a sentence if that isn't possible. */
async function place(
  step: ImportStep,
  row: MemberImportsTable,
  name: string,
  personId: string,
): Promise<string | null> {
  const { tx } = step;
  const set =
    row.group_set_id === null
      ? undefined
      : await tx
          .selectFrom("group_sets")
          .select("id")
          .where("id", "=", row.group_set_id)
          .where("removed_at", "is", null)
          .executeTakeFirst();
  if (set === undefined)
    return "Enrolled, but not added to a group: the group set was removed in the meantime.";
  const groups = await tx
    .selectFrom("course_groups")
    .select(["id", "name", "name_key"])
    .where("group_set_id", "=", set.id)
    .where("removed_at", "is", null)
    .execute();
  const known = groups.find(({ name_key }) => name_key === foldKey(name));
  if (known === undefined && groups.length >= groupsMax)
    return `Enrolled, but not added to a group: a set can have at most ${groupsMax}.`;
  const [group] = known === undefined ? await insertGroups(step, set.id, [name]) : [known];
  if (group === undefined) return null;
  const { count } = await tx
    .selectFrom("group_members")
    .select((each) => each.fn.countAll<number>().as("count"))
    .where("group_id", "=", group.id)
    .executeTakeFirstOrThrow();
  const isThere = (await membershipIn(tx, set.id, personId))?.group_id === group.id;
  if (!isThere && Number(count) >= groupMembersMax)
    return `Enrolled, but not added to ${group.name}: a group can have at most ${groupMembersMax} people.`;
  const where = { courseId: row.course_id, groupSetId: set.id, groupId: group.id, personId };
  await placeInGroup(step, where, row.applied_by ?? row.made_by);
  return null;
}

/** Adds someone new to the school and invites them, if an admin asked for that. */
async function invite(
  step: ImportStep,
  row: MemberImportsTable,
  line: Line,
  member: KnownMember | undefined,
): Promise<Applied> {
  if (member !== undefined)
    return skip(
      "This person was added to the school after the preview. Import the file again to enroll them.",
    );
  if (!row.invite_unknown || line.name === "") return applied;
  if ((await memberCount(step.tx, row.course_id)) >= enrollmentsMax)
    return skip(`A course can have at most ${enrollmentsMax} people.`);
  const { name, email } = line;
  const personId = await inviteNewcomer(step, { name, email, byMail: row.by_mail });
  if (personId === null) return changedMeanwhile;
  return { ...(await bringIn(step, row, line, personId)), person_id: personId };
}

async function remove(step: ImportStep, row: MemberImportsTable, line: Line): Promise<Applied> {
  const enrollment = await findEnrollment(
    step.tx,
    row.course_id,
    present(line.person_id, "a removal names a person"),
  );
  if (enrollment === null || enrollment.ended_at !== null || enrollment.role !== "student")
    return changedMeanwhile;
  await endNow(step, enrollment, row.applied_by ?? row.made_by);
  await step.tx
    .updateTable("course_roster")
    .set({ removed: true })
    .where("course_id", "=", row.course_id)
    .where("person_id", "=", enrollment.person_id)
    .execute();
  return applied;
}

/** Saves what this file says about the person, to compare it with the next one. */
async function remember(
  { tx }: ImportStep,
  row: MemberImportsTable,
  line: Line,
  personId: string,
): Promise<Applied> {
  // The ID is used in all of the person's courses, so one course's instructor doesn't decide it.
  const number =
    line.student_number && (await personIsAdmin(tx, row.applied_by ?? row.made_by))
      ? line.student_number
      : null;
  const isTaken = await isNumberTaken(tx, number, personId);
  if (!isTaken) await fillStudentNumber(tx, personId, number);
  const imported = {
    import_id: row.id,
    role: line.said_role ?? line.role ?? "student",
    group_name: line.said_group,
    ...(line.sections != null && { sections: line.sections }),
    removed: false,
  } as const;
  await tx
    .insertInto("course_roster")
    .values({ course_id: row.course_id, person_id: personId, ...imported })
    .onConflict((conflict) => conflict.columns(["course_id", "person_id"]).doUpdateSet(imported))
    .execute();
  return isTaken ? skip("Enrolled, but without this student ID, because someone else has it.") : applied;
}
