/** A live game without a store, for tests of its state machine. */

import type { Member } from "#kernel/declare/room.ts";
import { RoomDriver } from "#kernel/rooms/testing/room-driver.ts";
import { newActivity } from "#slices/activities/api.ts";
import { ItemContent, staffKeys } from "#slices/question-bank/api.ts";
import { numberQuestion } from "../fixtures.ts";
import type { GameHead } from "../game/games.ts";
import { emptyGame } from "../live/load.ts";
import { gameRoom } from "../live/room.ts";
import type { Profile } from "../live/state.ts";
import { personalView, view } from "../live/views.ts";
import { itemQuestion, type Question } from "../rules/questions.ts";
import { GameSettings } from "../schema.ts";
import { gameSubject } from "../subjects.ts";

/** Its answer is 7, and it's open for 40 seconds by default. */
export const seven = itemQuestion(ItemContent.parse(numberQuestion(7)), 1, staffKeys("system"));

function lobbyRow(settings: GameSettings, questions: readonly Question[]): GameHead {
  return newActivity(
    { actor: { kind: "system", name: "test" }, now: 0 },
    {
      id: "game",
      kind: gameSubject.kind,
      published: true,
      course_id: "course",
      title: "Planets",
      pace: settings.pace,
      settings,
      question_count: questions.length,
      scored_count: questions.filter(({ variant }) => variant !== null).length,
      code: "1234567",

      practice_of: null,

      phase: "lobby",
      number: 0,
      phase_started_at: 0,
      locked: false,
      created_at: 0,
    },
  );
}

/** A lobby with its host. By default, the game has 3 questions and no countdown. */
export function gameInMemory(settings: Partial<GameSettings> = {}, questions = [seven, seven, seven]) {
  const game = emptyGame(
    lobbyRow(GameSettings.parse({ countdownSeconds: 0, ...settings }), questions),
    questions,
  );
  const room = new RoomDriver(gameRoom, game);
  function connect(name: string, more: Partial<Profile>): Member<Profile> {
    const member = { id: name, profile: { name, isHost: false, timeFactor: 1, exams: null, ...more } };
    room.connect(member);
    return member;
  }
  const host = connect("Host", { isHost: true });
  return {
    game,
    room,
    host,
    stage: () => view(game),
    seenBy: (member: Member<Profile>) => personalView(game, member),
    answer: (member: Member, text = "7") => room.send(member, "answer", { number: game.row.number, text }),
    join(name: string, timeFactor = 1) {
      const member = connect(name, { timeFactor });
      room.send(member, "join", { name });
      return member;
    },
    next(phases = 1) {
      for (let count = 0; count < phases; count++)
        room.send(host, "next", { phase: game.row.phase, number: game.row.number });
    },
  };
}
