/**
 * Who may see assignments, submit and grade. Students see published assignments that no module hides, and their own work. For them, nothing
 * else exists. Observers of a course see none of it. Observers of a student see that student's results, by their own
 * policies.
 */

import { hasCome, type Time } from "#base/time.ts";
import type { CourseAccess } from "#contributions/membership.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { type Fact, withFact } from "#kernel/access/explain-policy.ts";
import { isLookedAs } from "#kernel/access/view.ts";
import {
  allow,
  type Decision,
  type Denial,
  denyForbidden,
  denyNotFound,
  type Question,
} from "#kernel/declare/policy.ts";
import { activitiesByIds, activityRows } from "#slices/activities/api.ts";
import {
  belongs,
  coursePolicy,
  courseRow,
  denyOutside,
  type FoundRow,
  manages,
  only,
  studies,
  takesPart,
  teaches,
} from "#slices/courses/api.ts";
import { pseudonymKeyOf } from "./grading/pseudonyms.ts";
import { hadPartIn } from "./submissions/owners.ts";
import type { AssignmentsTable, AssignmentsTables, SubmissionsTable } from "./tables.ts";

/** The assignments of a course, including drafts. */
export const assignmentRows = activityRows<AssignmentsTables>()({
  table: "assignments",
  noun: "assignment",
  idField: "assignmentId",
});

/** What students or groups have submitted. */
export const submissionRows = courseRow<AssignmentsTables>()({
  table: "submissions",
  noun: "submission",
  idField: "submissionId",
  partOf: (row) => row.assignment_id,
  isThere: async (database, row) => (await activitiesByIds(database, [row.assignment_id])).length > 0,
});

const staffOnly = "Only people who teach the course can do this.";
const observersDoNot = "Observers of a course can't see its assignments.";

/** Whether someone may see an assignment. */
export function decideSee(access: CourseAccess, { published }: { readonly published: boolean }): Decision {
  if (!belongs(access)) return denyOutside(access, "assignment");
  if (!published && !teaches(access)) return denyNotFound("assignment");
  return takesPart(access) ? allow : denyForbidden(observersDoNot);
}

/** How much of an assignment someone may read. `outline` is the title and dates, without the task. */
export type Visibility = "nothing" | "outline" | "everything";

/**
 * How much of an assignment someone may read at a given time. Everything that shows assignments asks here: pages,
 * lists, files, search, notifications, email and the calendar. Before an assignment opens, students only know that it
 * is coming.
 */
export function visibilityOf(
  access: CourseAccess,
  { published, availableFrom }: { readonly published: boolean; readonly availableFrom: number | null },
  now: Time,
): Visibility {
  if (!decideSee(access, { published }).allowed) return "nothing";
  return teaches(access) || availableFrom === null || hasCome(availableFrom, now) ? "everything" : "outline";
}

/** Whether someone may submit to an assignment and see their own submission. */
export function decideSubmit(access: CourseAccess, facts: { readonly published: boolean }): Decision {
  const seen = decideSee(access, facts);
  if (!seen.allowed) return seen;
  if (!studies(access)) return denyForbidden("Only students of the course can submit work.");
  return facts.published ? allow : denyNotFound("assignment");
}

/** Whether someone's role allows `claim` for an assignment. */
export function decideChange(
  access: CourseAccess,
  facts: { readonly published: boolean },
  claim: (access: CourseAccess) => boolean,
  otherwise: string,
): Decision {
  const seen = decideSee(access, facts);
  if (!seen.allowed) return seen;
  return claim(access) ? allow : denyForbidden(otherwise);
}

/** The members of a group read each other's work. */
export const audienceOfWork = ({ group_set_id }: AssignmentsTable) =>
  group_set_id === null ? "none" : "private";

/** Whether someone may see a submission: instructors, and the student it belongs to. */
export function decideSeeWork(access: CourseAccess, { isOwn }: { readonly isOwn: boolean }): Decision {
  return teaches(access) || (studies(access) && isOwn) ? allow : denyNotFound("submission");
}

/** Whether someone may grade a submission. No one grades their own, not even an admin who takes the course. */
export function decideGrade(access: CourseAccess, facts: { readonly isOwn: boolean }): Decision {
  const seen = decideSeeWork(access, facts);
  if (!seen.allowed) return seen;
  if (facts.isOwn) return denyForbidden("You can't grade your own work.");
  return teaches(access) ? allow : denyForbidden(staffOnly);
}

