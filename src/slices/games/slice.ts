/** Quiz games, played live or as homework. */

import type { Slice } from "#kernel/declare/slice.ts";
import { activityThing } from "#slices/activities/api.ts";
import { gameEvidence } from "./contributions/evidence.ts";
import { gameActs, gameNotifications, indexedGames } from "./contributions/places.ts";
import { gameKind, lastPlayed, launchableGames } from "./contributions/work.ts";
import { gamesLife } from "./course-life.ts";
import { createGame } from "./game/create-game.ts";
import { getGame } from "./game/get-game.ts";
import { getGameImage } from "./game/get-game-image.ts";
import { listGames } from "./game/list-games.ts";
import { previewGame } from "./game/preview-game.ts";
import { updateGame } from "./game/update-game.ts";
import { answerHomework } from "./homework/answer-homework.ts";
import { continueHomework } from "./homework/continue-homework.ts";
import { getHomework } from "./homework/get-homework.ts";
import { startHomework } from "./homework/start-homework.ts";
import { closeOldGames } from "./live/close-old-games.ts";
import { gameRoom } from "./live/room.ts";
import { migrations } from "./migrations.ts";
import { gamesPerson } from "./person-life.ts";
import { getGameReport } from "./results/get-game-report.ts";
import { listOwnMistakes } from "./results/list-own-mistakes.ts";
import { practiceMissed } from "./results/practice-missed.ts";
import { correctedKeys, regradeJob } from "./results/regrade.ts";
import { gameSubject } from "./subjects.ts";
import { gamesTables } from "./tables.ts";

export const gamesSlice = {
  name: "games",
  grpcService: "GamesService",
  uses: ["identity", "courses", "activities", "question-bank", "quizzes"],
  summary: "Quiz games, played live or as homework.",
  operations: [
    previewGame,
    createGame,
    listGames,
    getGame,
    updateGame,
    getGameImage,
    startHomework,
    getHomework,
    answerHomework,
    continueHomework,
    getGameReport,
    practiceMissed,
    listOwnMistakes,
  ],
  rooms: [gameRoom],
  staysOpen: [{ reason: "The list of games, which only has titles.", only: [listGames] }],
  migrations,
  withinSections: [
    {
      reason: "Hosting shows what the players see.",
      only: [previewGame, createGame, listGames, getGame, updateGame, getGameImage, gameRoom],
    },
    {
      reason: "Their own play.",
      only: [startHomework, getHomework, answerHomework, continueHomework, listOwnMistakes],
    },
    { reason: "Filtered by `visibleStudents`.", only: [getGameReport] },
  ],
  tables: gamesTables,
  course: gamesLife,
  person: gamesPerson,
  things: [activityThing(gameSubject)],
  jobs: [regradeJob],
  schedules: [closeOldGames],
  contributes: [
    ...gameNotifications,
    gameActs,
    indexedGames,
    lastPlayed,
    gameKind,
    launchableGames,
    gameEvidence,
    correctedKeys,
  ],
} as const satisfies Slice;
