/** The tables of students who come in with nothing but a join code. */
import { integer, json, text } from "#kernel/declare/column.ts";
import { table } from "#kernel/declare/table.ts";
import { FirstCredential } from "#slices/identity/api.ts";

export const signUpTables = {
  /**
   * Someone who is waiting to be admitted. This row is all there is of them: without an account, they have no session, and every
   * policy treats them as a stranger. It's deleted when they are admitted or declined, or when it expires.
   */
  join_requests: table({
    columns: {
      id: text,
      course_id: text,
      /** The students' link that they came with. Null for the code. */
      link_id: text.orNull,
      name: text,
      /** Reserved for their account. */
      username: text,
      /** Not confirmed, so it's neither shown nor compared with anything. */
      email: text.orNull,
      credential: json(FirstCredential),
      /** The network that it came from. */
      place: text,
      expires_at: integer,
    },
    key: ["id"],
    unique: { join_requests_by_username: ["username"] },
    indexes: { join_requests_by_course: ["course_id", "id"], join_requests_by_end: ["expires_at"] },
    personal: ["name", "username", "email", "credential", "place"],
    person: { named: ["name", "email"], inView: true },
  }),

  /** An account that a course's code created. The row outlives the course, because a merge must still know that. */
  admissions: table({
    columns: { person_id: text, course_id: text, request_id: text },
    key: ["person_id"],
    outlivesCourse: true,
    indexes: { admissions_by_course: ["course_id"], admissions_by_request: ["request_id"] },
    personal: ["person_id"],
    person: {
      theirs: ["person_id"],
      shown: "The course that created the account",
      leaveOut: ["request_id"],
      whenMerged: "ended",
      inView: true,
    },
  }),
};
