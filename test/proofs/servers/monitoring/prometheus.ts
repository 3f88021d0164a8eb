/** Prometheus and Alertmanager with our files. Only their addresses differ, and PagerDuty is a server of this process. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { cp, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { stringify } from "yaml";
import { z } from "zod";
import { answers, startChildServer } from "#app/cluster/local/child-server.ts";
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
    custom_details: z.object({ runbook: z.string().startsWith("docs/operate/alerts.md#") }),
  }),
});
type PagerDutyEvent = z.output<typeof PagerDutyEvent>;

export interface Monitoring {
  /** Everything that PagerDuty has received. Throws if any of it was malformed. */
  events(): PagerDutyEvent[];
  /** The number of series that a PromQL query finds now. Throws if Prometheus refuses it. */
  seriesCount(query: string): Promise<number>;
}

export const monitoringPrograms = () => findPrograms(["prometheus", "prometheus-alertmanager"]);

export async function startMonitoring(
  cleanUp: AsyncDisposableStack,
  folder: string,
  nodeUrls: readonly string[],
): Promise<Monitoring> {
  const programs = monitoringPrograms();
  const [prometheus, alertmanager, pagerDuty] = (await freePorts(3)).map((port) => `127.0.0.1:${port}`);
  const received: unknown[] = [];
  const receiver = createServer(async (request, response) => {
    received.push(await json(request));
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
  await write("targets.yml", stringify([{ targets: nodeUrls.map((url) => new URL(url).host) }]));
  await write("pagerduty_key", routingKey);
  await write(
    "alertmanager.yml",
    stringify({ global: { pagerduty_url: `http://${pagerDuty}/v2/enqueue` } }) +
      ours("alertmanager/alertmanager.yml").replace("/run/secrets", folder),
  );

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
    await server.ready();
  }

  return {
    events: () => z.array(PagerDutyEvent).parse(received),
    async seriesCount(query) {
      const response = await fetch(`http://${prometheus}/api/v1/query?${new URLSearchParams({ query })}`);
      const { data, error } = (await response.json()) as { data?: { result: unknown[] }; error?: string };
      assert(data !== undefined, `${query}: ${error}`);
      return data.result.length;
    },
  };
}
