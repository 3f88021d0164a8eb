/** What marks a school as a demo, and how scripts wait until it's complete. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { type Endpoint, jsonReply } from "#kernel/declare/endpoint.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { MissingDemoCourse } from "../schema.ts";
import type { IdentityTables } from "../tables.ts";
import { getSchool } from "./get-school.ts";
import { schoolId } from "./school.ts";

/** Marks the school as a demo, whose sign-in page lists these people's accounts. Must run in a transaction. */
export async function markAsDemo(database: Database, personIds: readonly string[]): Promise<void> {
  const db = tablesOf<IdentityTables>(database);
  await db.updateTable("school").set({ demo: true }).where("id", "=", schoolId).execute();
  for (const id of personIds)
    await db.updateTable("people").set({ demo: true }).where("id", "=", id).execute();
}

/** Replaces the list of courses that the demo doesn't have yet. Must run in a transaction. */
export async function setMissingDemoCourses(
  database: Database,
  courses: readonly MissingDemoCourse[],
): Promise<void> {
  await tablesOf<IdentityTables>(database)
    .updateTable("school")
    .set({ missing_demo_courses: [...courses] })
    .where("id", "=", schoolId)
    .execute();
}

/**
 * Answers 200 once the demo is complete, and 503 while courses are being added. If waiting won't help, the status is one
 * that clients don't retry: 409 if a course has failed, and 404 in a real school.
 */
export const demoReady: Endpoint = {
  path: "/demo/ready",
  methods: ["GET"],
  async handle({ call }) {
    const { isDemo, missingDemoCourses } = await call(getSchool, {});
    if (!isDemo) throw new Refusal("not_found", "This isn't a demo school.");
    const missing = missingDemoCourses.map(({ title }) => title);
    if (missing.length === 0) return jsonReply({ status: "complete", missing });
    return missingDemoCourses.every(({ hasFailed }) => hasFailed)
      ? jsonReply({ status: "failed", missing }, { status: 409 })
      : jsonReply({ status: "adding courses", missing }, { status: 503, headers: { "retry-after": "1" } });
  },
};
