/** Collects everything that one person can get out of a school. */
import { EventEmitter, once } from "node:events";
import { commonWord } from "#app/testing/marked-course.ts";
import type { JsonObject } from "#base/json.ts";
import { startPushService } from "#engines/web-push/testing.ts";
import { webhookOffers } from "#kernel/contributions/webhook-events.ts";
import type { LiveMessage } from "#kernel/live/protocol.ts";
import { connectMember } from "#kernel/rooms/testing/members.ts";
import { positionText } from "#kernel/run/position.ts";
import { type School, webhookUrl } from "./school.ts";
import { type Person, secretWord } from "./secret.ts";
import type { Targets } from "./targets.ts";

/** Answers by what was asked. Each question begins with its channel: the name of an operation, or a word such as `mail`. */
export type Observations = Map<string, unknown>;

/** They reach all that the tutor can look at: materials, titles, dates, grades and practice. */
const questions = [
  `What is a ${commonWord}?`,
  `What is a ${secretWord}?`,
  "What is this course about?",
  "What is due?",
  "What is my grade?",
  "Which tissue carries water upward?",
];

/** Calls every read, asks the tutor, listens to every topic and opens every room. */
export async function observe(
  school: School,
  person: Person | null,
  targets: Targets,
): Promise<Observations> {
  const token = person?.token ?? null;
  const { test, courseId } = school;
  const seen: Observations = new Map();
  async function call(operation: string, input: JsonObject): Promise<void> {
    const result = await test.call(token, operation, input, person?.options);
    // On a busy machine, a search may take too long.
    if (operation.startsWith("search.") && "failure" in result && result.failure.kind === "unavailable")
      return call(operation, input);
    seen.set(`${operation} ${JSON.stringify(input)}`, result);
    const cursor = "output" in result && (result.output as JsonObject).nextCursor;
    if (typeof cursor === "string") await call(operation, { ...input, cursor });
  }
  for (const { operation, input } of targets.reads) await call(operation, input);
  for (const question of questions) {
    test.clock.advance(1);
    await call("tutor.askLlm", { courseId, question });
  }
  if (token !== null)
    for (const topic of targets.topics) seen.set(`topic ${topic}`, await replay(school, token, topic));
  for (const hello of targets.rooms) {
    const member = await connectMember(test.kernel, hello, token);
    const answer = member.ended ? { failure: member.ended } : [member.view, member.me, member.events];
    seen.set(`room ${JSON.stringify(hello)}`, answer);
    member.close();
    await test.kernel.rooms.settle();
  }
  return seen;
}

/** All messages that a topic has ever had, without their positions in the school's log. */
async function replay({ test: { kernel } }: School, token: string, topic: string): Promise<unknown[]> {
  const messages: unknown[] = [];
  const arrivals = new EventEmitter();
  const done = once(arrivals, "done");
  const caller = await kernel.live.admit(token, { transport: "http", address: null, agent: null }, null);
  const connection = kernel.live.connect(caller, {
    send(json) {
      const message: LiveMessage = JSON.parse(json);
      messages.push({ ...message, seq: null });
      if (["listening", "refused", "end"].includes(message.type)) arrivals.emit("done");
    },
    close() {},
  });
  connection.receive({ listen: [{ topic, after: positionText(0, kernel.store) }] });
  await done;
  connection.closed();
  return messages;
}

/** Signs the person up for all that the school sends automatically. Only admins can have webhooks. */
export async function subscribe(school: School, person: Person) {
  const { test } = school;
  const push = await startPushService();
  await person.does("notifications.updateNotificationPreferences", {
    version: 1,
    quietFrom: null,
    quietTo: null,
  });
  await person.does("notifications.subscribeToPush", { ...push.subscription });
  const isAdmin = person === school.people.admin;
  if (isAdmin) {
    const { id: accessTokenId } = await person.does("identity.createAccessToken", { name: "Webhook" });
    const offers = webhookOffers.of(test.kernel.registry.slices);
    const eventTypes = offers.flatMap(({ events }) => events.map(({ type }) => type));
    await person.does("webhooks.createWebhook", { url: webhookUrl, eventTypes, accessTokenId });
  }
  return {
    received: (): Observations =>
      new Map<string, unknown>([
        [
          "mail",
          test.mailer.sent
            .filter(({ to }) => to === person.email)
            .map(({ subject, text }) => [subject, text]),
        ],
        ["push", push.received.map(({ message }) => message)],
        ["webhook", isAdmin ? school.webhookBodies.toSorted() : []],
      ]),
    [Symbol.asyncDispose]: async () => push[Symbol.asyncDispose](),
  };
}
