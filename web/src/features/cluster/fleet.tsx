/** The nodes and engines of a school on PostgreSQL. */
import type { ClusterState } from "../../client/contract.ts";
import { Badge, bytesText, relativeText } from "../../ui/elements.tsx";
import { Notice } from "../../ui/notice.tsx";
import { type Column, Table } from "../../ui/table.tsx";
import { locale, text } from "../../ui/text.ts";

type FleetState = NonNullable<ClusterState["fleet"]>;
type Node = FleetState["nodes"][number];
type Engine = FleetState["engines"][number];

const tones = { running: "good", stopping: "warm", silent: "danger" } as const;

export function Fleet({ fleet: { nodes, engines, problems } }: { readonly fleet: FleetState }) {
  return (
    <div className="stack-wide">
      <div className="stack">
        {problems.map(({ level, title, advice }) => (
          <Notice key={title + advice} tone={level === "error" ? "danger" : "warm"} title={title}>
            <p>{advice}</p>
          </Notice>
        ))}
        {problems.length === 0 && (
          <Notice tone="good">
            <p>{text("fleet.well", { count: nodes.length })}</p>
          </Notice>
        )}
      </div>
      <div className="section">
        <h2>{text("cluster.nodes")}</h2>
        <Nodes nodes={nodes} />
      </div>
      <div className="section">
        <h2>{text("fleet.engines")}</h2>
        <Engines engines={engines} />
      </div>
    </div>
  );
}

function Nodes({ nodes }: { readonly nodes: readonly Node[] }) {
  // Leaves a cell empty for a node that has gone silent, because its last report is out of date.
  const ifHeard = (cell: (node: Node) => string) => (node: Node) =>
    node.state === "silent" ? null : cell(node);
  const columns: readonly Column<Node>[] = [
    {
      title: text("cluster.node"),
      isLead: true,
      cell: ({ name }) => <span className="item-title">{name}</span>,
    },
    {
      title: text("fleet.status"),
      cell: ({ state }) => <Badge tone={tones[state]}>{text(`fleet.state.${state}`)}</Badge>,
    },
    { title: text("fleet.roles"), cell: ({ roles }) => roles.join(", ") },
    { title: text("cluster.version"), cell: ({ version }) => version },
    { title: text("fleet.started"), cell: ifHeard(({ startedAt }) => relativeText(startedAt)) },
    {
      title: text("fleet.sockets"),
      align: "end",
      cell: ifHeard(({ sockets }) => sockets.toLocaleString(locale)),
    },
    { title: text("fleet.memory"), align: "end", cell: ifHeard(({ memoryBytes }) => bytesText(memoryBytes)) },
  ];
  return <Table caption={text("cluster.nodes")} columns={columns} rows={nodes} keyOf={({ name }) => name} />;
}

function Engines({ engines }: { readonly engines: readonly Engine[] }) {
  const columns: readonly Column<Engine>[] = [
    {
      title: text("fleet.engine"),
      isLead: true,
      cell: ({ kind }) => <span className="item-title">{text(`fleet.kind.${kind}`)}</span>,
    },
    {
      title: text("fleet.status"),
      cell: ({ failingNodes: { length: count } }) => (
        <Badge tone={count === 0 ? "good" : "danger"}>
          {count === 0 ? text("fleet.working") : text("fleet.failing", { count })}
        </Badge>
      ),
    },
    { title: text("fleet.runsOn"), cell: ({ product }) => product },
    { title: text("fleet.address"), cell: ({ address }) => <span className="faint mono">{address}</span> },
    {
      title: text("fleet.latency"),
      align: "end",
      cell: ({ latencyMs }) =>
        latencyMs === null ? null : text("fleet.ms", { count: Math.ceil(latencyMs) }),
    },
  ];
  return (
    <Table
      caption={text("fleet.engines")}
      columns={columns}
      rows={engines}
      keyOf={({ kind, address }) => kind + address}
    />
  );
}
