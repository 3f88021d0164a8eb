/** Who may see and host classes. Observers of a course see none. */
import { courseRow, only, onlyStaff, takesPart } from "#slices/courses/api.ts";
import type { ClassesTables } from "./tables.ts";

/** The classes of a course. */
export const classRows = courseRow<ClassesTables>()({ table: "classes", noun: "class", idField: "classId" });

/** The rule for everyone who studies or teaches in the course. */
export const onlyParticipants = only(takesPart, "Observers of a course can't see its live classes.");

/** Students and people who teach. */
export const seesClass = classRows.policy("is in the course of the class", onlyParticipants);

/** Instructors and teaching assistants. */
export const hostsClass = classRows.policy("teaches the course of the class", onlyStaff);
