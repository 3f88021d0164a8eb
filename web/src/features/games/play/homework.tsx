/** A game that a student plays on their own. The server keeps the place and the clock. */
import { useCallback, useEffect, useMemo, useState } from "react";
import { CallError, command, read } from "../../../client/client.ts";
import type { ReadOutput } from "../../../client/contract.ts";
import { text } from "../../../ui/text.ts";
import { gameImageUrl, gamePath } from "../paths.ts";
import { EnterName } from "./enter-code.tsx";
import { GameContext } from "./game-context.ts";
import { ownDeadline, PlayerScreen, Standings } from "./player-screens.tsx";
import { usePreloadedFormatting } from "./rich-text.tsx";
import { Banner, Connecting, type Problem, ProblemScene } from "./scene.tsx";

type Progress = ReadOutput<"games.getHomework"> & { readonly clockOffset: number };

/** The server accepts answers a little after the deadline, and only then reveals the correct one. */
const graceMs = 700;

function asProblem(error: unknown): Problem {
  if (!(error instanceof CallError) || error.isPassing)
    return { code: "offline", message: text("error.offline") };
  return { code: error.code, message: error.problems[0]?.message ?? error.message };
}

export function Homework({ gameId }: { readonly gameId: string }) {
  const [progress, setProgress] = useState<Progress | null>(null);
  const [problem, setProblem] = useState<Problem | null>(null);
  const load = useCallback(async () => {
    try {
      const loaded = await read("games.getHomework", { gameId });
      setProgress({ ...loaded, clockOffset: loaded.now - Date.now() });
      setProblem(null);
    } catch (error) {
      setProblem(asProblem(error));
    }
  }, [gameId]);
  useEffect(() => {
    void load();
    // Another tab may have moved on.
    document.addEventListener("visibilitychange", load);
    return () => document.removeEventListener("visibilitychange", load);
  }, [load]);
  useEffect(() => {
    const endsAt = progress?.player == null ? null : ownDeadline(progress.stage, progress.player);
    if (progress === null || endsAt === null) return;
    const timer = setTimeout(load, endsAt - progress.now + graceMs);
    return () => clearTimeout(timer);
  }, [progress, load]);
  const clockOffset = progress?.clockOffset ?? 0;
  const surroundings = useMemo(
    () => ({ now: () => Date.now() + clockOffset, imageUrl: gameImageUrl(gameId) }),
    [gameId, clockOffset],
  );
  usePreloadedFormatting(progress !== null);

  async function run(sent: Promise<unknown>): Promise<Problem | null> {
    const refusal = await sent.then(() => null, asProblem);
    await load();
    return refusal;
  }

  if (problem !== null && (progress === null || problem.code !== "offline"))
    return <ProblemScene problem={problem} />;
  if (progress === null) return <Connecting problem={null} />;
  return (
    <GameContext.Provider value={surroundings}>
      <Banner message={problem?.message ?? null} />
      <Screen gameId={gameId} progress={progress} run={run} />
    </GameContext.Provider>
  );
}

interface ScreenProps {
  readonly gameId: string;
  readonly progress: Progress;
  readonly run: (sent: Promise<unknown>) => Promise<Problem | null>;
}

function Screen({
  gameId,
  progress: { courseId, stage, player, suggestedName, canPlayAgain, hidesMarks },
  run,
}: ScreenProps) {
  const { phase, number } = stage;
  const start = (name: string) => run(command("games.startHomework", { gameId, name }));
  const back = <a href={gamePath({ courseId, gameId })}>{text("play.backToCourse")}</a>;
  if (player === null && phase === "podium") return <Standings stage={stage} player={null} actions={back} />;
  if (player === null)
    return (
      <EnterName
        title={stage.title}
        suggestedName={suggestedName}
        action={text("play.start")}
        onSubmit={start}
      >
        <p className="hint">{text("play.homeworkHint", { count: stage.questionCount })}</p>
        {back}
      </EnterName>
    );
  const button = (label: string, press: () => unknown) => (
    <button type="button" className="action" onClick={press}>
      {label}
    </button>
  );
  return (
    <PlayerScreen
      stage={stage}
      player={player}
      hidesMarks={hidesMarks}
      onAnswer={(answer) => run(command("games.answerHomework", { gameId, number, answer }))}
      actions={
        phase === "podium" ? (
          <>
            {canPlayAgain && button(text("play.again"), () => start(player.name))}
            <a href={gamePath({ courseId, gameId })}>{text("play.review")}</a>
          </>
        ) : (
          button(text("play.next"), () => run(command("games.continueHomework", { gameId, number })))
        )
      }
    />
  );
}
