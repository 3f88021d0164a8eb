/** Connects a course on a platform to one here. Everyone who comes from there is then enrolled with their role. */

import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { allowIf, both, type Policy } from "#kernel/declare/policy.ts";
import { serverText } from "#kernel/declare/server-text.ts";
import { courseIdField, courseRow, idField, manages, managesCourse, only } from "#slices/courses/api.ts";
import { updateLaunch } from "../launches/launches.ts";
import { claim } from "../protocol/claims.ts";
import { type LtiTables, operation } from "../tables.ts";
import { cameByLaunch, contextTitle } from "./arrival.ts";
import type { Incoming } from "./launch-message.ts";

const connectionsPerCourseMax = 50;

const teachesBoth: Policy<{ readonly launchId: string; readonly courseId: string }, Incoming> = {
  claim: "manages the course, and came by this launch as an instructor",
  async decide(question) {
    const here = await managesCourse.decide(question);
    if (!here.allowed) return here;
    const there = await cameByLaunch.decide(question);
    if (!there.allowed) return there;
    const isInstructor = allowIf(there.found.role === "instructor", "Only instructors can connect a course.");
    return both(there, both(here, isInstructor));
  },
};

export const connectCourse = operation({
  name: "lti.connectCourse",
  summary: "Connects the course in another LMS that you've come from to one of yours here.",
  kind: "command",
  input: z.strictObject({ launchId: idField("the launch"), courseId: courseIdField }),
  output: z.object({ connectionId: z.string() }),
  policy: teachesBoth,
  refusals: { already_connected: "conflict", too_many_connections: "failed_precondition" },
  async handle({ input: { launchId, courseId }, found, tx, newId }) {
    if (found.connection !== null)
      throw new Refusal("already_connected", "This course was connected in the meantime.", {
        kind: "conflict",
      });
    const others = await tx
      .selectFrom("lti_contexts")
      .select("id")
      .where("course_id", "=", courseId)
      .execute();
    if (others.length >= connectionsPerCourseMax)
      throw new Refusal(
        "too_many_connections",
        `At most ${connectionsPerCourseMax} courses can be connected to one.`,
      );
    const id = newId();
    await tx
      .insertInto("lti_contexts")
      .values({
        id,
        course_id: courseId,
        platform_id: found.platform.id,
        context_id: found.message[claim.context].id,
        title: contextTitle(found),
      })
      .execute();
    await updateLaunch(tx, launchId, { course_id: courseId });
    return { connectionId: id };
  },
});

export const listConnections = operation({
  name: "lti.listConnections",
  summary: "Lists the courses in other LMSs that are connected to a course.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({
    items: z.array(
      z.object({
        connectionId: z.string(),
        platformName: z.string(),
        title: z.string(),
        problem: serverText.nullable().meta({ description: "Why grades can't be sent there right now." }),
      }),
    ),
  }),
  policy: managesCourse,
  async handle({ input: { courseId }, db }) {
    const rows = await db
      .selectFrom("lti_contexts")
      .innerJoin("lti_platforms", "lti_platforms.id", "lti_contexts.platform_id")
      .select(["lti_contexts.id as connectionId", "name as platformName", "title"])
      .where("course_id", "=", courseId)
      .orderBy("lti_contexts.id")
      .execute();
    const failing = await db
      .selectFrom("lti_passbacks")
      .select(["connection_id", "problem"])
      .where("course_id", "=", courseId)
      .where("problem", "is not", null)
      .execute();
    const problems = new Map(failing.map((row) => [row.connection_id, row.problem]));
    return { items: rows.map((row) => ({ ...row, problem: problems.get(row.connectionId) ?? null })) };
  },
});

const connectionRows = courseRow<LtiTables>()({
  table: "lti_contexts",
  noun: "connection",
  idField: "connectionId",
});

/** `sendScores` deletes its passbacks when it finds that they have no connection. */
export const disconnectCourse = operation({
  name: "lti.disconnectCourse",
  summary: "Disconnects a course in another LMS. People who have joined stay, and no more grades are sent.",
  kind: "command",
  input: z.strictObject({ connectionId: idField("the connection") }),
  output: z.object({}),
  policy: connectionRows.policy(
    "manages the connection's course, archived or not",
    only(manages, "Only instructors of the course can do this."),
    { evenIfArchived: true },
  ),
  async handle({ found: { row }, tx }) {
    await tx.deleteFrom("lti_contexts").where("id", "=", row.id).execute();
    return {};
  },
});
