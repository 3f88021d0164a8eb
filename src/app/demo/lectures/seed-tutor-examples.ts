/** Stores the example conversations for Mira. Their citations come from the indexed slides, so that they open. */
import { present } from "#base/assert.ts";
import { materialSubject } from "#slices/materials/api.ts";
import type { Chunk } from "#slices/tutor/pipeline/chunks.ts";
import type { DemoCaller } from "../demo-caller.ts";
import { people } from "../school.ts";
import type { Instructor } from "./instructor.ts";
import { tutorExamples } from "./tutor-examples.ts";

const { kind } = materialSubject;

export async function seedTutorExamples(caller: DemoCaller, instructor: Instructor): Promise<void> {
  const { kernel } = caller;
  const { courseId } = instructor;
  const all = await slidesOf(instructor);
  for (const { title, isGraded, turns } of tutorExamples) {
    const conversationId = kernel.newId(Date.now());
    for (const [at, { question, answer, slides }] of turns.entries()) {
      const cited = slides.map((name) =>
        present(
          all.find(({ heading }) => heading === name),
          `the slide ${name}`,
        ),
      );
      const chunks: Chunk[] = [
        ...cited.map((slide, index) => ({
          citation: { ...slide, number: index + 1, role: "source" as const },
        })),
        { explanation: answer },
        { verdict: { outcome: isGraded ? "hint" : "written", offersInstructor: false, isExample: true } },
      ];
      await kernel.callAs({ kind: "system", name: "demo" }, "tutor.storeTurn", {
        turnId: kernel.newId(Date.now()),
        conversationId,
        isFirst: at === 0,
        courseId,
        personId: caller.idOf(people.mira.email),
        // No student asked this, so it stays out of the instructor's insights.
        byStudent: false,
        question,
        selection: "",
        chunks: JSON.stringify(chunks),
        sources: cited.map(({ sourceId }) => ({ kind, sourceId, version: "" })),
        durationMs: 0,
      });
    }
    await caller.call(people.mira.email, "tutor.renameConversation", { conversationId, title });
  }
}

async function slidesOf({ call, courseId, until }: Instructor) {
  const { items } = await call("materials.getCourseContents", { courseId });
  const decks = await Array.fromAsync(items, async ({ materialId: sourceId, title }) => {
    const passages = await until(
      "search.readPassages",
      { courseId, sourceId },
      (read) => read.items.length > 0,
    );
    return passages.items.map(({ place, heading, path }) => ({
      kind,
      sourceId,
      title,
      place,
      heading,
      quote: heading,
      path,
    }));
  });
  return decks.flat();
}
