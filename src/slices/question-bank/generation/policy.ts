/** Drafts show their keys and can quote unpublished materials, so they're only for people who teach the course. */
import { allow, denyNotFound } from "#kernel/declare/policy.ts";
import { courseRow, teaches } from "#slices/courses/api.ts";
import type { QuestionBankTables } from "../tables.ts";

const noun = "set of drafts";
const generationRows = courseRow<QuestionBankTables>()({
  table: "item_generations",
  noun,
  idField: "generationId",
});
const draftRows = generationRows.child({
  table: "item_drafts",
  noun: "draft",
  idField: "draftId",
  parentId: (row) => row.generation_id,
});

/** Instructors and teaching assistants of the course. */
export const reviewsGeneration = generationRows.policy("teaches the course of the drafts", ({ access }) =>
  teaches(access) ? allow : denyNotFound(noun),
);

/** The same for one draft. */
export const reviewsDraft = draftRows.policy("teaches the draft's course", ({ access }) =>
  teaches(access) ? allow : denyNotFound("draft"),
);
