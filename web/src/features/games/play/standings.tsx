/** The leaderboard, the teams and the podium. */
import type { CSSProperties } from "react";
import { text } from "../../../ui/text.ts";
import type { Stage } from "../game-types.ts";
import { teamName } from "../teams.ts";
import { pointsText } from "./messages.ts";
import { Shape } from "./shapes.tsx";

type Standings = Stage["top"];

export const podiumCount = 3;
/** A streak is shown from this many correct answers. */
export const streakMin = 2;
const confettiCount = 48;

/** Each row slides from where it was before the last question. */
export function Leaderboard({
  top,
  ownName,
}: {
  readonly top: Standings;
  readonly ownName?: string | undefined;
}) {
  const before = top.toSorted((one, other) => other.points - other.gained - (one.points - one.gained));
  if (top.length === 0) return null;
  return (
    <ol className="board">
      {top.map((standing, at) => {
        const { place, name, points, gained, streak, team } = standing;
        const style = { "--from": before.indexOf(standing) - at } as CSSProperties;
        return (
          <li key={name} style={style} data-first={place === 1} data-own={name === ownName}>
            <span className="board-place">{place}</span>
            {team !== null && <TeamMark team={team} />}
            <span className="board-name" dir="auto">
              {name} {name === ownName && <small>({text("play.you")})</small>}
            </span>
            {streak >= streakMin && (
              <span className="streak" role="img" aria-label={text("play.streak", { count: streak })}>
                <Shape of="flame" />
                {streak}
              </span>
            )}
            {gained > 0 && (
              <small className="board-gain">{text("play.gained", { points: pointsText(gained) })}</small>
            )}
            <b>{pointsText(points)}</b>
          </li>
        );
      })}
    </ol>
  );
}

export function TeamMark({ team }: { readonly team: number }) {
  return (
    <span className="team-mark" data-color={team} role="img" aria-label={teamName(team)}>
      <Shape of={team} />
    </span>
  );
}

export function TeamBoard({ teams }: Pick<Stage, "teams">) {
  if (teams.length === 0) return null;
  return (
    <ol className="team-board" aria-label={text("play.teams")}>
      {teams.map(({ team, place, points }) => (
        <li key={team} data-color={team}>
          <span>{place}</span>
          <Shape of={team} />
          <span className="grow">{teamName(team)}</span>
          <b>{pointsText(points)}</b>
        </li>
      ))}
    </ol>
  );
}

/** The first three rise one after the other, the winner last. */
export function Podium({ top }: { readonly top: Standings }) {
  if (top.length === 0) return <p>{text("play.noPlayers")}</p>;
  return (
    <>
      <ol className="podium">
        {top.slice(0, podiumCount).map(({ place, name, points }) => (
          <li key={name} data-place={place}>
            {place === 1 && <Shape of="crown" />}
            <span className="podium-name" dir="auto">
              {name}
            </span>
            <span className="podium-step">
              <b>{place}</b>
              {pointsText(points)}
            </span>
          </li>
        ))}
      </ol>
      <div className="confetti" aria-hidden="true">
        {[...Array(confettiCount).keys()].map((index) => (
          <span key={index} data-color={index % 8} style={confettiStyle(index)}>
            <Shape of={index % 5} />
          </span>
        ))}
      </div>
    </>
  );
}

/** Multiples of irrational numbers scatter evenly, and stay the same at each render. */
function confettiStyle(index: number): CSSProperties {
  return {
    insetInlineStart: `${100 * ((index * Math.SQRT2) % 1)}%`,
    animationDelay: `${1.6 + ((index * Math.sqrt(3)) % 1)}s`,
    animationDuration: `${1.6 + ((index * Math.sqrt(13)) % 1)}s`,
  };
}
