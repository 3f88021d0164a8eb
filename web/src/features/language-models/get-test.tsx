/** "Test this model": what the chat model is used for, and why. Results appear while the test runs. */
import type { ReadOutput } from "../../client/contract.ts";
import { useCommand } from "../../client/data.ts";
import { JobProgress } from "../../shared/job.tsx";
import { Button } from "../../ui/button.tsx";
import { Badge, relativeText } from "../../ui/elements.tsx";
import { ErrorNotice, Notice } from "../../ui/notice.tsx";
import { Table } from "../../ui/table.tsx";
import { text } from "../../ui/text.ts";
import { numberText } from "./amounts.ts";
import "./messages.ts";
import { FailureNotice } from "./test-server.tsx";

export type Test = ReadOutput<"language-models.getTest">;
type Trial = Test["trials"][number];

export function ModelTest({ test, isOnServer }: { readonly test: Test; readonly isOnServer: boolean }) {
  const { run, error, isPending } = useCommand("language-models.startTest");
  const { state, trials, failure, endedAt } = test;
  const passed = trials.filter(({ outcome }) => outcome === "passed").length;
  const tried = trials.filter(({ outcome }) => outcome === "passed" || outcome === "failed");
  return (
    <>
      <div className="row row-apart">
        <div className="stack-tight">
          <h3>{text("language-models.trials.title")}</h3>
          <p className="soft" role="status">
            {text(`language-models.trials.${state ?? "untested"}`, { passed, count: trials.length })}
          </p>
          {state === "done" && endedAt !== null && (
            <p className="faint">
              {text("language-models.trials.testedAt", { when: relativeText(endedAt) })}
            </p>
          )}
        </div>
        {state !== "running" && (
          <Button icon="play" isPending={isPending} onPress={() => void run({}).catch(() => null)}>
            {text("language-models.chat.test")}
          </Button>
        )}
      </div>
      <ErrorNotice error={error} />
      {state === "done" && passed === 0 && (
        <Notice tone="warm" title={text("language-models.trials.useless")} />
      )}
      {state === "running" && <JobProgress job={test.job} label={text("language-models.test.running")} />}
      {failure !== null && <FailureNotice failure={failure} kind={isOnServer ? "chat" : "own"} />}
      {tried.length > 0 && <TrialTable trials={tried} />}
      <OtherTrials trials={trials.filter(({ outcome }) => outcome === "skipped")} group="skipped" />
      <OtherTrials trials={trials.filter(({ outcome }) => outcome === null)} group="next" />
    </>
  );
}

function OtherTrials({
  trials,
  group,
}: {
  readonly trials: readonly Trial[];
  readonly group: "skipped" | "next";
}) {
  if (trials.length === 0) return null;
  return (
    <details className="model-more soft">
      <summary>{text(`language-models.trials.${group}`, { count: trials.length })}</summary>
      <ul>
        {trials.map(({ ability, title }) => (
          <li key={ability}>{title}</li>
        ))}
      </ul>
    </details>
  );
}

function TrialTable({ trials }: { readonly trials: readonly Trial[] }) {
  return (
    <Table
      caption={text("language-models.trials.title")}
      rows={trials}
      keyOf={({ ability }) => ability}
      columns={[
        { title: text("language-models.trials.task"), isLead: true, cell: ({ title }) => title },
        {
          title: text("language-models.trials.use"),
          cell: ({ outcome }) =>
            outcome === "passed" ? (
              <Badge tone="good">{text("language-models.trials.on")}</Badge>
            ) : (
              <Badge>{text("language-models.trials.off")}</Badge>
            ),
        },
        {
          title: text("language-models.trials.quality"),
          cell: ({ quality, mistakes }) => (
            <div className="model-text">
              <p>{quality}</p>
              <p className="faint">{[...new Set(mistakes)].join(" ")}</p>
            </div>
          ),
        },
        {
          title: text("language-models.trials.time"),
          align: "end",
          cell: ({ seconds }) => (
            <span className="model-time">
              {text("language-models.trials.seconds", {
                seconds: numberText(seconds < 2 ? seconds : Math.round(seconds)),
              })}
            </span>
          ),
        },
      ]}
    />
  );
}
