/** A confirmed sheet, for tests. */

import type { Clock } from "#base/clock.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { TestKernel } from "#kernel/testing.ts";
import type { ProblemsTables } from "./tables.ts";

/** Gives a course one problem with one part, without waiting for the jobs that read and cut a file. */
export async function buildProblem(
  { kernel, clock }: Pick<TestKernel, "kernel"> & { readonly clock: Clock },
  courseId: string,
  by: string,
  name = "cells",
) {
  const [sheetId, problemId] = [`${name}sheet`.padEnd(20, "0"), name.padEnd(20, "0")];
  const text = "A cell divides three times. How many cells are there?";
  const part = {
    partId: 1,
    label: "",
    statement: "",
    hint: "Each division doubles them.",
    answer: "8",
    text,
  };
  await kernel.store.write(async ({ database }) => {
    const db = tablesOf<ProblemsTables>(database);
    await db
      .insertInto("problem_sheets")
      .values({
        ...{ id: sheetId, course_id: courseId, title: "Sheet 1", module_id: "", activity_id: null },
        ...{
          material_ids: null,
          earlier_hashes: null,
          removed_marks: null,
          last_mark_id: 0,
          is_released: false,
        },
        ...{ state: "confirmed", failure: "", marks: [], texts: null, problem_strips: 1, solution_strips: 0 },
        ...{ job_token: null, removed_at: null, version: 1, updated_by: by, updated_at: clock.now() },
      })
      .execute();
    await db
      .insertInto("problems")
      .values({
        ...{ id: problemId, course_id: courseId, sheet_id: sheetId, mark_id: 1, position: 0, label: "1" },
        ...{ text, statement: text, part_count: 1, picture_texts: null, needs_key_review: false },
        parts: [{ ...part, steps: ["Double three times."], solutionText: "Double three times." }],
      })
      .execute();
  });
  return { sheetId, problemId, partId: part.partId };
}