/** Everyone who submits or teaches in the course. Observers don't. */
export const takesPartInCourse = coursePolicy("is in the course", only(takesPart, observersDoNot));

/** For people who view the course as a student, and would see that student's submission under a pseudonym. */
const staysAnonymous: Denial = {
  ...denyForbidden(
    "This assignment is graded anonymously, so you can't see what one student submitted until names are shown.",
  ),
  code: "names_hidden",
};

/** Whether seeing the actor's own work would reveal to the viewer whose anonymous work it is. */
async function wouldTellWhose(
  { actor, database }: Pick<Question<unknown>, "actor" | "database">,
  assignmentId: string,
): Promise<boolean> {
  return (
    isLookedAs(actor) && (await pseudonymKeyOf(tablesOf<AssignmentsTables>(database), assignmentId)) !== null
  );
}

function assignmentRule(decide: (access: CourseAccess, facts: { readonly published: boolean }) => Decision) {
  return ({ row, access }: FoundRow<AssignmentsTable>): Decision => {
    const facts = { published: row.published };
    return withFact(decide(access, facts), "assignment", row.id, facts);
  };
}

/** The rule of `seesAssignment`, for what belongs to an assignment. */
export const maySeeAssignment = assignmentRule(decideSee);

/** The rule of `isStaffOfAssignment`, for what belongs to an assignment. */
export const mayChangeAssignment = assignmentRule((access, facts) =>
  decideChange(access, facts, teaches, staffOnly),
);

/** Instructors of the course, and its students once it is published. */
export const seesAssignment = assignmentRows.policy("can see the assignment", maySeeAssignment);

/** Students of the course, once it is published. */
export const submitsAssignment = assignmentRows.policy(
  "is a student of the published assignment's course",
  async (found, question) => {
    const decision = assignmentRule(decideSubmit)(found);
    return decision.allowed && (await wouldTellWhose(question, found.row.id)) ? staysAnonymous : decision;
  },
);

/** Instructors of the course. */
export const isStaffOfAssignment = assignmentRows.policy(
  "teaches the assignment's course",
  mayChangeAssignment,
);

/** Instructors of the course and admins. */
export const managesAssignment = assignmentRows.policy(
  "manages the assignment's course",
  assignmentRule((access, facts) =>
    decideChange(access, facts, manages, "Only instructors of the course can do this."),
  ),
);

function submissionRule(decide: (access: CourseAccess, facts: { readonly isOwn: boolean }) => Decision) {
  return async (
    { row, access }: FoundRow<SubmissionsTable>,
    question: Question<unknown>,
  ): Promise<Decision> => {
    const { actor, database, inDetail } = question;
    if (await wouldTellWhose(question, row.assignment_id)) return denyNotFound("submission");
    const ofGroup = row.group_id !== null;
    const isOwn =
      actor.kind === "person" &&
      (row.student_id === actor.personId ||
        (ofGroup && (await hadPartIn(tablesOf(database), row.id, actor.personId))));
    const details = inDetail ? await gradingFacts(database, row) : {};
    return withFact(decide(access, { isOwn }), "submission", row.id, { own: isOwn, ofGroup, ...details });
  };
}

/** How far grading is and whether names are hidden, to explain a decision. */
async function gradingFacts(database: Database, work: SubmissionsTable): Promise<Fact["found"]> {
  const db = tablesOf<AssignmentsTables>(database);
  const grades = await db
    .selectFrom("grades")
    .select("released_at")
    .where("submission_id", "=", work.id)
    .execute();
  return {
    graded: grades.length > 0,
    released: grades.length > 0 && grades.every(({ released_at }) => released_at !== null),
    namesHidden: (await pseudonymKeyOf(db, work.assignment_id)) !== null,
  };
}

/** The rule of `seesSubmission`, for what belongs to a submission. */
export const maySeeSubmission = submissionRule(decideSeeWork);

/** The rule of `gradesSubmission`, for what belongs to a submission. */
export const mayGradeSubmission = submissionRule(decideGrade);

/** Instructors of the course, and the student or group it belongs to. */
export const seesSubmission = submissionRows.policy(
  "teaches the course, or submitted the work",
  maySeeSubmission,
);

/** Instructors of the course. */
export const gradesSubmission = submissionRows.policy("teaches the submission's course", mayGradeSubmission);
