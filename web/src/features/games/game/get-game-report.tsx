/** How each question was answered, and how each player did. */
import { type CSSProperties, useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { RefreshButton } from "../../../app/frame/refresh-button.tsx";
import { useRead } from "../../../client/data.ts";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { ShortText } from "../../../shared/markdown/short-text.tsx";
import { Button } from "../../../ui/button.tsx";
import { Badge, EmptyState } from "../../../ui/elements.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { Segments } from "../../../ui/segments.tsx";
import { type Column, Table } from "../../../ui/table.tsx";
import { locale, text } from "../../../ui/text.ts";
import type { Game, Report } from "../game-types.ts";
import { gameImageUrl } from "../paths.ts";
import { teamName } from "../teams.ts";
import { PracticeMissed } from "./practice-missed.tsx";

type ReportedPlayer = Report["players"][number];

const views = ["questions", "players"] as const;
const playersAtFirst = 100;
const symbols = {
  correct: <Icon name="check" />,
  partial: "½",
  wrong: <Icon name="close" />,
  voted: "•",
  unanswered: "–",
};

export function GameReport({ game }: { readonly game: Game }) {
  const [view, setView] = useState<(typeof views)[number]>("questions");
  const found = useRead("games.getGameReport", { gameId: game.gameId });
  const refresh = !game.isOver && <RefreshButton of={found} />;
  return (
    <Loaded of={found}>
      {(report) => {
        const { players, questions } = report;
        const missed = questions.filter(({ isMissed }) => isMissed).length;
        if (players.length === 0)
          return (
            <EmptyState icon="people" title={text("games.noPlayers")}>
              {refresh}
            </EmptyState>
          );
        return (
          <div className="stack">
            <div className="row row-apart">
              <p className="notice-title">
                {text("games.players", { count: players.length })}
                {missed > 0 && ` · ${text("games.missedCount", { count: missed })}`}
              </p>
              {missed > 0 && <PracticeMissed game={game} />}
            </div>
            <div className="row row-apart">
              <Segments
                label={text("games.view")}
                value={view}
                onChange={setView}
                options={views.map((value) => ({ value, label: text(`games.view.${value}`) }))}
              />
              {refresh}
            </div>
            {view === "players" ? (
              <Players report={report} scoredCount={game.scoredCount} />
            ) : (
              <ol className="game-questions">
                {questions.map((reported) => (
                  <QuestionResult key={reported.number} reported={reported} gameId={game.gameId} />
                ))}
              </ol>
            )}
          </div>
        );
      }}
    </Loaded>
  );
}

function QuestionResult({
  reported,
  gameId,
}: {
  readonly reported: Report["questions"][number];
  readonly gameId: string;
}) {
  const { number, question, reveal, meanMs, isMissed } = reported;
  const { answered: count = 0, correct = 0, counts = [] } = reveal.distribution ?? {};
  const imageUrl = gameImageUrl(gameId);
  const facts = [
    text(reveal.solution === null ? "games.answers" : "games.gotIt", { correct, count }),
    ...(meanMs === null ? [] : [text("games.meanTime", { seconds: Math.round(meanMs / 100) / 10 })]),
  ];
  return (
    <li className="card stack-tight">
      <div className="row row-apart">
        <h2 className="faint">
          {text("games.number", { number })} · {facts.join(" · ")}
        </h2>
        {isMissed && <Badge tone="warm">{text("games.mostMissed")}</Badge>}
      </div>
      <Markdown source={question.text} imageUrl={imageUrl} />
      {reveal.solution?.text && (
        <p className="soft">{text("games.solution", { answer: reveal.solution.text })}</p>
      )}
      {question.type === "ordering" && <p className="faint">{text("games.orderHint")}</p>}
      <ul className="stack-tight">
        {counts.map(({ value, count: times, isCorrect }) => {
          const option = question.options.find(({ id }) => id === value);
          const style = { "--share": `${(100 * times) / Math.max(1, count)}%` } as CSSProperties;
          return (
            <li key={`${isCorrect}${value}`} className="game-count" data-correct={isCorrect} style={style}>
              <div className="grow">
                {option ? <ShortText source={option.text} imageUrl={imageUrl} /> : value}
              </div>
              {isCorrect && question.type !== "ordering" && (
                <>
                  <Icon name="check" />
                  <span className="visually-hidden">{text("games.answer.correct")}</span>
                </>
              )}
              <span className="number">{times}</span>
            </li>
          );
        })}
      </ul>
    </li>
  );
}

function Players({
  report: { players, teams },
  scoredCount,
}: {
  readonly report: Report;
  readonly scoredCount: number;
}) {
  const [shown, setShown] = useState(playersAtFirst);
  const teamColumn: Column<ReportedPlayer> = {
    title: text("games.column.team"),
    cell: ({ team }) => teamName(team ?? 0),
  };
  const columns: Column<ReportedPlayer>[] = [
    { title: text("games.column.place"), cell: ({ place }) => place },
    { title: text("games.column.player"), isLead: true, cell: (player) => <PlayerName player={player} /> },
    ...(teams.length > 0 ? [teamColumn] : []),
    { title: text("games.column.points"), align: "end", cell: ({ points }) => points.toLocaleString(locale) },
    {
      title: text("games.column.correct"),
      align: "end",
      cell: ({ correct }) => `${correct} / ${scoredCount}`,
    },
    { title: text("games.column.answers"), cell: ({ outcomes }) => <Outcomes outcomes={outcomes} /> },
  ];
  return (
    <>
      {teams.length > 0 && (
        <p className="row">
          {teams.map(({ place, team, points }) => (
            <Badge key={team}>
              {text("games.teamPoints", {
                place,
                team: teamName(team),
                points: points.toLocaleString(locale),
              })}
            </Badge>
          ))}
        </p>
      )}
      <Table
        caption={text("games.view.players")}
        columns={columns}
        rows={players.slice(0, shown)}
        keyOf={({ playerId }) => playerId}
      />
      {players.length > shown && (
        <div>
          <Button onPress={() => setShown(2 * shown)}>{text("more")}</Button>
        </div>
      )}
    </>
  );
}

function PlayerName({ player: { name, accountName, kind } }: { readonly player: ReportedPlayer }) {
  return (
    <span>
      <bdi>{accountName ?? name}</bdi>{" "}
      <bdi className="faint">{kind === "member" ? name : text(`games.kind.${kind}`)}</bdi>
    </span>
  );
}

function Outcomes({ outcomes }: Pick<ReportedPlayer, "outcomes">) {
  return (
    <ol className="game-outcomes">
      {[...outcomes.entries()].map(([at, outcome]) => {
        const label = `${text("games.number", { number: at + 1 })}: ${text(`games.answer.${outcome}`)}`;
        return (
          <li key={at} data-outcome={outcome} title={label}>
            <span role="img" aria-label={label}>
              {symbols[outcome]}
            </span>
          </li>
        );
      })}
    </ol>
  );
}
