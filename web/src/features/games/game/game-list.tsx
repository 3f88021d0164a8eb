/** Games in a list, each with its state and the link that opens it for playing or hosting. */

import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Badge, dateTimeText } from "../../../ui/elements.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { inOneLine } from "../../../ui/list-text.ts";
import { text } from "../../../ui/text.ts";
import type { Game } from "../game-types.ts";
import { gamePath, homeworkPath, hostPath, joinPath } from "../paths.ts";
import "../messages.ts";

export function GameList({ games }: { readonly games: readonly Game[] }) {
  return (
    <ul className="list">
      {games.map((game) => (
        <li key={game.gameId}>
          <div className="grow">
            <PlaceLink className="item-title" href={gamePath(game)}>
              {game.title}
            </PlaceLink>
            <p className="faint">
              {inOneLine(
                game.courseTitle,
                gameFacts(game),
                game.closesAt === null
                  ? dateTimeText(game.createdAt, true)
                  : text("games.due", { when: dateTimeText(game.closesAt) }),
              )}
            </p>
          </div>
          <div className="row">
            {game.isGraded && <Badge>{text("games.graded")}</Badge>}
            {game.own?.isFinished && game.settings.pace === "homework" && (
              <Badge tone="good">{text("games.state.done")}</Badge>
            )}
            <GameBadges game={game} />
            {!game.isOver && <PlayLink game={game} look="plain" />}
          </div>
        </li>
      ))}
    </ul>
  );
}

export function gameFacts({ settings, isPractice, questionCount }: Game): string {
  return [
    text(isPractice ? "games.practice" : settings.pace === "homework" ? "games.homework" : "games.live"),
    text("games.questions", { count: questionCount }),
  ].join(" · ");
}

export function GameBadges({ game: { isOver, hasStarted, settings } }: { readonly game: Game }) {
  const isLive = settings.pace !== "homework";
  return (
    <>
      {isOver && <Badge>{text("games.state.over")}</Badge>}
      {!isOver && isLive && (
        <Badge tone={hasStarted ? "warm" : "accent"}>
          {text(hasStarted ? "games.state.running" : "games.state.lobby")}
        </Badge>
      )}
    </>
  );
}

function wayIn({ gameId, code, settings, canHost, own, isOver, isPractice }: Game) {
  if (settings.pace !== "homework")
    return canHost
      ? ([hostPath(gameId), "games.host"] as const)
      : ([joinPath(code ?? ""), "games.join"] as const);
  const path = homeworkPath(gameId);
  if (isOver || (own?.isFinished && !isPractice)) return [path, "games.leaderboard"] as const;
  if (own?.isFinished === false) return [path, "games.continue"] as const;
  return [path, canHost ? "games.try" : "games.play"] as const;
}

/** A plain link, because playing and hosting have a page of their own. */
export function PlayLink({ game, look }: { readonly game: Game; readonly look: "plain" | "primary" }) {
  const [href, label] = wayIn(game);
  return (
    <a
      className="button"
      data-look={look}
      href={href}
      aria-label={text("games.actionFor", { action: text(label), title: game.title })}
    >
      <Icon name="play" />
      <span>{text(label)}</span>
    </a>
  );
}
