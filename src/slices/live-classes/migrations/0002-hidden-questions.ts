/** Lets moderators hide questions. */
import type { Migration } from "#engines/store/port.ts";

export const hiddenQuestions: Migration = {
  name: "live-classes/0002-hidden-questions",
  up: (schema) => [schema.alterTable("live_class_questions").addColumn("hidden_at", "integer")],
};
