/** Events about games. They contain ids only. */
import { eventType } from "#kernel/declare/event.ts";

type GameFacts = { gameId: string; courseId: string };
export const gameCreated = eventType<GameFacts>("game.created");
/** An instructor created a game that students play on their own. */
export const gameAssigned = eventType<GameFacts>("game.assigned");
export const gameUpdated = eventType<GameFacts>("game.updated");
export const gameDeleted = eventType<GameFacts>("game.deleted");
/** A live game is over. */
export const gameFinished = eventType<GameFacts>("game.finished");
/** Someone answered a question of a game that they play on their own. */
export const homeworkAnswered = eventType<GameFacts & { studentId: string }>("game.homework_answered");
