/** The page of a game: the way in, a student's own result, and the report for instructors. */

import { useParams } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useRead } from "../../../client/data.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { Button } from "../../../ui/button.tsx";
import { EmptyState } from "../../../ui/elements.tsx";
import { locale, text } from "../../../ui/text.ts";
import { ActivityPage } from "../../activities/page/activity-page.tsx";
import type { Game } from "../game-types.ts";
import { spacedCode } from "../paths.ts";
import { CreateGame } from "./create-game.tsx";
import { GameBadges, gameFacts, PlayLink } from "./game-list.tsx";
import { GameReport } from "./get-game-report.tsx";
import { OwnMistakes } from "./list-own-mistakes.tsx";
import { PracticeMissed } from "./practice-missed.tsx";
import { UpdateGame } from "./update-game.tsx";

export function GamePage() {
  const { gameId = "" } = useParams({ strict: false });
  const found = useRead("games.getGame", { gameId });
  return <Loaded of={found}>{(game) => <GameDetails key={gameId} game={game} />}</Loaded>;
}

function GameDetails({ game }: { readonly game: Game }) {
  const { courseId, canHost, isOver, code } = game;
  const [dialog, setDialog] = useState<"again" | "edit" | null>(null);
  const close = () => setDialog(null);
  const isHomework = game.settings.pace === "homework";
  return (
    <ActivityPage
      courseId={courseId}
      activityId={game.gameId}
      title={game.title}
      facts={gameFacts(game)}
      badges={<GameBadges game={game} />}
      buttons={
        <IfOpen>
          {(isHomework || !isOver) && (
            <PlayLink game={game} look={canHost && isHomework ? "plain" : "primary"} />
          )}
          {canHost && (
            <Button icon="again" onPress={() => setDialog("again")}>
              {text("games.playAgain")}
            </Button>
          )}
          {canHost && <Button onPress={() => setDialog("edit")}>{text("edit")}</Button>}
        </IfOpen>
      }
    >
      {dialog === "again" && (
        <CreateGame
          courseId={courseId}
          source={{ replayOf: game.gameId }}
          settings={game.settings}
          onClose={close}
        />
      )}
      {dialog === "edit" && <UpdateGame game={game} onClose={close} />}
      {!canHost ? (
        <div className="stack-wide">
          <OwnResult game={game} />
          <OwnMistakes game={game} />
        </div>
      ) : code === null ? (
        <GameReport game={game} />
      ) : (
        <EmptyState
          icon="play"
          title={text("games.code", {
            address: `${location.host}/play`,
            code: spacedCode(code).replace(" ", "\u00a0"),
          })}
          hint={text("games.reportLater")}
        />
      )}
    </ActivityPage>
  );
}

function OwnResult({ game }: { readonly game: Game }) {
  const { own, isOver, isPractice, settings, scoredCount: count } = game;
  const openHint = isPractice
    ? "games.practiceHint"
    : settings.pace === "homework"
      ? "games.homeworkHint"
      : "games.joinHint";
  return (
    <div className="card stack">
      {own === null || (game.isGraded && !own.isFinished && !isOver) ? (
        <p>{text(isOver ? "games.notPlayed" : openHint)}</p>
      ) : (
        <>
          <h2>{text("games.yourResult")}</h2>
          <p>
            {text("games.ownResult", {
              points: own.points.toLocaleString(locale),
              count: own.points,
              correct: own.correct,
              total: count,
            })}
          </p>
        </>
      )}
      {isOver && count > 0 && <PracticeMissed game={game} />}
    </div>
  );
}
