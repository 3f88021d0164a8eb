/**
 * A live class of twice `count` students on three nodes, with a busy chat and a poll. The node that owns its room, which
 * is also the leader, is killed while they write and vote. Everyone must get every acknowledged message once and in the
 * same order, and the poll must count every acknowledged vote once.
 */
import assert from "node:assert/strict";
import { loadavg } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { schoolClient } from "#app/cluster/school-client.ts";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { hourMs } from "#base/time-units.ts";
import type { Kernel } from "#kernel/kernel.ts";
import { quantile } from "../../bench/cluster/figures.ts";
import { openSessions } from "../../bench/crowd/school.ts";
import { type GameSchool, metric, withGameSchool } from "../../bench/game/school.ts";
import { Attendee } from "./class-crowd/attendee.ts";
import type { ProofOptions } from "./run.ts";

/** Starting the cluster takes too long for the samples in CI. */
export const hasSample = false;

const messageEveryMs = 100;
const messageCount = 300;
/** The poll opens a second before the kill, and the votes are spread over three. */
const [pollAfter, killAfter, votingMs] = [110, 120, 3_000];
/** Messages from this long before the kill are done by then, and those from this long after meet a settled cluster. */
const [beforeMs, afterMs] = [2_000, 10_000];
const options = ["Mercury", "Venus", "Mars", "Jupiter"];
const joiningAtOnce = 100;
const waitMsMax = 120_000;

interface LargeClass {
  readonly classId: string;
  readonly chatRoomId: string;
  readonly hostToken: string;
  readonly tokens: readonly string[];
}

export async function prove({ count, print }: ProofOptions): Promise<void> {
  let created: LargeClass | undefined;
  const addMore = async (kernel: Kernel, token: string) => {
    created = await createClass(kernel, token, 2 * count);
  };
  await withGameSchool({ layout: "raft", questions: 1, addMore }, async (school) => {
    const large = present(created, "the class");
    const attendees: Attendee[] = [];
    try {
      for (const [index, token] of [large.hostToken, ...large.tokens].entries()) {
        attendees.push(new Attendee({ ...large, urls: school.urls }, token, index));
        if (index % joiningAtOnce === 0 || index === large.tokens.length)
          await until("all have joined", () =>
            attendees.every(({ view, chatSeq }) => view !== null && chatSeq !== undefined),
          );
      }
      await holdClass(school, large, attendees, print);
    } finally {
      for (const attendee of attendees) attendee.close();
    }
  });
}

