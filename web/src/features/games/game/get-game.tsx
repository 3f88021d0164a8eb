/** The page of a game: the way in, a student's own result, and the report for instructors. */

import { useParams } from "@tanstack/react-router";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useRead } from "../../../client/data.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Breadcrumbs } from "../../../ui/breadcrumbs.tsx";
import { EmptyState, PageHead } from "../../../ui/elements.tsx";
import { locale, text } from "../../../ui/text.ts";
import type { Game } from "../game-types.ts";
import { gamesPath, spacedCode } from "../paths.ts";
import { GameActions } from "./game-actions.tsx";
import { GameBadges, gameFacts, PlayLink } from "./game-list.tsx";
import { GameReport } from "./get-game-report.tsx";
import { OwnMistakes } from "./list-own-mistakes.tsx";
import { PracticeMissed } from "./practice-missed.tsx";

export function GamePage() {
  const { gameId = "" } = useParams({ strict: false });
  const found = useRead("games.getGame", { gameId });
  return <Loaded of={found}>{(game) => <GameDetails key={gameId} game={game} />}</Loaded>;
}

function GameDetails({ game }: { readonly game: Game }) {
  const { courseId, canHost, isOver, code } = game;
  const isHomework = game.settings.pace === "homework";
  return (
    <>
      <PageHead
        title={game.title}
        path={
          <Breadcrumbs>
            <PlaceLink href={`/courses/${courseId}`}>{game.courseTitle}</PlaceLink>
            <PlaceLink href={gamesPath(courseId)}>{text("games.title")}</PlaceLink>
          </Breadcrumbs>
        }
        lead={
          <p className="row soft">
            {gameFacts(game)}
            <GameBadges game={game} />
          </p>
        }
        actions={
          <>
            <IfOpen>
              {(isHomework || !isOver) && (
                <PlayLink game={game} look={canHost && isHomework ? "plain" : "primary"} />
              )}
            </IfOpen>
            {canHost && <GameActions game={game} />}
          </>
        }
      />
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
    </>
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
      {own === null ? (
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
