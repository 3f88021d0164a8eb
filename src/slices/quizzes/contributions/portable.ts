/** Quizzes in imports and exports. Their questions are content of their own, and are imported first. */

import { emptyPortableItem, type PortableItem, portableKindFor } from "#contributions/portable.ts";
import { activitiesIn } from "#slices/activities/api.ts";
import { courseImageExporter, importCourseImages } from "#slices/courses/api.ts";
import { changedSettings } from "../quiz/changes.ts";
import { insertQuiz, newQuizRow } from "../quiz/create-quiz.ts";
import { removeQuiz } from "../quiz/delete-quiz.ts";
import { partsField } from "../quiz/part-schema.ts";
import { readinessOf } from "../quiz/parts.ts";
import { quizzesIn, settingsOf } from "../quiz/quizzes.ts";
import { defaultSettings, instructionsLengthMax, QuizSettings } from "../quiz/settings-schema.ts";
import { quizSubject } from "../subjects.ts";
import type { QuizzesTables } from "../tables.ts";

const NewQuiz = QuizSettings.partial().extend({ parts: partsField.default([]) });

function quizIn({ title, settings }: PortableItem) {
  const { parts, ...given } = NewQuiz.parse(settings);
  return { ...changedSettings({ ...defaultSettings, title }, given), title, parts };
}

export const portableQuizzes = portableKindFor<QuizzesTables>()({
  kind: "quiz",
  textLengthMax: instructionsLengthMax,
  path: quizSubject.path,
  check: (item) => void quizIn(item),
  async add(step, item) {
    const draft = await newQuizRow(step, item.id, { ...quizIn(item), courseId: step.courseId });
    // A quiz that students couldn't take stays a draft, where its page says what is missing.
    const isPublished = item.isPublished && (await readinessOf(step.tx, draft)).problems.length === 0;
    const instructions = await importCourseImages(step, item);
    const parts = JSON.parse(await importCourseImages(step, { ...item, text: JSON.stringify(draft.parts) }));
    await insertQuiz(step, { ...draft, instructions, parts, published: isPublished });
  },
  remove: (step, quizId) => removeQuiz(step, quizId, step.courseId),
  existing: (db, courseId) => activitiesIn(db, [courseId], quizSubject.kind),
  async list(db, courseId) {
    const withImages = await courseImageExporter(db, courseId);
    return (await quizzesIn(db, [courseId])).map((row) => {
      const { title, instructions, ...settings } = settingsOf(row);
      const parts = row.parts.map(({ partId: _, slots, ...part }) => ({
        ...part,
        slots: slots.map(({ slotId: _, ...slot }) => slot),
      }));
      // Each part has instructions too.
      const [shown, shownParts] = [withImages(instructions), withImages(JSON.stringify(parts))];
      return {
        ...emptyPortableItem,
        id: row.id,
        title,
        text: shown.text,
        images: [...new Set([...shown.images, ...shownParts.images])],
        isPublished: row.published,
        settings: { ...settings, parts: JSON.parse(shownParts.text) },
      };
    });
  },
});
