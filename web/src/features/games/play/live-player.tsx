/** A player in a live game. Everything on the screen comes from the room, so a refresh loses nothing. */

import { useMemo } from "react";
import { forgetGuest } from "../../../client/rooms/room-client.ts";
import { useRoom } from "../../../client/rooms/use-room.ts";
import { text } from "../../../ui/text.ts";
import type { Player, Stage } from "../game-types.ts";
import { gameImageUrl } from "../paths.ts";
import { teamName } from "../teams.ts";
import { EnterName } from "./enter-code.tsx";
import { GameContext } from "./game-context.ts";
import { PlayerScreen } from "./player-screens.tsx";
import { ReviewLink } from "./review-link.tsx";
import { usePreloadedFormatting } from "./rich-text.tsx";
import { Banner, Connecting, ProblemScene, Scene, signInPath, useWakeLock } from "./scene.tsx";
import { Emblem, Shape } from "./shapes.tsx";

export function LivePlayer({ code }: { readonly code: string }) {
  const { id, view, me, status, refusal, send, now } = useRoom("games.game", { code });
  const surroundings = useMemo(
    () => ({ now, imageUrl: id === null ? () => null : gameImageUrl(id, code) }),
    [now, id, code],
  );
  usePreloadedFormatting(view !== null);
  useWakeLock();
  if (status === "ended" && refusal !== null && view?.phase !== "podium")
    return <ProblemScene problem={refusal} />;
  if (view === null || me === null) return <Connecting problem={refusal} />;
  const { player, suggestedName = "", isGuest } = me;
  const isHostAway =
    !view.hasHost && view.endsAt === null && view.phase !== "podium" && view.phase !== "lobby";
  const news = status === "reconnecting" ? "play.reconnecting" : isHostAway ? "play.hostAway" : null;
  const onward =
    !isGuest && player !== null && id !== null ? (
      <ReviewLink gameId={id} />
    ) : (
      <a className="action" href={isGuest ? "/play" : "/games"}>
        {text(isGuest ? "play.otherCode" : "play.myResults")}
      </a>
    );
  return (
    <GameContext.Provider value={surroundings}>
      <Banner message={news && text(news)} />
      {player === null ? (
        <EnterName
          title={view.title}
          suggestedName={suggestedName}
          action={text("play.join")}
          onSubmit={(name) => send("join", { name })}
        >
          {isGuest && (
            <a href={signInPath()} onClick={() => forgetGuest("games.game", { code })}>
              {text("play.signInToCount")}
            </a>
          )}
        </EnterName>
      ) : view.phase === "lobby" ? (
        <Lobby stage={view} player={player} onTeam={(team) => void send("chooseTeam", { team })} />
      ) : (
        <PlayerScreen
          stage={view}
          player={player}
          onAnswer={(answer) => send("answer", { number: view.number, ...answer })}
          actions={view.phase === "podium" && onward}
        />
      )}
    </GameContext.Provider>
  );
}

interface LobbyProps {
  readonly stage: Stage;
  readonly player: Player;
  readonly onTeam: (team: number) => void;
}

function Lobby({ stage, player, onTeam }: LobbyProps) {
  return (
    <Scene kind="waiting" title={text("play.youAreIn", { name: player.name })} top={<Emblem />}>
      <p id="lead" className="hint">
        {text("play.waitForStart")}
      </p>
      {stage.teamCount > 0 && (
        <fieldset className="bare team-choice">
          <legend>{text("play.yourTeam")}</legend>
          <div className="tiles">
            {[...Array(stage.teamCount).keys()].map((team) => (
              <button
                key={team}
                type="button"
                className="tile"
                data-color={team}
                data-chosen={team === player.team}
                aria-pressed={team === player.team}
                onClick={() => onTeam(team)}
              >
                <Shape of={team} />
                {teamName(team)}
                <span className="tile-mark">{team === player.team && <Shape of="correct" />}</span>
              </button>
            ))}
          </div>
        </fieldset>
      )}
    </Scene>
  );
}
