/** Applied after the policy of every operation and room, so that no slice can forget it. */

import { withReasons } from "#kernel/access/explain-policy.ts";
import { accessGuards } from "#kernel/access/guards.ts";
import { denyNotFound } from "#kernel/declare/policy.ts";
import { notAssignedTo } from "../assign/look-ups.ts";

/** For a student, what is assigned to others doesn't exist. Neither does any row that is part of it. */
export const assignedGuard = accessGuards(async (decision, question) => {
  if (decision.activity === undefined) return decision;
  const { id, courseId, noun } = decision.activity;
  const isForOthers = (await notAssignedTo(question, [courseId])).includes(id);
  return isForOthers ? withReasons(denyNotFound(noun), decision) : decision;
});
