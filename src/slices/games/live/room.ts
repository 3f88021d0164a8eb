/** The room of a live game: who may connect, and how its changes are saved. */

import { present } from "#base/assert.ts";
import { denyForbidden, type Policy } from "#kernel/declare/policy.ts";
import type { Step } from "#kernel/declare/step.ts";
import { changedBy, denyWholeCourse, isLimited, manages, teaches } from "#slices/courses/api.ts";
import { personById } from "#slices/identity/api.ts";
import { keysReserved, loadKeys } from "#slices/question-bank/api.ts";
import { courseTimeFactor } from "#slices/quizzes/api.ts";
import { gameFinished } from "../events.ts";
import { confirmationOf, gamesOf, itemIdsIn, saveStage, selectGames } from "../game/games.ts";
import { examsAtRisk } from "../game/source.ts";
import { seesGame } from "../policy.ts";
import { type GamesTables, room } from "../tables.ts";
import { loadGame } from "./load.ts";
import { gameMessages } from "./messages.ts";
import type { Change, Profile } from "./state.ts";
import { step, wakeAt } from "./step.ts";
import { personalView, view } from "./views.ts";

const entersGame: Policy<{ readonly id: string }, Profile> = {
  claim: seesGame.claim,
  async decide(question) {
    const decision = await seesGame.decide({ ...question, input: { gameId: question.input.id } });
    if (!decision.allowed) return decision;
    const { database, actor, now } = question;
    const slices = present(question.slices, "the kernel asks with its slices");
    const { courseId, access, row } = decision.found;
    // What a host sends changes every player's grade.
    if (row.graded && isLimited(access)) return denyWholeCourse;
    const isInLobby = row.phase === "lobby";
    const game = { id: row.id, courseId, questions: row.questions, confirmed: confirmationOf(row) };
    // A game can wait in its lobby for days, so the check at its creation isn't enough.
    const loadExams = () => examsAtRisk(database, { ...game, now, slices });
    // Everyone in the room sees the keys. We can't tell who a guest is, so anyone's attempt keeps guests out.
    if (actor.kind !== "person") {
      if (!row.published) return denyForbidden("This game isn't published.");
      // Also read in the lobby, so that the check runs again when a quiz changes.
      const { inProgress, upcoming } = await loadExams();
      if (!isInLobby && inProgress.some((title) => upcoming.includes(title)))
        return denyForbidden(keysReserved().message);
    } else {
      // The host confirms the work that is still to come when starting the game.
      const live = { access, isLive: true, isGraded: row.graded, confirmed: { at: Infinity } };
      const showing = { ...game, ...live, itemIds: itemIdsIn(game.questions) };
      if ((await loadKeys({ ...question, slices }, showing)) === null)
        return denyForbidden(keysReserved().message);
    }
    const personId = changedBy(actor);
    const found = {
      isHost: teaches(access),
      isInstructor: manages(access),
      name: (await personById(database, personId))?.name ?? "",
      timeFactor: await courseTimeFactor(database, courseId, personId),
      exams: teaches(access) && isInLobby ? await loadExams() : null,
    };
    return { ...decision, found };
  },
};

/** People in the course connect with the game's id or code. Everyone else needs the code, and becomes a guest. */
export const gameRoom = room({
  name: "games.game",
  messages: gameMessages,
  policy: entersGame,
  async findByCode(db, code) {
    const [game] = await gamesOf(db, selectGames(db).where("code", "=", code));
    if (game === undefined || !game.published) return null;
    return { id: game.id, allowsGuests: game.settings.allowsGuests };
  },
  hasJoined: (game, memberId) => game.members.has(memberId),
  load: loadGame,
  step,
  wakeAt,
  save: saveChanges,
  view,
  personalView,
});

/** At most one statement for each table. Of several changes to a player or the stage, only the last one matters. */
async function saveChanges(
  { tx, emit }: Step<GamesTables>,
  gameId: string,
  changes: readonly Change[],
): Promise<void> {
  const players = new Map(
    changes.filter((change) => change.kind === "player").map(({ row }) => [row.id, row]),
  );
  if (players.size > 0)
    await tx
      .insertInto("game_players")
      .values([...players.values()])
      .onConflict((conflict) =>
        conflict.column("id").doUpdateSet(({ ref }) => ({
          team: ref("excluded.team"),
          removed: ref("excluded.removed"),
          time_percent: ref("excluded.time_percent"),
        })),
      )
      .execute();
  const answers = changes.filter((change) => change.kind === "answer").map(({ row }) => row);
  if (answers.length > 0) await tx.insertInto("game_answers").values(answers).execute();
  const stage = changes.findLast((change) => change.kind === "stage");
  if (stage === undefined) return;
  await saveStage({ tx, emit }, gameId, stage.columns);
  if (stage.columns.phase === "podium") emit(gameFinished, { gameId, courseId: stage.courseId });
}
