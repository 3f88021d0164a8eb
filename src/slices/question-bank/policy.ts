/** The bank has the keys, so only people who teach the course can open it. */
import { allow, both, denyNotFound, type Policy } from "#kernel/declare/policy.ts";
import { courseRow, isCourseStaff, teaches } from "#slices/courses/api.ts";
import type { QuestionBankTables } from "./tables.ts";

/** Instructors and teaching assistants of the course. */
export const editsBank = isCourseStaff;

/** The items of a course, including archived ones. */
export const itemRows = courseRow<QuestionBankTables>()({
  table: "items",
  noun: "question",
  idField: "itemId",
});

/** Instructors and teaching assistants of the item's course. */
export const editsItem = itemRows.policy("teaches the question's course", ({ access }) =>
  teaches(access) ? allow : denyNotFound("question"),
);

/** People who teach both courses. The source is only read, so it can be archived. */
export const editsBothBanks: Policy<{ readonly courseId: string; readonly fromCourseId: string }, unknown> = {
  claim: "teaches both courses",
  async decide(question) {
    const target = await editsBank.decide(question);
    if (!target.allowed) return target;
    const source = await editsBank.decide({ ...question, input: { courseId: question.input.fromCourseId } });
    return both(target, source.allowed ? { ...source, closed: target.closed } : source);
  },
};

const importRows = courseRow<QuestionBankTables>()({
  table: "item_imports",
  noun: "import",
  idField: "importId",
});

/** Everyone who teaches the course, no matter who uploaded the file. */
export const editsBankOfImport = importRows.policy("teaches the import's course", ({ access }) =>
  teaches(access) ? allow : denyNotFound("import"),
);
