import { z } from "zod";
import { bindDevice, tellProctor } from "../exams/device.ts";
import { isLocking } from "../exams/lock.ts";
import { isInRoom } from "../exams/requirements.ts";
import { operation } from "../tables.ts";
import { heldRefusals, holderOf, isInSession, loadAttemptState, refusalIn } from "./holder.ts";
import { limitGuesses, passwordRefusals, requireMoveCode, requirePassword } from "./password.ts";
import { ownsAttempt } from "./policy.ts";
import { attemptIdField, heldFields, passwordField } from "./schema.ts";

/** Moves an attempt to this tab. Another session needs the password or, in a room, a proctor's code. */
export const resumeAttempt = operation({
  name: "quizzes.resumeAttempt",
  summary: "Moves your open attempt to this tab or device. The other one can no longer save answers.",
  kind: "command",
  priority: "high",
  input: z.strictObject({ ...heldFields, password: passwordField }),
  output: z.object({ attemptId: attemptIdField }),
  policy: ownsAttempt,
  refusals: { ...heldRefusals, ...passwordRefusals },
  // An attempt that is over must not be a way to test the password of the next sitting.
  async prepare(context) {
    const { state } = await context.read((db) => loadAttemptState(db, context));
    if (state === "time_up" || state === "submitted") throw refusalIn(state);
    const { row, parent } = context.found;
    // Each new code has its own guesses, so that a friend at home can't use them up.
    limitGuesses(
      context,
      isLocking(row, parent, context.now)
        ? { id: `${row.id} ${row.move_code}`, password: row.move_code }
        : parent,
    );
  },
  async handle(context) {
    const { input, found, actor, tx } = context;
    const { state } = await loadAttemptState(tx, context);
    if (state === "time_up" || state === "submitted") throw refusalIn(state);
    const isMoving = !isInSession(found.row, actor);
    if (isMoving && isLocking(found.row, found.parent, context.now))
      requireMoveCode(found.row, input.password);
    else if (isMoving) requirePassword(found.parent, input.password);
    await tx
      .updateTable("quiz_attempts")
      .set({ holder: holderOf(actor, input.tab), ...(isMoving && { move_code: null }) })
      .where("id", "=", input.attemptId)
      .execute();
    if (isMoving && isInRoom(found.parent)) await bindDevice(context, found.row);
    else if (state === "elsewhere") await tellProctor(tx, found.row);
    // Saving only reads the holder. This write conflicts with a save that is under way, which this tab would otherwise miss.
    await tx
      .updateTable("quiz_answers")
      .set((answer) => ({ sequence: answer.ref("sequence") }))
      .where("attempt_id", "=", input.attemptId)
      .execute();
    return { attemptId: input.attemptId };
  },
});
