/** Streamed answers from the handler to the client, through each transport. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { PassThrough, Readable } from "node:stream";
import { text as textOf } from "node:stream/consumers";
import { type TestContext, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { Code, createClient } from "@connectrpc/connect";
import { createGrpcTransport as createChannel, Http2SessionManager } from "@connectrpc/connect-node";
import { z } from "zod";
import { present } from "#base/assert.ts";
import { systemClock } from "#base/clock.ts";
import { seededRandom } from "#base/random.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { denyForbidden, signedIn, systemOnly } from "#kernel/declare/policy.ts";
import { positionText } from "#kernel/run/position.ts";
import { cleanUpMsMax, drainMsMax, streamsPerCallerMax } from "#kernel/streams/open-streams.ts";
import { decisionMsMax } from "#kernel/streams/run-stream.ts";
import { actorAuthenticator, openTestKernel, personToken } from "#kernel/testing.ts";
import { eventsOf, eventText, silenceMsMax } from "#shared/stream-events.ts";
import { showStream, viewFor } from "./cli/live-view.ts";
import { buildContract } from "./grpc/contract.ts";
import { createGrpcTransport } from "./grpc/transport.ts";
import { createHttpTransport } from "./http/server.ts";

const ada = personToken("ada", "student");
const bearer = (token: string) => `Bearer ${Buffer.from(token).toString("base64url")}`;
const deadlineMs = 60_000;
const operation = operationFor<object>();
const Model = z.enum(["quick", "slow", "stuck", "endless", "refusing", "broken"]);
type Model = z.output<typeof Model>;

/** A slice that answers like a tutor: it waits for a model, and stores its answer however the stream ends. */
function tutor() {
  const seen = { stored: 0, produced: 0, isBanned: false };
  const [modelAnswers, handlerEnded] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const store = operation({
    name: "tutor.store",
    summary: "Stores an answer.",
    kind: "command",
    input: z.strictObject({}),
    output: z.object({ count: z.int() }),
    policy: systemOnly,
    handle: async () => ({ count: ++seen.stored }),
  });
  const ask = operation({
    name: "tutor.ask",
    summary: "Answers.",
    kind: "stream",
    deadlineMs,
    input: z.strictObject({ model: z.string().min(1) }),
    chunks: { text: z.string(), source: z.object({ page: z.int() }) },
    commands: [store],
    policy: {
      claim: "is not banned",
      decide: (question) => (seen.isBanned ? denyForbidden("You're banned.") : signedIn.decide(question)),
    },
    async *handle({ input, signal, command }) {
      const model = Model.parse(input.model);
      try {
        yield { text: "Two\n\nlines" };
        if (model === "slow") await Promise.race([modelAnswers.promise, once(signal, "abort")]);
        if (model === "stuck") await modelAnswers.promise;
        if (model === "refusing") throw new Refusal("off_topic", "That's off topic.");
        if (model === "broken") throw new Error("a secret");
        for (; model === "endless"; seen.produced++) yield { text: "x".repeat(100_000) };
        yield { text: "\u001b." };
        yield { source: { page: 7 } };
      } finally {
        await command(store, {}).finally(handlerEnded.resolve);
      }
    },
  });
  const slice = {
    name: "tutor",
    grpcService: "TutorService",
    summary: "Answers.",
    operations: [ask, store],
    migrations: [],
    tables: {},
  };
  return { slice, seen, answer: modelAnswers.resolve, handlerEnded: handlerEnded.promise };
}

async function open(t: TestContext) {
  const { slice, ...probes } = tutor();
  const { kernel, clock, close } = await openTestKernel({
    slices: [slice],
    authenticator: () => ({
      ...actorAuthenticator,
      verify: (token, now) => actorAuthenticator.verify(Buffer.from(token, "base64url").toString(), now),
    }),
  });
  const logged: string[] = [];
  const shared = {
    kernel,
    clock: systemClock,
    log: (_level: string, line: string) => void logged.push(line),
  };
  const address = { host: "127.0.0.1", port: 0 };
  const http = await createHttpTransport({
    ...shared,
    random: seededRandom(1),
    version: "test",
    webRoot: null,
    sessions: { opens: [], anonymous: [], ends: [] },
    settings: { ...address, publicUrl: null, tls: null, trustedProxies: [] },
  });
  const grpc = createGrpcTransport({ ...shared, ...address, fieldNumbers: {} });
  const [{ url }, { port }] = [await http.listen(), await grpc.start()];
  const baseUrl = `http://127.0.0.1:${port}`;
  const sessionManager = new Http2SessionManager(baseUrl);
  const leaving = new AbortController();
  const { signal } = leaving;
  t.after(async () => {
    leaving.abort();
    sessionManager.abort();
    await Promise.all([http.close(), grpc.close()]);
    await close();
  });
  const service = buildContract(kernel.registry, {}).linked.getService("lyceum.v1.TutorService");
  const client = createClient(
    present(service, "the service"),
    createChannel({ baseUrl, sessionManager, acceptCompression: [] }),
  );
  const rpc = client.ask as unknown as (
    input: object,
    options: object,
  ) => AsyncIterable<{ chunk: { case: string } }>;
  const authorization = bearer(ada);
  const post = (model: Model | "", headers: Record<string, string> = {}) =>
    fetch(`${url}/api/v1/tutor/ask`, {
      method: "POST",
      headers: { authorization, "content-type": "application/json", ...headers },
      body: JSON.stringify({ model }),
      signal,
    });
  const ask = {
    HTTP: async (model: Model) => eventsOf(await post(model)),
    gRPC: async (model: Model) => rpc({ model }, { headers: { authorization }, signal }),
  };
  /** Starts a stream. After its first chunk, returns a function that waits for the code of its error. */
  async function begin(transport: keyof typeof ask, model: Model) {
    const chunks = (await ask[transport](model))[Symbol.asyncIterator]();
    await chunks.next();
    return () =>
      chunks.next().then(
        ({ value }) => value.data.code,
        ({ metadata }) => metadata.get("lyceum-code"),
      );
  }
  return { ...probes, kernel, clock, logged, post, ask, begin, leave: () => leaving.abort() };
}

