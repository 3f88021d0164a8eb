/** Prometheus and Alertmanager with our files. Only their addresses differ, and this process plays PagerDuty and the heartbeat service. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { cp, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { stringify } from "yaml";
import { z } from "zod";
import { answers, type ChildServer, startChildServer } from "#app/cluster/local/child-server.ts";
import { findPrograms } from "#app/fleet/local/programs.ts";
import { freePorts } from "#base/free-ports.ts";
import { monitoringFolder, readMonitoringFile } from "./files.ts";

const routingKey = "0123456789abcdef0123456789abcdef";

/** What PagerDuty's Events API v2 requires, and the details that we add. */
const PagerDutyEvent = z.object({
  routing_key: z.literal(routingKey),
  event_action: z.enum(["trigger", "resolve"]),
  dedup_key: z.string().min(1).max(255),
  payload: z.object({
    summary: z.string().min(1).max(1_024),
    source: z.string().min(1),
    severity: z.enum(["critical", "error", "warning", "info"]),
    class: z.string(),
    custom_details: z.object({ runbook: z.url().includes("/docs/operate/alerts.md#") }),
  }),
});
type PagerDutyEvent = z.output<typeof PagerDutyEvent>;

type Labels = Readonly<Record<string, string>>;

export interface Monitoring {
  /** Everything that PagerDuty has received. Throws if any of it was malformed. */
  events(): PagerDutyEvent[];
  /** When the dead man's switch was last called, by `performance.now()`. 0 if never. */
  lastHeartbeatAt(): number;
  stopPrometheus(): Promise<void>;
  /** The labels of the series that a PromQL query finds now. Throws if Prometheus refuses it. */
  series(query: string): Promise<Labels[]>;
}

export const monitoringPrograms = () => findPrograms(["prometheus", "prometheus-alertmanager"]);

export async function startMonitoring(
  cleanUp: AsyncDisposableStack,
  folder: string,
  nodeUrlsBySchool: Readonly<Record<string, readonly string[]>>,
): Promise<Monitoring> {
  const programs = monitoringPrograms();
  const [prometheus, alertmanager, pagerDuty] = (await freePorts(3)).map((port) => `127.0.0.1:${port}`);
  const received: unknown[] = [];
  let lastHeartbeatAt = 0;
  const receiver = createServer(async (request, response) => {
    const body = await json(request);
    if (request.url === "/lyceum") lastHeartbeatAt = performance.now();
    else received.push(body);
    response.writeHead(202).end('{"status":"success"}');
  });
  await once(receiver.listen(Number(pagerDuty?.split(":")[1]), "127.0.0.1"), "listening");
  cleanUp.defer(() => receiver.close().closeAllConnections());

  const write = (name: string, content: string) => writeFile(join(folder, name), content);
  const ours = (path: string) => stringify(readMonitoringFile(path));
  await cp(join(monitoringFolder, "prometheus/rules"), join(folder, "rules"), { recursive: true });
  await write(
    "prometheus.yml",
    ours("prometheus/prometheus.yml").replace("alertmanager:9093", `${alertmanager}`),
  );
  const targets = Object.entries(nodeUrlsBySchool).map(([namespace, urls]) => ({
    targets: urls.map((url) => new URL(url).host),
    labels: { namespace },
  }));
  await write("targets.yml", stringify(targets));
  await write("pagerduty_key", routingKey);
  await write(
    "alertmanager.yml",
    stringify({ global: { pagerduty_url: `http://${pagerDuty}/v2/enqueue` } }) +
      ours("alertmanager/alertmanager.yml")
        .replace("/run/secrets", folder)
        .replace("https://heartbeat.invalid", `http://${pagerDuty}`),
  );

  const servers = new Map<string, ChildServer>();
  for (const [name, address, ...command] of [
    ["prometheus", prometheus, programs.prometheus, "--storage.tsdb.path=prometheus-data"],
    [
      "alertmanager",
      alertmanager,
      programs["prometheus-alertmanager"],
      "--storage.path=alertmanager-data",
      "--cluster.listen-address=",
    ],
  ] as const) {
    const server = startChildServer({
      name,
      command: [
        ...command,
        `--config.file=${join(folder, `${name}.yml`)}`,
        `--web.listen-address=${address}`,
      ],
      logFile: join(folder, `${name}.log`),
      spawnOptions: { cwd: folder },
      isReady: () => answers(`http://${address}/-/ready`),
    });
    cleanUp.defer(async () => void (await server.stop()));
    servers.set(name, server);
    await server.ready();
  }

  return {
    events: () => z.array(PagerDutyEvent).parse(received),
    lastHeartbeatAt: () => lastHeartbeatAt,
    stopPrometheus: async () => void (await servers.get("prometheus")?.stop()),
    async series(query) {
      const response = await fetch(`http://${prometheus}/api/v1/query?${new URLSearchParams({ query })}`);
      const { data, error } = (await response.json()) as {
        data?: { result: { metric: Labels }[] };
        error?: string;
      };
      assert(data !== undefined, `${query}: ${error}`);
      return data.result.map(({ metric }) => metric);
    },
  };
}
