/** What students do on a school day, as the requests that their pages send. */
import type { JsonObject } from "#base/json.ts";
import { dayMs } from "#base/time-units.ts";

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

interface Question {
  readonly item: { readonly options: readonly { readonly id: string }[] };
}

/** What a user's page remembers between actions. */
export interface Progress {
  attempt: { readonly attemptId: string; readonly questions: readonly Question[] } | null;
  answers: number;
}

/** Sends requests as one user. Both throw if the server refuses for good. */
export interface Client {
  get<Output>(path: string, query?: Readonly<Record<string, string | number>>): Promise<Output>;
  post<Output>(path: string, input: JsonObject): Promise<Output>;
}

interface Action {
  /** Out of 100 actions. */
  readonly share: number;
  run(client: Client, course: Course, progress: Progress): Promise<unknown>;
}

/** Of each quiz. */
export const questionCount = 3;

const tutorQuestions = [
  "Why is the edge of a shadow blurred?",
  "How did Eratosthenes measure the Earth?",
  "What causes the seasons?",
  "Why does the Moon have phases?",
];
const anyOf = (list: readonly string[]) => list[Math.floor(Math.random() * list.length)] ?? "";

export const actions = {
  home: {
    share: 25,
    run: ({ get }) =>
      Promise.all([
        get("progress/get-today"),
        get("practice/get-next-step"),
        get("calendar/get-calendar", { from: Date.now(), to: Date.now() + 7 * dayMs }),
      ]),
  },
  read: {
    share: 40,
    async run({ get, post }, { materialIds }) {
      const materialId = anyOf(materialIds);
      await get("materials/get-material", { materialId });
      await post("materials/record-reading", { materialId });
    },
  },
  answer: {
    share: 30,
    async run({ get, post }, { quizId }, progress) {
      if (progress.attempt === null) {
        const { attemptId } = await post<{ attemptId: string }>("quizzes/start-attempt", { quizId });
        const { questions } = await get<{ questions: Question[] }>("quizzes/get-attempt", { attemptId });
        progress.attempt = { attemptId, questions };
      }
      const { attemptId, questions } = progress.attempt;
      const sequence = ++progress.answers;
      const position = sequence % questionCount;
      const optionIds = [anyOf(questions[position]?.item.options.map(({ id }) => id) ?? [])];
      await post("quizzes/save-answer", { attemptId, position, sequence, response: { optionIds } });
    },
  },
  submit: {
    share: 2,
    async run({ get, post }, { assignmentId }) {
      type Draft = { version: number };
      const { draft } = await get<{ draft: Draft }>("assignments/get-my-submission", { assignmentId });
      const text = `What I found at ${Date.now()}. `.repeat(50);
      const saved = await post<Draft>("assignments/save-draft", {
        assignmentId,
        text,
        version: draft.version,
      });
      await post("assignments/submit-draft", { assignmentId, version: saved.version });
    },
  },
  ask: {
    share: 3,
    // The number keeps the question out of the cache of embeddings.
    run: ({ post }, { courseId }) =>
      post("tutor/ask-llm", {
        courseId,
        question: `${anyOf(tutorQuestions)} (${Math.floor(Math.random() * 1e6)})`,
      }),
  },
} as const satisfies Record<string, Action>;

export type ActionName = keyof typeof actions;
export const actionNames = Object.keys(actions) as ActionName[];

const weighted = actionNames.flatMap((name) => Array.from({ length: actions[name].share }, () => name));

/** One of the actions, by their shares. */
export function randomAction(): ActionName {
  return anyOf(weighted) as ActionName;
}
