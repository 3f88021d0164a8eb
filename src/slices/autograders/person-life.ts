/** A student's results in the export of their data. They are erased with the submission (`runs/follow-submissions.ts`). */

import { gather } from "#kernel/contributions/point.ts";
import { personLifeFor, personSectionFor } from "#kernel/declare/person-life.ts";
import { isVisibleToStudents } from "#slices/activities/api.ts";
import { loadHistory, loadSubmitters, reviewedAssignments } from "#slices/assignments/api.ts";
import { coursesTakenBy } from "#slices/courses/api.ts";
import { reachOf, shownRun } from "./results.ts";
import { runOf } from "./rows.ts";
import type { AutogradersTables } from "./tables.ts";

const resultsSection = personSectionFor<AutogradersTables>()({
  name: "test-results",
  title: "Test results",
  async page({ db, personId, now }, { limit, offset }) {
    const courseIds = (await coursesTakenBy(db, [personId])).map(({ courseId }) => courseId);
    const tested = await db
      .selectFrom("autograders")
      .select("assignment_id")
      .where("course_id", "in", ["", ...courseIds])
      .execute();
    const assignments = await reviewedAssignments(
      db,
      tested.map((row) => row.assignment_id),
    );
    const rows = await gather([...assignments.values()], async (assignment) => {
      if (!(await isVisibleToStudents(db, assignment.row))) return [];
      const [{ submissionId = null } = {}] = await loadSubmitters(db, assignment, [personId]);
      const history = submissionId === null ? null : await loadHistory(db, submissionId, personId);
      const latest = history?.attempts.at(-1);
      const run = latest && (await runOf(db, latest));
      if (!history || !run) return [];
      const { score, failure, tests, output } = shownRun(
        run,
        await reachOf({ database: db, now }, history, run.attempt),
      );
      return [
        { title: assignment.row.title, attempt: run.attempt, score, failure, tests, output: output.text },
      ];
    });
    return { rows: rows.slice(offset, offset + limit) };
  },
});

export const autogradersPerson = personLifeFor<AutogradersTables>()({ sections: [resultsSection] });
