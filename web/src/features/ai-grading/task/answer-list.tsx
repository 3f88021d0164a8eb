/** All answers of a task. Those that need a person come first. */
import { useState } from "react";
import { pointsText } from "../../../shared/grading/points-text.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Button } from "../../../ui/button.tsx";
import { Badge } from "../../../ui/elements.tsx";
import { Table } from "../../../ui/table.tsx";
import { text } from "../../../ui/text.ts";
import { answerPath, type Line, type Task } from "./task.ts";

const tones = {
  flagged: "warm",
  proposed: "accent",
  outdated: undefined,
  open: undefined,
  unread: undefined,
  graded: "good",
} as const;
const pageSize = 50;
const pointsCell = (points: number | null) => (points === null ? null : pointsText(points));

export function StateBadge({ state }: Pick<Line, "state">) {
  return <Badge tone={tones[state]}>{text(`ai.state.${state}`)}</Badge>;
}

export function AnswerList({ task }: { readonly task: Task }) {
  const [shown, setShown] = useState(pageSize);
  const lines = Object.keys(tones).flatMap((each) => task.answers.filter(({ state }) => state === each));
  return (
    <section className="section">
      <h2>{text("ai.answers", { count: lines.length })}</h2>
      <Table
        caption={text("ai.answers", { count: lines.length })}
        rows={lines.slice(0, shown)}
        keyOf={({ answerId }) => answerId}
        columns={[
          {
            title: text(task.handwriting === null ? "ai.student" : "ai.hand.paper"),
            isLead: true,
            cell: ({ answerId, label }) => <PlaceLink href={answerPath(task, answerId)}>{label}</PlaceLink>,
          },
          {
            title: text("ai.status"),
            cell: ({ state, concerns }) => (
              <span className="row">
                <StateBadge state={state} />
                {state === "flagged" && (
                  <span className="faint">
                    {concerns.map((each) => text(`ai.concern.${each}`)).join(" · ")}
                  </span>
                )}
              </span>
            ),
          },
          {
            title: text("ai.proposed"),
            align: "end",
            cell: ({ proposedPoints }) => pointsCell(proposedPoints),
          },
          { title: text("ai.given"), align: "end", cell: ({ points }) => pointsCell(points) },
        ]}
      />
      {lines.length > shown && (
        <div>
          <Button onPress={() => setShown(shown + pageSize)}>{text("more")}</Button>
        </div>
      )}
    </section>
  );
}
