/** The state of the cluster, for admins. */

import { useState } from "react";
import { Loaded } from "../../app/frame/loaded.tsx";
import type { ClusterState } from "../../client/contract.ts";
import { useRead } from "../../client/data.ts";
import { SystemPath } from "../../shared/system-path.tsx";
import { Button } from "../../ui/button.tsx";
import { bytesText, DateTime, PageHead } from "../../ui/elements.tsx";
import { Notice } from "../../ui/notice.tsx";
import { type MessageKey, text } from "../../ui/text.ts";
import { IndexState } from "../search/get-index-state.tsx";
import { CheckFiles } from "../system/check-files.tsx";
import { AddNodeDialog } from "./add-node.tsx";
import { Fleet } from "./fleet.tsx";
import { majorityOf } from "./majority.ts";
import "../system/messages.ts";
import "../system/system.css";
import "./messages.ts";
import { NodeTable } from "./node-table.tsx";

/** The cluster can change at any time, so the page polls. */

export function ClusterPage() {
  const cluster = useRead("cluster.getCluster", {});
  const [isAdding, setAdding] = useState(false);
  return (
    <>
      <PageHead
        title={text("cluster.title")}
        path={<SystemPath />}
        lead={
          <p className="soft prose">
            {text(cluster.data?.fleet === undefined ? "cluster.lead" : "fleet.lead")}
          </p>
        }
        actions={
          cluster.data?.kind === "group" && (
            <Button icon="plus" look="primary" onPress={() => setAdding(true)}>
              {text("cluster.add")}
            </Button>
          )
        }
      />
      <div className="stack-wide">
        <Loaded of={cluster}>
          {(state) => (state.fleet === undefined ? <Group state={state} /> : <Fleet fleet={state.fleet} />)}
        </Loaded>
        {cluster.data !== undefined && <IndexState />}
        {cluster.data !== undefined && <CheckFiles />}
      </div>
      <AddNodeDialog isOpen={isAdding} onClose={() => setAdding(false)} />
    </>
  );
}

function Group({ state }: { readonly state: ClusterState }) {
  return (
    <div className="stack-wide">
      <Health state={state} />
      <div className="section">
        <h2>{text("cluster.nodes")}</h2>
        <NodeTable state={state} />
      </div>
      <section className="section" aria-label={text("cluster.title")}>
        <Facts state={state} />
      </section>
    </div>
  );
}

function Health({ state }: { readonly state: ClusterState }) {
  const { voters, up, needed, spare } = majorityOf(state.nodes);
  const isDegraded =
    up < voters || state.nodes.some(({ isReachable, trouble }) => !isReachable || trouble !== null);
  const isWell = !isDegraded && state.concerns.length === 0;
  const concerns = state.concerns.map((concern) => (
    <ConcernNotice key={`${concern.kind} ${concern.nodeId}`} concern={concern} state={state} />
  ));
  if (state.kind === "alone")
    return (
      <div className="stack">
        {concerns}
        <Notice title={text("cluster.aloneTitle")}>
          <p>{text("cluster.aloneText")}</p>
        </Notice>
      </div>
    );
  return (
    <div className="stack">
      {state.leaderId === null && (
        <Notice tone="danger" title={text("cluster.noLeader")}>
          <p>{text("cluster.noLeaderText", { up, voters })}</p>
        </Notice>
      )}
      {concerns}
      {state.leaderId !== null && isDegraded && (
        <Notice tone="warm" title={text("cluster.degraded")}>
          <p>{text("cluster.degradedText", { up, voters, needed })}</p>
        </Notice>
      )}
      {state.leaderId !== null && isWell && (
        <Notice tone={spare === 0 ? "warm" : "good"}>
          <p>{spare === 0 ? text("cluster.wellNoSpare") : text("cluster.well", { voters, count: spare })}</p>
        </Notice>
      )}
      {state.rebuilding !== null && (
        <Notice tone="danger">
          <p>{text("cluster.rebuilding", { reason: state.rebuilding })}</p>
        </Notice>
      )}
    </div>
  );
}

/** Problems that can occur even if all nodes are running, and what to do about them. */
function ConcernNotice({
  concern: { kind, nodeId, durationMs },
  state,
}: {
  readonly concern: ClusterState["concerns"][number];
  readonly state: ClusterState;
}) {
  const node = state.nodes.find(({ id }) => id === nodeId);
  const words = {
    name: node?.name ?? "",
    duration: durationText(durationMs),
    free: bytesText(node?.diskFreeBytes ?? 0),
  };
  const leadsByWrongClock = (kind === "clock_ahead" || kind === "clock_behind") && node?.isLeader === true;
  const isUrgent = leadsByWrongClock || kind === "clocks_differ" || kind === "certificate_expired";
  const advice = leadsByWrongClock ? "clock_leader" : kind;
  return (
    <Notice tone={isUrgent ? "danger" : "warm"} title={text(`cluster.concern.${kind}`, words)}>
      <p>{text(`cluster.advice.${advice}`, words)}</p>
    </Notice>
  );
}

function Facts({ state }: { readonly state: ClusterState }) {
  const { lastSnapshot } = state;
  const nameOf = (id: string | null) => state.nodes.find((node) => node.id === id)?.name ?? null;
  const leader = nameOf(state.leaderId);
  return (
    <dl className="facts">
      <dt>{text("cluster.leader")}</dt>
      <dd>
        {leader === null || state.leaderSince === null
          ? (leader ?? text("cluster.noneLeads"))
          : text("cluster.leaderSince", {
              name: leader,
              duration: durationText(Date.now() - state.leaderSince),
            })}
      </dd>
      <dt>{text("cluster.answeredBy")}</dt>
      <dd>{nameOf(state.answeredBy) ?? state.answeredBy}</dd>
      <dt>{text("cluster.position")}</dt>
      <dd className="number">
        {text("cluster.positionText", { commit: state.commitIndex, term: state.term })}
      </dd>
      <dt>{text("cluster.snapshot")}</dt>
      <dd>
        {lastSnapshot === null ? (
          text("cluster.noSnapshot")
        ) : (
          <>
            <DateTime at={lastSnapshot.at} />
            {", "}
            {text("cluster.snapshotText", { size: bytesText(lastSnapshot.bytes), index: lastSnapshot.index })}
          </>
        )}
      </dd>
      <dt>{text("cluster.id")}</dt>
      <dd className="mono">{state.clusterId}</dd>
    </dl>
  );
}

function durationText(durationMs: number): string {
  const seconds = Math.max(0, Math.round(durationMs / 1_000));
  const units: readonly (readonly [MessageKey, number])[] = [
    ["cluster.duration.days", 86_400],
    ["cluster.duration.hours", 3_600],
    ["cluster.duration.minutes", 60],
  ];
  const [key, size] = units.find(([, each]) => seconds >= each) ?? ["cluster.duration.seconds" as const, 1];
  return text(key, { count: Math.floor(seconds / size) });
}
