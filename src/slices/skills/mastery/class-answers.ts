/** Goes through all answers of a class in small batches, to count difficulties and to train the model. */
import { setImmediate } from "node:timers/promises";
import { studentIdsOf } from "#slices/courses/api.ts";
import type { ExampleSource } from "#slices/predictions/api.ts";
import { countAnswers } from "../model/difficulty.ts";
import { loadPersonalized } from "../personalization/opt-outs.ts";
import type { AnswerCounts } from "../stored-values.ts";
import { loadSkillAssigner, type SkillEvidence, shownEvidence } from "./evidence.ts";

/** How many students' answers are loaded together. With 1,000 answers each, a batch takes about 50 ms. */
export const studentsAtOnce = 5;

/** With fewer, a student could work out from their own mastery how a classmate did. */
const countedStudentsMin = 5;

type SkillAnswer = SkillEvidence & { readonly credit: number };

/** Yields each student's answers, oldest first. Students who have turned personalization off are left out. */
export async function* classAnswers(
  { read, slices, asOf }: ExampleSource,
  courseId: string,
): AsyncGenerator<{ readonly studentId: string; readonly answers: readonly SkillAnswer[] }> {
  const { assign, all } = await read(async (database) => {
    const isPersonalized = await loadPersonalized(database);
    const ids = [...(await studentIdsOf(database, courseId))].filter(isPersonalized);
    return { assign: await loadSkillAssigner(database, courseId), all: ids.sort() };
  });
  for (let start = 0; start < all.length; start += studentsAtOnce) {
    const studentIds = all.slice(start, start + studentsAtOnce);
    const students = await read((database) =>
      shownEvidence(database, { slices, courseId, studentIds, now: asOf }),
    );
    for (const [studentId, { evidence }] of students)
      yield {
        studentId,
        answers: assign(evidence).filter(
          (observation): observation is SkillAnswer => observation.credit !== null,
        ),
      };
    await setImmediate();
  }
}

/** The class's answers in each skill that enough students have answered. */
export async function countClassAnswers(
  source: ExampleSource,
  courseId: string,
): Promise<Map<string, AnswerCounts>> {
  const counts = new Map<string, AnswerCounts>();
  for await (const { answers } of classAnswers(source, courseId)) countAnswers(counts, answers);
  return new Map([...counts].filter(([, { students }]) => students >= countedStudentsMin));
}
