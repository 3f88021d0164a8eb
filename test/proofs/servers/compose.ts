/** Each Compose file starts a school that works, and where it has several nodes, one can stop without a failed request. */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { answers } from "#app/cluster/local/child-server.ts";
import { freePorts } from "#base/free-ports.ts";
import type { ProofOptions } from "../run.ts";
import { steadyLoad } from "./containers/clients.ts";
import { command, duration, imageToProve } from "./containers/commands.ts";
import { newSchoolJourney } from "./containers/new-school.ts";
import { until } from "./release/demo-journey.ts";

export const hasSample = false;

/** `services` are those to start. Default: all. */
const schools = [
  { file: "single", services: [], spare: null },
  { file: "cluster", services: [], spare: "node-1" },
  {
    file: "fleet",
    services: ["balancer", "web-1", "web-2", "live-1", "worker-1", "prometheus"],
    spare: "web-1",
  },
] as const;

export async function prove({ print }: ProofOptions): Promise<void> {
  const image = await imageToProve();
  for (const { file, services, spare } of schools) {
    const [port, prometheusPort] = await freePorts(2);
    const url = `http://127.0.0.1:${port}`;
    const project = `--project-name=lyceum-proof-${randomBytes(3).toString("hex")}`;
    const compose = command("docker-compose", [project, `--file=deploy/compose/${file}.yaml`], {
      LYCEUM_IMAGE: image,
      PORT: String(port),
      PROMETHEUS_PORT: String(prometheusPort),
      ENGINE_PASSWORD: randomBytes(24).toString("hex"),
    });
    try {
      const took = await duration(async () => {
        await compose("up", "--detach", ...services);
        await until("the school is ready", () => answers(`${url}/readyz`));
      });
      const token = await newSchoolJourney(url, () => compose("logs"));
      print(`${file}: ready in ${took}, and a new school works`);
      if (file === "fleet") await untilAllAreScraped(`http://127.0.0.1:${prometheusPort}`);
      if (spare === null) continue;
      const stopping = sleep(2_000).then(() => compose("stop", spare));
      const { requests, failures } = await steadyLoad({ url, token }, stopping);
      print(`${file}: ${spare} stops during ${requests} requests, and ${failures.length} fail`);
      assert.deepEqual(failures, []);
    } finally {
      await compose("down", "--volumes");
    }
  }
}

function untilAllAreScraped(prometheus: string): Promise<void> {
  const query = new URLSearchParams({ query: 'sum(up{job="lyceum"}) == 4' });
  return until("Prometheus reaches all four nodes", async () =>
    (await (await fetch(`${prometheus}/api/v1/query?${query}`)).text()).includes('"value"'),
  );
}
