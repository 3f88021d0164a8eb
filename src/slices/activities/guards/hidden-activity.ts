/** Applied after the policy of every operation and room, so that no kind can forget it. */

import { withReasons } from "#kernel/access/explain-policy.ts";
import { accessGuards } from "#kernel/access/guards.ts";
import { denyNotFound } from "#kernel/declare/policy.ts";
import { anyActivitiesById } from "../activity/rows.ts";
import { isVisibleToStudents } from "../activity/visibility.ts";

/** For a student, an activity that they can't see or that is for others doesn't exist. Neither does any row that is part of it. */
export const hiddenActivityGuard = accessGuards(async (decision, question) => {
  if (decision.activity === undefined) return decision;
  const { id, noun } = decision.activity;
  const { database } = question;
  const row = (await anyActivitiesById(database, [id])).get(id);
  const isHidden = row !== undefined && !(await isVisibleToStudents(database, row));
  return isHidden ? withReasons(denyNotFound(noun), decision) : decision;
});
