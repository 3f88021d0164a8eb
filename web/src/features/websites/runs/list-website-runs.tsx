/** The latest checks of a website: which pages were new, changed, removed or failed, and why. */
import { useState } from "react";
import { Loaded, Paged } from "../../../app/frame/loaded.tsx";
import type { ReadInput, ReadOutput } from "../../../client/contract.ts";
import { usePages, useRead } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { Badge, DateTime } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import "../messages.ts";
import "../websites.css";

type Run = ReadOutput<"websites.listWebsiteRuns">["items"][number];

const outcomes = ["new", "changed", "removed", "failed", "skipped", "unchanged"] as const;

export function Runs({ websiteId }: { readonly websiteId: string }) {
  const runs = useRead("websites.listWebsiteRuns", { websiteId });
  return (
    <Loaded of={runs}>
      {({ items }) => items.map((run) => <RunCard key={run.runId} websiteId={websiteId} run={run} />)}
    </Loaded>
  );
}

function RunCard({ websiteId, run }: { readonly websiteId: string; readonly run: Run }) {
  const [shown, setShown] = useState<(typeof outcomes)[number] | null>(null);
  return (
    <article className="card stack-tight">
      <div className="row">
        <h2 className="item-title">
          <DateTime at={run.startedAt} />
        </h2>
        <span className="soft">{text(`websites.mode.${run.mode}`)}</span>
        {run.endedAt === null && <Badge tone="accent">{text("websites.checking")}</Badge>}
        {run.problem !== null && <Badge tone="warm">{text("websites.runFailed")}</Badge>}
      </div>
      {run.problem !== null && <p>{text(`websites.reason.${run.problem}`)}</p>}
      <div className="row">
        {outcomes
          .filter((outcome) => run.counts[outcome] > 0)
          .map((outcome) => (
            <Button
              key={outcome}
              look="quiet"
              icon={shown === outcome ? "up" : "down"}
              aria-expanded={shown === outcome}
              onPress={() => setShown(shown === outcome ? null : outcome)}
            >
              {text(`websites.outcome.${outcome}`, { number: run.counts[outcome] })}
            </Button>
          ))}
      </div>
      {shown !== null && <Visits websiteId={websiteId} runId={run.runId} outcome={shown} />}
    </article>
  );
}

function Visits(input: Pick<ReadInput<"websites.listRunVisits">, "websiteId" | "runId" | "outcome">) {
  const visits = usePages("websites.listRunVisits", input);
  return (
    <Paged of={visits}>
      {(items) => (
        <ul className="list" aria-label={text("websites.outcomes")}>
          {items.map(({ url, reason, detail }) => (
            <li key={url}>
              <div className="grow website-address">
                <a href={url} target="_blank" rel="noreferrer" dir="ltr">
                  {url}
                </a>
                {reason !== null && (
                  <p className="soft">
                    {text(`websites.reason.${reason}`)} <bdi className="faint">{detail}</bdi>
                  </p>
                )}
              </div>
            </li>
          ))}
        </ul>
      )}
    </Paged>
  );
}
