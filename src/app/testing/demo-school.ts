/**
 * The demo school for tests. Creating one takes seconds, so it's created once and copied: by the runner before the
 * first slow test, or by a single file when it needs one.
 */
import { rmSync } from "node:fs";
import { cp, mkdtemp, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Kernel } from "#kernel/kernel.ts";
import { markAsDemo } from "#slices/identity/api.ts";
import { openNode } from "../compose.ts";
import { DemoCaller } from "../demo/demo-caller.ts";
import { people } from "../demo/school.ts";
import { seedDemoSchool, setUpSchool } from "../demo/seed.ts";
import { readConfig } from "../settings/config.ts";
import { withoutModel } from "./environment.ts";

/** The password of every account. */
export const demoPassword = "seven quiet otters";

/** Tells the processes of a test run where the shared demo school is. */
const madeForRun = "LYCEUM_TEST_DEMO_SCHOOL";
let made: Promise<string> | null = null;
let madeEmpty: Promise<string> | null = null;

/** Copies a data folder with the demo school to `data`, which must not exist yet. */
export async function copyDemoSchool(data: string): Promise<void> {
  made ??= Promise.resolve(process.env[madeForRun] ?? makeDemoSchool());
  await cp(await made, data, { recursive: true });
}

/** Makes the first node of a local cluster in `parent` start with the school that `fill` puts there, so that it creates none. */
export async function copyDemoSchoolForCluster(parent: string, fill = copyDemoSchool): Promise<void> {
  const data = join(parent, "node-1");
  await fill(data);
  await writeFile(join(data, "demo-password"), demoPassword);
}

/** Creates the demo school once for all processes that this one starts. It's deleted when this process ends. */
export async function demoSchoolForRun(): Promise<void> {
  process.env[madeForRun] = await makeDemoSchool();
}

function makeDemoSchool(): Promise<string> {
  return makeSchool((kernel) => seedDemoSchool(kernel, demoPassword));
}

/**
 * Like `copyDemoSchool`, for a school with the demo's admin, an instructor and a student, but no courses. Creating that
 * takes a fraction of the time, and nodes have nothing to index.
 */
export async function copyEmptySchool(data: string): Promise<void> {
  madeEmpty ??= makeEmptySchool();
  await cp(await madeEmpty, data, { recursive: true });
}

function makeEmptySchool(): Promise<string> {
  return makeSchool(async (kernel) => {
    const caller = new DemoCaller(kernel, demoPassword);
    await setUpSchool(caller);
    await caller.signIn(people.rowan.email);
    const members = [people.ines, people.mira];
    for (const person of members) await caller.addPerson(people.rowan.email, person);
    // The sign-in page of a demo has a button for each of them.
    const ids = members.map(({ email }) => caller.idOf(email));
    await kernel.store.write(({ database }) => markAsDemo(database, ids));
  });
}

/** Returns the school's data folder, which is deleted when this process ends. */
async function makeSchool(seed: (kernel: Kernel) => Promise<void>): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-demo-made-"));
  process.once("exit", () => rmSync(folder, { recursive: true, force: true }));
  const data = join(folder, "data");
  const flags = { data, "http-port": "0", "grpc-port": "0" };
  const { config } = readConfig({ flags, environment: withoutModel, file: null });
  const node = await openNode({ config, log: () => {}, webRoot: null });
  await seed(node.kernel);
  await node.close();
  return data;
}
