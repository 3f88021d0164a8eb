import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import { instantField } from "#kernel/declare/instant-field.ts";
import { versionField } from "#slices/courses/api.ts";
import { gameUpdated } from "../events.ts";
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
    closesAt: instantField("end", "When homework is due.").nullable().optional(),
  }),
  output: z.object({ version: z.int() }),
  policy: hostsGame,
  refusals: { stale_version: "conflict" },
  async handle({ input, found: { row }, actor, tx, now, emit }) {
    await gameRows.requireVersion(tx, row, input.version);
    const { title = row.title, isGraded = row.graded, closesAt = row.closes_at } = input;
    if (closesAt !== null && row.pace !== "homework")
      throw invalidField("closesAt", "Only homework has a due date.");
    if (isGraded && row.practice_of !== null)
      throw invalidField("isGraded", "Practice can be played many times, so it can't be graded.");
    const changes = { title, graded: isGraded, closes_at: closesAt } as const;
    const { version } = await gameRows.update({ tx, actor, now }, row, changes);
    if (title !== row.title) await gameRoom.reload(tx, row.id);
    emit(gameUpdated, { gameId: row.id, courseId: row.course_id });
    return { version };
  },
});
