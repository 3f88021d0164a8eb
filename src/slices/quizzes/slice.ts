/** Quizzes, attempts and results. */
import type { Slice } from "#kernel/declare/slice.ts";
import { quizzesLife } from "./course-life.ts";
import { quizzes } from "./migrations/0001-quizzes.ts";
import { quizzesPerson } from "./person-life.ts";
import { quizzesTables } from "./tables.ts";

export const quizzesSlice = {
  name: "quizzes",
  grpcService: "QuizzesService",
  summary: "Quizzes, attempts and results.",
  operations: [],
  migrations: [quizzes],
  tables: quizzesTables,
  course: quizzesLife,
  person: quizzesPerson,
} as const satisfies Slice;
