/** The host's screen, made for a projector. It never gets the correct answer before the players do. */
import "./host.css";
import { useMemo } from "react";
import { useRoom } from "../../../client/rooms/use-room.ts";
import { text } from "../../../ui/text.ts";
import type { HostView, Stage } from "../game-types.ts";
import { gameImageUrl, gamePath, spacedCode } from "../paths.ts";
import { GameContext, useSecondsLeft } from "../play/game-context.ts";
import { numberText } from "../play/player-screens.tsx";
import { usePreloadedFormatting } from "../play/rich-text.tsx";
import { Banner, Connecting, ProblemScene, useTitle, useWakeLock } from "../play/scene.tsx";
import { Controls } from "./controls.tsx";
import { FittedStage } from "./fitted-stage.tsx";
import { joinAddress, Lobby } from "./lobby.tsx";
import { Projected } from "./projected.tsx";
import { useSoundSetting, useTune } from "./sound.ts";

const hurrySeconds = 5;

export function Host({ gameId }: { readonly gameId: string }) {
  const { view, me, status, refusal, send, now } = useRoom("games.game", { id: gameId });
  const surroundings = useMemo(() => ({ now, imageUrl: gameImageUrl(gameId) }), [now, gameId]);
  const sound = useSoundSetting();
  usePreloadedFormatting(true);
  useWakeLock();
  if (status === "ended" && refusal !== null) return <ProblemScene problem={refusal} />;
  if (view === null || me === null) return <Connecting problem={refusal} />;
  const { host } = me;
  if (host === undefined)
    return <ProblemScene problem={{ code: "forbidden", message: text("host.notHost") }} />;
  const { phase, code } = view;
  return (
    <GameContext.Provider value={surroundings}>
      <div className="host" data-phase={phase}>
        <Banner message={status === "reconnecting" ? text("play.reconnecting") : null} />
        <header className="host-head">
          <Heading stage={view} />
          {phase !== "lobby" && phase !== "podium" && code !== null && !host.isLocked && (
            <p dir="ltr">
              {joinAddress} <b>{spacedCode(code)}</b>
            </p>
          )}
        </header>
        <FittedStage key={`${phase} ${view.number}`}>
          {phase === "lobby" ? (
            <Lobby code={code ?? ""} host={host} />
          ) : (
            <Projected stage={view} host={host} />
          )}
        </FittedStage>
        <Controls
          stage={view}
          host={host}
          send={send}
          sound={sound}
          gamePath={gamePath({ courseId: host.courseId, gameId })}
        />
        {sound[0] && <Sounds stage={view} host={host} />}
      </div>
    </GameContext.Provider>
  );
}

/** Screen readers announce it at each change of phase, while the focus stays on the button that moves on. */
function Heading({ stage }: { readonly stage: Stage }) {
  const { phase, title, question } = stage;
  useTitle(text("host.title", { title }));
  const standings = phase === "podium" ? "play.podium" : "play.leaderboard";
  return (
    <div aria-live="polite" aria-atomic="true">
      <h1 id="title">
        {phase === "lobby" ? title : question === null ? text(standings) : numberText(stage)}
      </h1>
      <span className="visually-hidden">{phase === "reveal" ? text("play.solution") : question?.text}</span>
    </div>
  );
}

function Sounds({
  stage: { phase, number, endsAt },
  host,
}: {
  readonly stage: Stage;
  readonly host: HostView;
}) {
  const seconds = useSecondsLeft(phase === "question" ? endsAt : null);
  useTune(phase === "lobby" ? "join" : phase, phase === "lobby" ? host.playerCount : number);
  useTune((seconds ?? 0) > hurrySeconds ? "tick" : "hurry", seconds || null);
  return null;
}
