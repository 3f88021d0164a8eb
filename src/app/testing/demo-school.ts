/**
 * The demo school for tests. Creating one takes seconds, so it's created once and copied: by `npm test` before the
 * first test, or by a single file when it needs one.
 */
import { rmSync } from "node:fs";
import { cp, mkdtemp, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { openNode } from "../compose.ts";
import { seedDemoSchool } from "../demo/seed.ts";
import { readConfig } from "../settings/config.ts";
import { withoutModel } from "./environment.ts";

/** The password of every account. */
export const demoPassword = "seven quiet otters";

/** Tells the processes of a test run where the shared demo school is. */
const madeForRun = "LYCEUM_TEST_DEMO_SCHOOL";
let made: Promise<string> | null = null;

/** Copies a data folder with the demo school to `data`, which must not exist yet. */
export async function copyDemoSchool(data: string): Promise<void> {
  made ??= Promise.resolve(process.env[madeForRun] ?? makeDemoSchool());
  await cp(await made, data, { recursive: true });
}

/** Makes the first node of a local cluster in `parent` start with a copy, so that it creates no school. */
export async function copyDemoSchoolForCluster(parent: string): Promise<void> {
  const data = join(parent, "node-1");
  await copyDemoSchool(data);
  await writeFile(join(data, "demo-password"), demoPassword);
}

/** Creates it for all processes that this one starts. Deleted when this process ends. */
export async function demoSchoolForRun(): Promise<void> {
  process.env[madeForRun] = await makeDemoSchool();
}

async function makeDemoSchool(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-demo-made-"));
  process.once("exit", () => rmSync(folder, { recursive: true, force: true }));
  const data = join(folder, "data");
  const flags = { data, "http-port": "0", "grpc-port": "0" };
  const { config } = readConfig({ flags, environment: withoutModel, file: null });
  const node = await openNode({ config, log: () => {}, webRoot: null });
  await seedDemoSchool(node.kernel, demoPassword);
  await node.close();
  return data;
}
