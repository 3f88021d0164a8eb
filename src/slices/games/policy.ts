/** Who may see, host and play games. Observers of a course see none. */
import { activityRows } from "#slices/activities/api.ts";
import { only, takesPart, teaches } from "#slices/courses/api.ts";
import type { GamesTables } from "./tables.ts";

/** The games of a course. */
export const gameRows = activityRows<GamesTables>()({ table: "games", noun: "game", idField: "gameId" });

/** The rule for everyone who studies or teaches in the course. */
export const onlyParticipants = only(takesPart, "Observers of a course can't see its games.");

/** Students and people who teach. They see a game's title and settings, but not its questions. */
export const seesGame = gameRows.policy("is in the game's course", onlyParticipants);

/** Instructors and teaching assistants. */
export const hostsGame = gameRows.policy(
  "teaches the game's course",
  only(teaches, "Only people who teach the course can do this."),
);

/** Students, and people who teach and want to try it. */
export const playsHomework = gameRows.policy("is in the course of the homework game", onlyParticipants, {
  exists: ({ row }) => row.pace === "homework",
});
