/**
 * Live updates on three nodes. A page in a real browser shows changes from another node within a second. Then ten times
 * `count` clients listen on the leader, which is killed while announcements are posted: each must get all of them once
 * and in order, and learn the newest answer of the read that it watches.
 */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { WebSocket } from "ws";
import { people } from "#app/demo/school.ts";
import { builtWeb } from "#app/web-build.ts";
import { present } from "#base/assert.ts";
import type { LiveMessage, LiveRequest } from "#kernel/live/protocol.ts";
import { median } from "../../bench/cluster/figures.ts";
import { type LiveSchool, withLiveSchool } from "../../bench/live/school.ts";
import { launchBrowser } from "../../web/test/browser.ts";
import type { ProofOptions } from "./run.ts";

/** Starting the cluster takes too long for the samples in CI. */
export const hasSample = false;

const shownMsMax = 1_000;
const catchUpMsMax = 120_000;
const handshakesAtOnce = 100;

export async function prove({ count, print }: ProofOptions): Promise<void> {
  await builtWeb(print);
  await withLiveSchool({ count: 3, socketsPerNode: count * 10 }, async (school) => {
    const times = await timesUntilShown(school);
    const longest = Math.max(...times);
    print(
      `a page showed a change from another node after ${median(times).toFixed(0)} ms, at most ${longest.toFixed(0)} ms`,
    );
    await killLeader(school, count * 10, print);
    assert(longest < shownMsMax, "a change took more than a second to appear");
  });
}

/** From sending the command to the first node until a page of the last one shows it. */
async function timesUntilShown({ nodes, courseId, password, announce }: LiveSchool): Promise<number[]> {
  const browser = await launchBrowser();
  try {
    const page = await browser.newPage({
      baseURL: present(nodes.at(-1), "a node").child.url,
      serviceWorkers: "block",
    });
    await page.request.post("/api/v1/identity/sign-in", {
      headers: { "lyceum-session": "cookie" },
      data: { email: people.mira.email, password },
    });
    // Playwright's own waiting only looks twice a second.
    const shown = (id: string) =>
      until("the page shows it", async () => (await page.locator(`a[href$="${id}"]`).count()) > 0);
    await page.goto(`/courses/${courseId}/announcements`);
    await shown(await announce());
    const times: number[] = [];
    while (times.length < 10) {
      await sleep(shownMsMax);
      const began = performance.now();
      await shown(await announce());
      times.push(performance.now() - began);
    }
    return times;
  } finally {
    await browser.close();
  }
}

async function killLeader(school: LiveSchool, count: number, print: ProofOptions["print"]): Promise<void> {
  const { nodes, tokens, courseId, announce } = school;
  const leaderId = await school.leaderId();
  const leader = present(
    nodes.find(({ id }) => id === leaderId),
    "the leader",
  ).child;
  const others = nodes.filter(({ id }) => id !== leaderId).map(({ child }) => child.url);
  const clients: ReturnType<typeof openClient>[] = [];
  try {
    for (let place = 0; place < count; place++) {
      clients.push(
        openClient(school, tokens[place % tokens.length] ?? "", leader.url, others[place % 2] ?? ""),
      );
      if (clients.length % handshakesAtOnce === 0 || clients.length === count)
        await until("all listen", () => clients.every(({ seq }) => seq !== undefined));
    }
    const posted = [await announce(), await announce(), await announce()];
    process.kill(leader.pid, "SIGKILL");
    const killedAt = performance.now();
    const seconds = () => ((performance.now() - killedAt) / 1_000).toFixed(1);
    while (posted.length < 10) posted.push(await announce());
    await until("all have every message", () => clients.every(({ heard }) => heard.includes(posted.at(-1))));
    const heardAfter = seconds();
    const newest = new Map<string, string | null>();
    for (const token of tokens) {
      const { headers, ok } = await fetch(
        `${others[0]}/api/v1/courses/list-announcements?courseId=${courseId}&limit=1`,
        {
          method: "HEAD",
          headers: { authorization: `Bearer ${token}`, "lyceum-consistency": "strong" },
        },
      );
      assert(ok);
      newest.set(token, headers.get("lyceum-digest"));
    }
    await until("all know the newest answer", () =>
      clients.every(({ digests, token }) => digests.at(-1) === newest.get(token)),
    );
    for (const { heard, digests } of clients) {
      assert.deepEqual(heard, posted);
      assert.equal(new Set(digests).size, digests.length, "a change was reported twice");
    }
    print(
      `the leader was killed with ${count} clients: all had each of ${posted.length} messages once and in order ` +
        `after ${heardAfter} s, and knew the newest answer after ${seconds()} s`,
    );
  } finally {
    for (const client of clients) client.close();
  }
}

/** A client that follows `docs/reference/live.md`. */
function openClient({ topic, courseId }: LiveSchool, token: string, first: string, next: string) {
  let position: string | undefined;
  const client = {
    token,
    seq: undefined as string | undefined,
    heard: [] as unknown[],
    digests: [] as (string | null)[],
    close: () => {},
  };
  function connect(url: string): void {
    const socket = new WebSocket(`${url}/api/v1/live`, { headers: { authorization: `Bearer ${token}` } });
    client.close = () => socket.removeAllListeners("close").terminate();
    const watch = {
      id: "1",
      read: "courses.listAnnouncements",
      input: { courseId, limit: 1 },
      digest: client.digests.at(-1) ?? "none",
    };
    const request: LiveRequest = { position, watch: [watch], listen: [{ topic, after: client.seq }] };
    socket.on("open", () => socket.send(JSON.stringify(request)));
    socket.on("message", (data) => {
      const message = JSON.parse(String(data)) as LiveMessage;
      if ("seq" in message) client.seq = message.seq;
      if (message.type === "message") client.heard.push(message.data.announcementId);
      if (message.type !== "changed") return;
      client.digests.push(message.digest);
      position = message.position;
    });
    socket.on("error", () => socket.terminate());
    socket.on("close", () => {
      const timer = setTimeout(connect, 300 + Math.random() * 2_000, next);
      client.close = () => clearTimeout(timer);
    });
  }
  connect(first);
  return client;
}

async function until(what: string, isSo: () => boolean | Promise<boolean>): Promise<void> {
  const giveUpAt = performance.now() + catchUpMsMax;
  while (!(await isSo())) {
    assert(performance.now() < giveUpAt, `waited too long until ${what}`);
    await sleep(20);
  }
}
