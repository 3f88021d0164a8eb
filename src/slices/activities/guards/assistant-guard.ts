/** Applies the limits of teaching assistants to each of their commands. */

import { changeGuards } from "#kernel/access/guards.ts";
import { manages, permittedCourses, teaches } from "#slices/courses/api.ts";
import { allActivitiesIn } from "../activity/rows.ts";
import { watchSettings } from "./assistant-limits.ts";
import { watchRecords } from "./assistant-records.ts";
import { watchAwaitedWork } from "./awaited-work.ts";
import { loadWasStarted } from "./started-work.ts";
import { watchExtensions } from "./used-extensions.ts";

export const assistantGuard = changeGuards(
  async (permission, question, { leavesWorkAlone, assistantsMay }, watchRows) => {
    const { actor, database } = question;
    if (actor.kind !== "person" || (leavesWorkAlone && assistantsMay === "give grades")) return [];
    const courseIds = await permittedCourses(
      permission,
      question,
      (access) => teaches(access) && !manages(access),
    );
    if (courseIds.length === 0) return [];
    const work = new Map((await allActivitiesIn(database, courseIds)).map((row) => [row.id, row]));
    const command = {
      question,
      assistantId: actor.personId,
      work,
      wasStarted: await loadWasStarted(question, work),
    };
    const checks = [watchExtensions(command, watchRows)];
    if (!leavesWorkAlone)
      for (const courseId of courseIds) checks.push(await watchSettings(command, courseId));
    if (!leavesWorkAlone || assistantsMay === "give extensions")
      for (const courseId of courseIds) checks.push(await watchAwaitedWork(command, courseId, watchRows));
    if (assistantsMay !== "give grades" && assistantsMay !== "give extensions")
      checks.push(await watchRecords(command, watchRows, { sortsPapers: assistantsMay === "sort papers" }));
    return checks;
  },
);
