/** What students do on a school day, as the requests that their pages send. */
import { pages } from "./pages.ts";
import type { Tab } from "./tab.ts";

export interface Course {
  readonly courseId: string;
  readonly materialIds: readonly string[];
  /** Still open, and takes text. */
  readonly assignmentId: string;
  readonly quizId: string;
}

export interface User {
  readonly token: string;
  readonly course: Course;
}

/** What a user's page remembers between actions. */
export interface Progress {
  attemptId: string | null;
  questions: readonly { readonly item: { readonly options: readonly { readonly id: string }[] } }[];
  answers: number;
}

interface Action {
  /** Out of 100 actions. 0 for those that only single measurements use. */
  readonly share: number;
  run(tab: Tab, course: Course, progress: Progress): Promise<unknown>;
}

/** The number of questions in each quiz. */
export const questionCount = 5;

const tutorQuestions = [
  "Why is the edge of a shadow blurred?",
  "How did Eratosthenes measure the Earth?",
  "What causes the seasons?",
  "Why does the Moon have phases?",
];
const anyOf = (list: readonly string[]) => list[Math.floor(Math.random() * list.length)] ?? "";

export const tabId = "the-tab-of-the-crowd";

async function startAttempt(tab: Tab, { quizId }: Course, progress: Progress) {
  const { attemptId } = await tab.command<{ attemptId: string }>("quizzes.startAttempt", {
    quizId,
    tab: tabId,
  });
  progress.attemptId = attemptId;
  const input = { attemptId, tab: tabId };
  progress.questions = (
    await tab.read<Pick<Progress, "questions">>({ read: "quizzes.getAttempt", input })
  ).questions;
  return input;
}

async function startQuiz(tab: Tab, course: Course, progress: Progress) {
  await tab.follow(pages.attempt(course.courseId, await startAttempt(tab, course, progress)));
}

async function answer(tab: Tab, course: Course, progress: Progress) {
  if (progress.attemptId === null) await startQuiz(tab, course, progress);
  const position = progress.answers++ % questionCount;
  await tab.command("quizzes.saveAnswer", {
    attemptId: progress.attemptId,
    tab: tabId,
    position,
    sequence: Date.now(),
    response: { optionIds: [anyOf(progress.questions[position]?.item.options.map(({ id }) => id) ?? [])] },
  });
}

type Draft = { readonly version: number };

/** Pastes a text and presses Submit. The page of an older version saved the text first. */
export async function submitText(tab: Tab, { assignmentId }: Pick<Course, "assignmentId">) {
  const read = { read: "assignments.getMySubmission", input: { assignmentId } };
  const { version } = (tab.shows<{ draft: Draft }>(read.read) ?? (await tab.read<{ draft: Draft }>(read)))
    .draft;
  const input = { assignmentId, version, text: `What I found at ${Date.now()}. `.repeat(50) };
  if (await tab.submitsText()) return tab.command("assignments.submitDraft", input);
  await tab.command("assignments.saveDraft", input);
  // It loaded the draft for the page, and then again for its version.
  await tab.read(read);
  const { draft } = await tab.read<{ draft: Draft }>(read);
  return tab.command("assignments.submitDraft", { assignmentId, version: draft.version });
}

export async function markNotificationsRead(tab: Tab, opened: readonly string[]) {
  const unread = tab.shows<{ subjectIds: string[] }>("notifications.countNotifications")?.subjectIds;
  const subjectIds = opened.filter((id) => unread?.includes(id));
  if (subjectIds.length > 0) await tab.command("notifications.markNotificationsRead", { subjectIds });
}

type Suggestion = { isLogged: boolean; step: Record<"courseId" | "stepId" | "reason", string> | null };

/** The home page and courses are opened in a new tab, and the other pages inside the app. */
export const actions = {
  home: {
    share: 25,
    async run(tab) {
      await tab.open(pages.home());
      if (tab.shows<{ recordsVisit: boolean }>("progress.getToday")?.recordsVisit)
        await tab.command("progress.recordVisit", {});
      const next = tab.shows<Suggestion>("practice.getNextStep");
      if (next?.step == null || next.isLogged) return;
      const { courseId, stepId, reason } = next.step;
      await tab.command("practice.recordSuggestion", { courseId, stepId, reason, outcome: "shown" });
    },
  },
  course: {
    share: 10,
    async run(tab, { courseId }) {
      await tab.open(pages.course(courseId));
      await markNotificationsRead(tab, [courseId]);
    },
  },
  read: {
    share: 30,
    async run(tab, { courseId, materialIds }) {
      const materialId = anyOf(materialIds);
      await tab.follow(pages.material(courseId, materialId));
      await markNotificationsRead(tab, [courseId, materialId]);
      await tab.command("materials.recordReading", { materialId });
    },
  },
  answer: { share: 30, run: answer },
  submit: {
    share: 2,
    async run(tab, course) {
      await tab.follow(pages.assignment(course.courseId, course.assignmentId));
      await markNotificationsRead(tab, [course.courseId, course.assignmentId]);
      await submitText(tab, course);
      await tab.refresh();
    },
  },
  ask: {
    share: 3,
    async run(tab, { courseId }) {
      await tab.follow(pages.tutor(courseId));
      // The number keeps the question out of the cache of embeddings.
      await tab.command("tutor.askLlm", {
        courseId,
        question: `${anyOf(tutorQuestions)} (${Math.floor(Math.random() * 1e6)})`,
      });
    },
  },
  startQuiz: { share: 0, run: startQuiz },
  /** Without a page, so that every repeated read is someone else's. */
  submitUnseen: { share: 0, run: submitText },
  /** Without the page, and without a pause. */
  takeQuiz: {
    share: 0,
    async run(tab, course, progress) {
      const held = await startAttempt(tab, course, progress);
      for (let count = 0; count < questionCount; count++) await answer(tab, course, progress);
      await tab.command("quizzes.submitAttempt", held);
    },
  },
} as const satisfies Record<string, Action>;

export type ActionName = keyof typeof actions;
const actionNames = Object.keys(actions) as ActionName[];

const weighted = actionNames
  .filter((name) => name !== "answer")
  .flatMap((name) => Array.from({ length: actions[name].share }, () => name));

/** Whether the user at this place in the crowd sits in a quiz, and does nothing else. */
export const takesQuiz = (place: number): boolean => place % 10 < actions.answer.share / 10;

/** What one of the others does next, by the shares of the actions. */
export function randomAction(): ActionName {
  return anyOf(weighted) as ActionName;
}
