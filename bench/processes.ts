/**
 * Pages per second with one process and with two (or BENCH_PROCESSES). A page is its main reads, as a student of the
 * demo school. The load needs a core too, so a machine with two cores can't show the whole gain.
 */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { schoolClient } from "#app/cluster/school-client.ts";
import { type Node, openNode } from "#app/compose.ts";
import { people } from "#app/demo/school.ts";
import { readConfig } from "#app/settings/config.ts";
import { copyDemoSchool, demoPassword } from "#app/testing/demo-school.ts";
import { withoutModel } from "#app/testing/environment.ts";
import { present } from "#base/assert.ts";
import { median } from "./cluster/figures.ts";
import { load } from "./http.ts";

const unlimited = 1e9;
const frame = ["identity/who-am-i", "notifications/count-notifications"];
const pages = {
  home: () => [...frame, "courses/list-courses", "progress/get-today"],
  course: (courseId: string) => [
    ...frame,
    ...["courses/get-course", "materials/get-course-contents", "courses/list-announcements"].map(
      (read) => `${read}?courseId=${courseId}`,
    ),
  ],
};

export async function bench(options: {
  readonly rounds: number;
  readonly sample: boolean;
  readonly print: (line: string) => void;
}): Promise<void> {
  const { sample, print } = options;
  const count = Number(process.env.BENCH_PROCESSES ?? 2);
  const folder = await mkdtemp(join(tmpdir(), "lyceum-bench-processes-"));
  const nodes: Node[] = [];
  try {
    const one = await serve(nodes, join(folder, "one"), 1);
    const several = await serve(nodes, join(folder, "several"), count);
    for (const [name, readsOf] of Object.entries(pages)) {
      const rate = async ({ url, token, courseId }: typeof one) => {
        const paths = readsOf(courseId).map((read) => `/api/v1/${read}`);
        const { perSecond } = await load({ url, token, method: "GET", paths }, sample ? 1_000 : 4_000);
        return perSecond / paths.length;
      };
      const pair = async () => ({ one: await rate(one), several: await rate(several) });
      // The first pair only warms up, except in a sample.
      const pairs = [await pair()];
      for (let round = 0; !sample && round < options.rounds; round++) pairs[round] = await pair();
      const perSecond = (side: "one" | "several") => median(pairs.map((each) => each[side])).toFixed(0);
      const ratio = median(pairs.map((each) => each.several / each.one)).toFixed(2);
      print(
        `${name} page, 64 connections: ${perSecond("one")}/s with 1 process, ${perSecond("several")}/s with ${count}: ${ratio} times as many`,
      );
    }
  } finally {
    for (const node of nodes) await node.close();
    await rm(folder, { recursive: true, force: true });
  }
}

/** Opens the demo school, waits for all of its processes, and signs in. */
async function serve(nodes: Node[], data: string, processes: number) {
  await copyDemoSchool(data);
  const flags = { data, "http-port": "0", "grpc-port": "0", processes: String(processes) };
  const started = Promise.withResolvers<void>();
  let running = 1;
  const node = await openNode({
    config: readConfig({ flags, environment: withoutModel, file: null }).config,
    webRoot: null,
    log(level, message, facts) {
      if (level === "error") started.reject(new Error(message, { cause: facts }));
      if (message === "a helper process is ready" && ++running === processes) started.resolve();
    },
    limits: {
      sessionPerMinuteMax: unlimited,
      anonymousPerMinuteMax: unlimited,
      addressPerMinuteMax: unlimited,
    },
  });
  nodes.push(node);
  const { url } = present(await node.listen(), "the addresses").http;
  if (processes > 1) await started.promise;
  const account = { email: people.mira.email, password: demoPassword };
  const { token } = (await schoolClient([url], null)("identity.signIn", account)) as { token: string };
  const { items } = (await schoolClient([url], token)("courses.listCourses", {})) as {
    items: { courseId: string }[];
  };
  return { url, token, courseId: present(items[0], "a course").courseId };
}