async function holdClass(
  school: GameSchool,
  large: LargeClass,
  attendees: readonly Attendee[],
  print: ProofOptions["print"],
) {
  const host = present(attendees[0], "the host");
  const students = attendees.slice(1);
  const owned = await Promise.all(school.nodes.map((node) => metric(node, "rooms_owned")));
  const owner = present(school.nodes[owned.indexOf(1)], "the room has an owner");
  const writers = large.tokens.slice(0, 60).map((token, index) => {
    const [first = "", ...others] = [...school.urls.slice(index % 3), ...school.urls.slice(0, index % 3)];
    return schoolClient([first, ...others], token);
  });
  const sentAt = new Map<string, number>();
  const order: string[] = [];
  async function post(number: number) {
    const at = performance.now();
    const writer = present(writers[number % writers.length], "a writer");
    const posted = await writer("chat.postMessage", { roomId: large.chatRoomId, text: `Message ${number}` });
    const { messageId, seq } = posted as { messageId: string; seq: number };
    sentAt.set(messageId, at);
    order[seq - 1] = messageId;
  }
  async function poll() {
    await host.send("openPoll", { question: "Which planet is closest to the Sun?", options });
    const pollId = host.view?.poll?.pollId;
    const votes = students.map(async (student, index) => {
      await sleep((votingMs * index) / students.length);
      assert.equal(await student.send("vote", { pollId, option: index % options.length }), undefined);
    });
    await Promise.all(votes);
    await host.send("closePoll", { pollId });
  }

  const work: Promise<void>[] = [];
  let killedAt = 0;
  for (let number = 0; number < messageCount; number++) {
    if (number === pollAfter) work.push(poll());
    if (number === killAfter) {
      process.kill(owner.pid, "SIGKILL");
      killedAt = performance.now();
    }
    work.push(post(number));
    // A failure is reported below, after all are sent.
    for (const each of work.slice(-2)) each.catch(() => {});
    await sleep(messageEveryMs);
  }
  await Promise.all(work);
  await until("all have every message and the result", () =>
    attendees.every(
      ({ heard, view }) => heard.at(-1)?.messageId === order.at(-1) && view?.poll?.votes != null,
    ),
  );

  const votes = options.map(
    (_, option) => students.filter((_, index) => index % options.length === option).length,
  );
  assert.equal(order.length, messageCount, "a message was stored twice");
  for (const { heard, hasGap, view } of attendees) {
    assert.deepEqual([heard.map(({ messageId }) => messageId), hasGap], [order, false]);
    assert.deepEqual(view?.poll?.votes, votes);
  }
  const stored = await schoolClient(school.urls, large.hostToken)("live-classes.getClassResults", {
    classId: large.classId,
  });
  assert.partialDeepStrictEqual(stored, { polls: [{ options: votes.map((count) => ({ votes: count })) }] });
  print(
    `${students.length} students each got all ${messageCount} messages once and in order; all ${students.length} votes count once`,
  );
  for (const [title, from, to] of [
    ["before the kill", -Infinity, -beforeMs],
    ["around the kill", -beforeMs, afterMs],
    ["after the kill", afterMs, Infinity],
    ["all messages", -Infinity, Infinity],
  ] as const) {
    const delays = attendees.flatMap(({ heard }) =>
      heard.flatMap(({ messageId, at }) => {
        const sent = present(sentAt.get(messageId), "it was sent");
        return sent - killedAt >= from && sent - killedAt < to ? at - sent : [];
      }),
    );
    const [p50, p99, longest] = [0.5, 0.99, 1].map((share) => Math.round(quantile(delays, share)));
    print(`${title}: from sending to arriving p50 ${p50} ms, p99 ${p99} ms, longest ${longest} ms`);
  }
  print(`load ${loadavg()[0]?.toFixed(1)}`);
}

/** A course with `count` students who are signed in, and its class, which is live. */
async function createClass(kernel: Kernel, hostToken: string, count: number): Promise<LargeClass> {
  async function call<Output>(operation: string, input: JsonObject): Promise<Output> {
    const origin = { transport: "internal", address: null, agent: null } as const;
    const request = { operation, input, origin, token: hostToken, idempotencyKey: null, atLeast: null };
    return (await kernel.call({ ...request, requestId: "proof" })).output as Output;
  }
  const course = { code: "LIVE-1", term: "Autumn", title: "A large lecture", summary: "" };
  const { courseId } = await call<{ courseId: string }>("courses.createCourse", course);
  const personIds: string[] = [];
  for (let number = 0; number < count; number++) {
    const email = `student-${number}@school.example`;
    const { person } = await call<{ person: { id: string } }>("identity.addPerson", {
      name: `Student ${number}`,
      email,
      roles: ["student"],
    });
    await call("courses.enrollPerson", { courseId, email, role: "student" });
    personIds.push(person.id);
  }
  const startsAt = Date.now();
  const { items } = await call<{ items: { classId: string }[] }>("live-classes.createClass", {
    courseId,
    title: "Planets",
    startsAt,
    endsAt: startsAt + hourMs,
  });
  const classId = present(items[0], "a class").classId;
  await call("live-classes.startClass", { classId });
  const { chatRoomId } = await call<{ chatRoomId: string }>("live-classes.getClass", { classId });
  const tokens = [...(await openSessions(kernel, personIds)).values()];
  // Invitations and notifications would otherwise be sent during the measurement.
  await kernel.settle();
  return { classId, chatRoomId, hostToken, tokens };
}

async function until(what: string, isSo: () => boolean): Promise<void> {
  const giveUpAt = performance.now() + waitMsMax;
  while (!isSo()) {
    assert(performance.now() < giveUpAt, `waited too long until ${what}`);
    await sleep(50);
  }
}
