import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import { instantField } from "#kernel/declare/instant-field.ts";
import type { ActivityChanges, ActivityCommand, ActivityRow } from "#slices/activities/api.ts";
import {
  categoryIdField,
  gradesOfSettings,
  recordAllFacts,
  saveCategory,
  saveChanges,
  setActivity,
} from "#slices/activities/api.ts";
import { versionField } from "#slices/courses/api.ts";
import { gameAssigned, gameUpdated } from "../events.ts";
import { gameRoom } from "../live/room.ts";
import { gameRows, hostsGame } from "../policy.ts";
import { gameIdField, titleField } from "../schema.ts";
import { operation } from "../tables.ts";

/** Questions and rules can't change. To change them, create another game with `replayOf`. */
export const updateGame = operation({
  name: "games.updateGame",
  summary: "Renames a game, changes its due date, or adds it to the gradebook.",
  kind: "command",
  input: z.strictObject({
    gameId: gameIdField,
    version: versionField("the game"),
    title: titleField.optional(),
    isGraded: z.boolean().optional().meta({ description: "Whether it has a column in the gradebook." }),
    categoryId: categoryIdField,
    closesAt: instantField("end", "When homework is due.").nullable().optional(),
  }),
  output: z.object({ version: z.int() }),
  policy: hostsGame,
  refusals: { stale_version: "conflict" },
  changesGrades: gradesOfSettings,
  async handle(context) {
    const {
      input,
      found: { row },
      tx,
    } = context;
    await gameRows.requireVersion(tx, row, input.version);
    const { title, isGraded = row.graded, closesAt } = input;
    if (closesAt != null && row.pace !== "homework")
      throw invalidField("closesAt", "Only homework has a due date.");
    if (isGraded && row.practice_of !== null)
      throw invalidField("isGraded", "Practice can be played many times, so it can't be graded.");
    await saveCategory(context, row, input.categoryId);
    if (isGraded !== row.graded) {
      await setActivity(tx, row.id, { graded: isGraded });
      await recordAllFacts(tx, row.id);
      await gameRoom.reload(tx, row.id);
    }
    return changeGame(context, row, { title, closesAt });
  },
});

/** Saves what all activities have, with the game's events. Returns its new version. */
export async function changeGame(command: ActivityCommand, row: ActivityRow, changes: ActivityChanges) {
  const { version, title, published } = await saveChanges(command, row, changes);
  const facts = { gameId: row.id, courseId: row.course_id };
  if (title !== row.title) await gameRoom.reload(command.tx, row.id);
  command.emit(gameUpdated, facts);
  if (published && !row.published && row.closes_at !== null) command.emit(gameAssigned, facts);
  return { version };
}
