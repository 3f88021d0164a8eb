/** The demo school on a free port with the built web app, for tests in a real browser. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser, BrowserContext, Page } from "playwright-core";
import { openNode } from "../../src/app/compose.ts";
import { DemoCaller } from "../../src/app/demo/demo-caller.ts";
import { seedHistory } from "../../src/app/demo/history/seed-history.ts";
import { type PersonKey, people } from "../../src/app/demo/school.ts";
import { readConfig } from "../../src/app/settings/config.ts";
import { slices } from "../../src/app/slices.ts";
import { copyDemoSchool, demoPassword } from "../../src/app/testing/demo-school.ts";
import { withoutModel } from "../../src/app/testing/environment.ts";
import { builtWeb } from "../../src/app/web-build.ts";
import { isFree } from "../../src/base/free-ports.ts";
import type { Slice } from "../../src/kernel/declare/slice.ts";
import type { Kernel } from "../../src/kernel/kernel.ts";
import { type Look, openTabs } from "./tabs.ts";

export { demoPassword } from "../../src/app/testing/demo-school.ts";

export interface Demo {
  readonly url: string;
  readonly grpcAddress: string;
  readonly browser: Browser;
  readonly kernel: Kernel;
  /** The id of "Measuring the Sky", where most tests take place. */
  readonly courseId: string;
  tokenOf(who: PersonKey): Promise<string>;
  /** Calls an operation as one of the school's people, past the pages; gives its output. */
  call<Output>(who: PersonKey, operation: string, input: object): Promise<Output>;
  /** The same with any token, or signed out. */
  post<Output>(operation: string, input: object, token?: string): Promise<Output>;
  /** A new browser profile with `who` signed in, or signed out for null. Use it for a fake clock or an init script. */
  profileOf(who: PersonKey | null, look?: Look): Promise<BrowserContext>;
  /** A blank tab with `who` signed in. It's cheaper than a profile, because tabs are used again. */
  tabOf(who: PersonKey | null, look?: Look): Promise<Page>;
  /** Such a tab, open on `path`. */
  openAs(who: PersonKey | null, path: string, look?: Look): Promise<Page>;
  /** Call it after each test, so that the next one can use its tabs. */
  closeTabs(): Promise<void>;
  close(): Promise<void>;
}

interface DemoOptions {
  readonly withHistory?: boolean;
  /** Puts another school than the demo into the data folder. */
  readonly fill?: (data: string) => Promise<void>;
  readonly moreSlices?: readonly Slice[];
  /** Gets the data folder, so that another process can use it first. */
  readonly beforeStart?: (data: string) => Promise<void>;
  /** A folder with another build of the web app. */
  readonly ownBuild?: string;
}

/** Each demo uses the port of the one before, because tabs only keep their compiled code for the same address. */
let lastPort = 0;

/** With an empty `environment`, it has the embedding model. The course with a history takes seconds to add. */
export async function openDemo(
  environment: Record<string, string> = withoutModel,
  { withHistory = false, fill = copyDemoSchool, moreSlices = [], beforeStart, ownBuild }: DemoOptions = {},
): Promise<Demo> {
  const webRoot = ownBuild ?? (await builtWeb(() => {}));
  const folder = await mkdtemp(join(tmpdir(), "lyceum-demo-"));
  const data = join(folder, "data");
  await fill(data);
  await beforeStart?.(data);
  const port = (await isFree(lastPort)) ? lastPort : 0;
  const flags = { data, "http-port": String(port), "grpc-port": "0" };
  const { config } = readConfig({ flags, environment, file: null });
  const node = await openNode({ config, log: () => {}, webRoot, slices: [...slices, ...moreSlices] });
  if (withHistory) await seedHistory(new DemoCaller(node.kernel, demoPassword));
  const addresses = await node.listen();
  if (addresses === null) throw new Error("the demo's node listens");
  node.start();
  const { url } = addresses.http;
  const tokens = new Map<PersonKey, string>();

  const tokenOf = async (who: PersonKey) => {
    const known = tokens.get(who);
    if (known !== undefined) return known;
    const { token } = await post<{ token: string }>("identity.signIn", {
      email: people[who].email,
      password: demoPassword,
    });
    tokens.set(who, token);
    return token;
  };
  const post = async <Output>(operation: string, input: object, token?: string): Promise<Output> => {
    const { output } = await node.kernel.call({
      operation,
      input: JSON.parse(JSON.stringify(input)),
      token: token ?? null,
      idempotencyKey: null,
      atLeast: null,
      requestId: "browser-test",
      origin: { transport: "internal", address: "127.0.0.1", agent: "browser test" },
    });
    return output as Output;
  };

  const tabs = await openTabs(url).catch(async (error: unknown) => {
    await node.close();
    throw error;
  });
  const signIn = async (profile: BrowserContext, who: PersonKey | null) => {
    if (who === null) return;
    const response = await profile.request.post("/api/v1/identity/sign-in", {
      headers: { "lyceum-session": "cookie", origin: url },
      data: { email: people[who].email, password: demoPassword },
    });
    if (!response.ok())
      throw new Error(`signing in as ${who}: ${response.status()} ${await response.text()}`);
  };
  const tabOf = async (who: PersonKey | null, look: Look = {}) => {
    const page = await tabs.take(look);
    await signIn(page.context(), who);
    return page;
  };
  const { items } = await post<{ items: { courseId: string; code: string }[] }>(
    "courses.listCourses",
    {},
    await tokenOf("ines"),
  );

  return {
    url,
    grpcAddress: `${addresses.grpc.host}:${addresses.grpc.port}`,
    browser: tabs.browser,
    kernel: node.kernel,
    courseId: items.find(({ code }) => code === "SKY-101")?.courseId ?? "",
    tokenOf,
    post,
    call: async (who, operation, input) => post(operation, input, await tokenOf(who)),
    async profileOf(who, look = {}) {
      const profile = await tabs.newProfile(look);
      await signIn(profile, who);
      return profile;
    },
    tabOf,
    async openAs(who, path, look) {
      const page = await tabOf(who, look);
      await page.goto(path);
      return page;
    },
    closeTabs: tabs.giveBack,
    async close() {
      try {
        await tabs.close();
      } finally {
        await node.close();
        await rm(folder, { recursive: true, force: true });
      }
      lastPort = Number(new URL(url).port);
    },
  };
}