async function printed(response: Response): Promise<string> {
  const stdout = new PassThrough();
  const terminal = {
    stdin: Readable.from([]),
    stdout,
    stderr: stdout,
    environment: {},
    wait: sleep,
    timeLimit: AbortSignal.timeout,
    now: Date.now,
  };
  await showStream(terminal, response, viewFor(terminal, {}));
  return textOf(stdout.end());
}

test("chunks arrive in order, and a retry with the same key stores nothing twice", async (t) => {
  const { post, ask, seen, kernel } = await open(t);
  const key = { "idempotency-key": "once" };
  const events = await Array.fromAsync(eventsOf(await post("quick", key)));
  assert.deepEqual(
    events.map(({ data }) => data),
    [
      { text: "Two\n\nlines" },
      { text: "\u001b." },
      { source: { page: 7 } },
      { position: positionText(kernel.store.status().position, kernel.store) },
    ],
  );
  assert.equal(await printed(await post("quick", key)), "Two\n\nlines�.\nsource\n  page  7\n");
  assert.equal(seen.stored, 1);
  await printed(await post("quick", { ...key, authorization: bearer(personToken("bob")) }));
  assert.equal(seen.stored, 2, "a key belongs to one person");
  assert.deepEqual(await Array.fromAsync(await ask.gRPC("quick"), ({ chunk }) => chunk.case), [
    "text",
    "text",
    "source",
  ]);
});

test("a refusal before the start has its status, and a later error ends the stream", async (t) => {
  const { post, ask, begin, logged } = await open(t);
  const as = (more: object) => ({ authorization: bearer(JSON.stringify({ ...JSON.parse(ada), ...more })) });
  assert.equal((await post("")).status, 400);
  assert.equal(
    (await post("quick", as({ limits: { readOnly: true, areas: [], courseIds: [] } }))).status,
    403,
  );
  assert.equal((await post("quick", as({ view: { courseId: null } }))).status, 403);
  await assert.rejects(printed(await post("refusing")), { code: "off_topic", exitStatus: 69 });
  await assert.rejects(Array.fromAsync(await ask.gRPC("refusing")), { code: Code.FailedPrecondition });
  const broken = await (await post("broken")).text();
  assert.match(broken, /"code":"bug"/);
  assert.doesNotMatch(broken, /secret/);
  assert.deepEqual(logged, [...Array(5).fill("a request was refused"), "a request failed because of a bug"]);
  for (let count = 0; count < streamsPerCallerMax; count++) await begin("HTTP", "stuck");
  assert.equal((await post("quick")).status, 429);
});

test("someone who loses their rights gets no more chunks, and nothing is stored", async (t) => {
  const { begin, seen, clock, answer, handlerEnded } = await open(t);
  const code = await begin("HTTP", "slow");
  seen.isBanned = true;
  clock.advance(decisionMsMax);
  answer();
  assert.equal(await code(), "forbidden");
  await handlerEnded;
  assert.equal(seen.stored, 0);
});

for (const transport of ["HTTP", "gRPC"] as const) {
  test(`${transport}: a client that leaves ends the handler, which can still store half an answer`, async (t) => {
    const { begin, leave, handlerEnded, seen, logged } = await open(t);
    await begin(transport, "slow");
    leave();
    await handlerEnded;
    assert.deepEqual([seen.stored, logged], [1, []]);
  });

  test(`${transport}: a stuck handler can't outlast the deadline or the node`, async (t) => {
    const { begin, clock, kernel, post } = await open(t);
    const first = await begin(transport, "stuck");
    clock.advance(deadlineMs);
    assert.equal(await first(), "deadline_exceeded");
    const second = await begin(transport, "stuck");
    const drained = kernel.drainStreams();
    assert.equal((await post("quick")).status, 503);
    clock.advance(drainMsMax + cleanUpMsMax);
    assert.equal(await second(), "unavailable");
    await drained;
  });

  test(`${transport}: the handler waits for a client that doesn't read, until the deadline`, async (t) => {
    const { begin, seen, clock, handlerEnded } = await open(t);
    await begin(transport, "endless");
    for (let before = -1; before !== seen.produced; await sleep(50)) {
      before = seen.produced;
      assert.ok(before < 500, "only the buffers of the connection fill up");
    }
    clock.advance(deadlineMs);
    await handlerEnded;
  });
}

test("a client doesn't wait forever for a server that has died or gone silent", async (t) => {
  const half = `${eventText({ event: "chunk", data: { text: "Half" } })}event: end\ndata: {"posi`;
  await assert.rejects(printed(new Response(half)), { code: "interrupted", exitStatus: 75 });
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const silent = printed(new Response(new ReadableStream()));
  t.mock.timers.tick(silenceMsMax);
  await assert.rejects(silent, { code: "interrupted" });
});
