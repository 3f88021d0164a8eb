/** Everything that belongs to the tutor slice. */
import type { Slice } from "#kernel/declare/slice.ts";
import { tutorLife } from "./course-life.ts";
import { conversations } from "./migrations/0001-conversations.ts";
import { tutorPerson } from "./person-life.ts";
import { tutorTables } from "./tables.ts";

export const tutorSlice = {
  name: "tutor",
  grpcService: "LlmService",
  summary: "Answers questions from the materials of a course.",
  operations: [],
  migrations: [conversations],
  tables: tutorTables,
  course: tutorLife,
  person: tutorPerson,
} as const satisfies Slice;
