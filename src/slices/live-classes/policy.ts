/** Who may see and host classes. Observers of a course see none. */

import { tablesOf } from "#engines/store/port.ts";
import { allowIf, both, type Policy } from "#kernel/declare/policy.ts";
import {
  courseRow,
  type FoundRow,
  only,
  onlyManagers,
  onlyStaff,
  studies,
  takesPart,
  teaches,
} from "#slices/courses/api.ts";
import type { ClassRow, LiveClassesTables } from "./tables.ts";

/** The classes of a course. */
export const classRows = courseRow<LiveClassesTables>()({
  table: "live_classes",
  noun: "class",
  idField: "classId",
});

/** The rule for everyone who studies or teaches in the course. */
export const onlyParticipants = only(takesPart, "Observers of a course can't see its live classes.");

/** Students and people who teach. */
export const seesClass = classRows.policy("is in the course of the class", onlyParticipants);

export const removedMessage = "The host has removed you from this class.";

/** The same people, for what is shown in a class. While it's live, not the students whom a host has removed. */
export const followsClass: Policy<{ readonly classId: string }, FoundRow<ClassRow>> = {
  claim: seesClass.claim,
  async decide(question) {
    const { actor, database } = question;
    const decision = await seesClass.decide(question);
    if (!decision.allowed) return decision;
    const { row, access } = decision.found;
    if (row.live_since === null || teaches(access) || actor.kind !== "person") return decision;
    const attendance = await tablesOf<LiveClassesTables>(database)
      .selectFrom("live_class_attendance")
      .select("removed")
      .where("class_id", "=", row.id)
      .where("person_id", "=", actor.personId)
      .executeTakeFirst();
    return both(decision, allowIf(attendance?.removed !== true, removedMessage));
  },
};

/** Instructors and teaching assistants. */
export const hostsClass = classRows.policy("teaches the course of the class", onlyStaff);

/**
 * Only instructors and admins can delete a class that has ended. We go by `ended_at`, because hosts can clear the marks that show
 * it took place.
 */
export const mayDeleteClass = classRows.policy(
  "teaches the course of the class, and manages it once the class is over",
  (found) => (found.row.ended_at === null ? onlyStaff : onlyManagers)(found),
);

/** The students that a class is for. */
export const attendsClass: typeof seesClass = {
  claim: "is a student that the class is for",
  async decide(question) {
    const decision = await seesClass.decide(question);
    return decision.allowed
      ? both(decision, allowIf(studies(decision.found.access), "Attendance is only taken for students."))
      : decision;
  },
};
