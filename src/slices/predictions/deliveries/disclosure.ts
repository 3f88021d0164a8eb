/** Decides what an event may say outside the school's servers. The log itself is only read by Lyceum. */
import type { JsonObject } from "#base/json.ts";
import type { LoggedEvent } from "#kernel/declare/event.ts";

/** The fields that say who an event is about, best first. */
const personFields = ["studentId", "studentIds", "personId"];

/**
 * Fields that are never sent out. Only instructors may know who asked a question, and graders could use the other ids to link
 * anonymous work to a student.
 */
const secretFields = ["askerId", "mentionedIds", "recipientId", "submissionId", "workId", "regradeRequestId"];

/** An accommodation suggests a disability. The time of a grade would tell a grader whose anonymous work it was. */
const impersonalTypes = new Set(["quiz.accommodation-granted", "submission.graded", "submission.withdrawn"]);

/** How someone studies on their own. Unlike a submission or a grade, it's only of use for analyzing them. */
const studyTypes = new Set(["material.read", "practice_question.answered", "mastery.updated"]);

/** Events of direct messages would show who writes to whom. The time of a moderation case points to its post. */
export function mayLeave({ type, data }: LoggedEvent): boolean {
  return data.roomKind !== "direct" && !type.startsWith("moderation_case.");
}

/** The ids of the people that an event is about. */
export function peopleIn(data: JsonObject): string[] {
  return (
    personFields
      .map((field) => [data[field]].flat().filter((id) => typeof id === "string"))
      .find((ids) => ids.length > 0) ?? []
  );
}

/** The event without the ids that must stay inside. `optedOut` has people who turned personalization off. */
export function disclosed(event: LoggedEvent, optedOut: ReadonlySet<string>): LoggedEvent {
  const { type, data } = event;
  const hidesPeople =
    data.hidesNames === true ||
    impersonalTypes.has(type) ||
    (studyTypes.has(type) && peopleIn(data).some((id) => optedOut.has(id)));
  const hidden = hidesPeople ? [...secretFields, ...personFields] : secretFields;
  return {
    ...event,
    data: Object.fromEntries(Object.entries(data).filter(([field]) => !hidden.includes(field))),
  };
}
