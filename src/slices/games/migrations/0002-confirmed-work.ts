/** Which graded work a game may reveal. Games from before only know when that was confirmed. */
import type { Migration } from "#engines/store/port.ts";

export const confirmedWork: Migration = {
  name: "games/0002-confirmed-work",
  up: (schema) => [schema.alterTable("games").addColumn("confirmed_work", "text")],
};
