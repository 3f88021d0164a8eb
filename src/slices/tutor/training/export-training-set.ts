import { z } from "zod";
import { hourMs } from "#base/time-units.ts";
import { approvedAnswers } from "#contributions/approved-answers.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import { logDisclosureOutside, logDisclosures } from "#slices/consent/api.ts";
import { courseIdField, liveCourseIds } from "#slices/courses/api.ts";
import { namesAround, Redactor, refusingIn } from "#slices/language-models/api.ts";
import { materialSubject, openToAllStudents } from "#slices/materials/api.ts";
import { retrieve } from "#slices/search/api.ts";
import { excerptsOf } from "../quotation/excerpts.ts";
import { operation } from "../tables.ts";
import { trainingExample } from "./training-example.ts";

/** How many passages are fetched for each question. It's enough to have some left after dropping those that not all students can read. */
const passagesSearched = 8;

/**
 * One line of JSON for each approved answer: `{"messages":[{"role","content"},…]}`. It reads no conversation with the
 * tutor, and has no id, time or name of a course or person.
 */
export const exportTrainingSet = operation({
  name: "tutor.exportTrainingSet",
  summary:
    "Returns the answers that instructors approved, without personal data, for fine-tuning a chat model.",
  kind: "stream",
  deadlineMs: hourMs,
  input: z.strictObject({
    courseId: courseIdField.optional().meta({ description: "Only this course. Default: all." }),
  }),
  chunks: {
    progress: z.object({ done: z.int(), total: z.int() }).meta({ description: "How many courses are done." }),
    text: z.string().meta({ description: "The next part of the file. Joined, the parts are JSON Lines." }),
  },
  policy: hasRole("admin"),
  commands: [logDisclosures],
  refusals: { no_approved_answers: "failed_precondition" },
  examples: [{ summary: "Export the approved answers of all courses", input: {} }],
  async *handle({ input, actor, read, command, services, signal, now }) {
    const courseIds = (await read(liveCourseIds)).filter((id) => id === (input.courseId ?? id));
    // A copy of a course repeats its answers.
    const exported = new Set<string>();
    for (const [done, courseId] of courseIds.entries()) {
      if (done % Math.ceil(courseIds.length / 100) === 0)
        yield { progress: { done, total: courseIds.length } };
      const answers = await read(async (db) => {
        // The file leaves Lyceum, so it needs the same consent as a hosted model.
        const refusing = await refusingIn(db, courseId, true);
        const all = [];
        for (const list of approvedAnswers.of(services.slices)) all.push(...(await list(db, courseId)));
        return all.filter(({ studentIds }) => !studentIds.some((id) => refusing.has(id)));
      });
      if (answers.length === 0) continue;
      const personIds = answers.flatMap(({ studentIds }) => studentIds);
      await logDisclosureOutside({ read, command, now }, { kind: "training_set", personIds });
      const personId = actor.kind === "person" ? actor.personId : "";
      const redactor = new Redactor(await read((db) => namesAround(db, { personId, courseId })));
      for (const approved of answers) {
        signal.throwIfAborted();
        const key = `${approved.question}\n${approved.answer}`;
        if (exported.has(key)) continue;
        const question = approved.question.slice(0, 2_000);
        const wanted = { courseId, question, kinds: [materialSubject.kind], limit: passagesSearched };
        const { passages, idf } = await retrieve({ ...services, read, actor, now }, wanted);
        const materialIds = passages.map(({ sourceId }) => sourceId);
        const open = await read((db) => openToAllStudents(db, courseId, { materialIds, now }));
        const excerpts = excerptsOf(
          passages.filter(({ sourceId }) => open.has(sourceId)),
          { question, idf },
        );
        const line = JSON.stringify(trainingExample(approved, excerpts, redactor));
        yield { text: exported.size === 0 ? line : `\n${line}` };
        exported.add(key);
      }
    }
    if (exported.size === 0)
      throw new Refusal(
        "no_approved_answers",
        "There are no approved answers yet. Instructors can publish course answers, or answer questions that are shared with the class.",
      );
  },
});
