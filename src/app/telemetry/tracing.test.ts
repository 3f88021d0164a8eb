/** A real node with two processes sends its spans to a collector, which then fails. */

import assert from "node:assert/strict";
import { once } from "node:events";
import { connect } from "node:http2";
import { test } from "node:test";
import { assertEvery } from "#base/assert-every.ts";
import { startModelServer } from "#engines/language-models/testing/model-server.ts";
import { adminEmail, password } from "../testing/test-node.ts";
import { pathTo, startTraceCollector } from "../testing/trace-collector.ts";
import { eventually, serveTwo } from "../testing/two-processes.ts";

/** Represents anything that a person types or sends. */
const secret = "Zebediah";

/** Attributes can only be numbers, or one of these. Before you add one, make sure that it can't identify a person. */
const textAttributes = [
  "db.system.name",
  "error.type",
  "gen_ai.operation.name",
  "gen_ai.request.model",
  "http.request.method",
  "http.route",
  "lyceum.job.id",
  "lyceum.outcome",
  "lyceum.request.id",
  "rpc.system.name",
];

test("tracing", { timeout: 300_000 }, async (t) => {
  const collector = await startTraceCollector();
  t.after(collector.close);
  const model = await startModelServer(() => `Hello, ${secret}.`);
  t.after(model.close);
  const node = await serveTwo(t, { "model-url": model.url }, "", collector.environment);
  const { main, helper } = node;
  const { spans } = collector;
  /** Waits for a span with exactly these spans above it. */
  const arrived = (...path: string[]) =>
    eventually(() =>
      spans.find((span) => span.name === path.at(-1) && pathTo(spans, span)?.join() === path.join()),
    );

  const { courseId } = (await helper.post("courses/create-course", { code: "A", term: "Now", title: secret }))
    .json;

  await t.test("a command is one trace, from a helper process to the log of Raft", async () => {
    const above = ["POST /api/v1/courses/create-course", "courses.createCourse", "node.command"];
    const { traceId, resource } = await arrived(...above, "store.write", "raft.replicate");
    assert.equal(resource["process.pid"], node.pid);
    assert.match(await node.lineWith(traceId), /"status":200.*"a request ended"/);
  });

  await t.test("a question has spans for the tutor's stages and for storing the answer", async () => {
    await main.post("materials/create-page", { courseId, title: secret, text: secret, published: true });
    await main.post("tutor/ask-llm", { courseId, question: `Who is ${secret}?` });
    await arrived("POST /api/v1/tutor/ask-llm", "tutor.askLlm", "stage route");
    await arrived("POST /api/v1/tutor/ask-llm", "tutor.askLlm", "tutor.storeTurn", "store.write");
  });

  await t.test("the id of a job leads from the request to the job and its calls to a model", async () => {
    await main.post("language-models/start-test", {});
    const enqueued = await eventually(() =>
      spans.find(({ name }) => name === "enqueue language-models.testModel"),
    );
    const chat = await eventually(() =>
      spans.find((span) => span.name.startsWith("chat ") && pathTo(spans, span) !== null),
    );
    const job = spans.find(({ traceId, parentSpanId }) => traceId === chat.traceId && !parentSpanId);
    assert.equal(job?.name, "job language-models.testModel");
    await eventually(() =>
      spans.some(
        ({ name, attributes }) =>
          name === job.name && attributes["lyceum.job.id"] === enqueued.attributes["lyceum.job.id"],
      ),
    );
    assertEvery(model.requests, ({ headers }) => headers.traceparent === undefined);
    assert.match((await main.get("/metrics")).text, /^lyceum_model_call_duration_seconds_count.* [1-9]/m);
  });

  await t.test("gRPC continues the caller's trace", async () => {
    const traceId = "ab".repeat(16);
    const session = connect(`https://127.0.0.1:${node.grpcPort}`, node.tls);
    const call = session.request({
      ":method": "POST",
      ":path": "/lyceum.v1.AuthService/GetSchool",
      "content-type": "application/grpc",
      traceparent: `00-${traceId}-${"cd".repeat(8)}-01`,
      tracestate: `who=${secret}`,
      "x-request-id": secret,
    });
    await once(call.end(Buffer.alloc(5)).resume(), "close");
    session.close();
    await eventually(() =>
      spans.some((span) => span.traceId === traceId && span.name === "identity.getSchool"),
    );
  });

  await t.test("spans hold no personal data", async () => {
    const headers = { "user-agent": secret, baggage: `who=${secret}`, traceparent: secret };
    await main.get(`search/search?text=${secret}&courseId=${courseId}`, headers);
    await main.get(`courses/get-course?${secret}=${secret}`);
    await main.get(`/people/${secret}`);
    await main.post("identity/sign-in", { email: `${secret}@school.test`, password: secret });
    const { attributes } = await arrived("POST /api/v1/identity/sign-in", "identity.signIn");
    assert.deepEqual(attributes, { "lyceum.outcome": "unauthenticated" });

    const sent = JSON.stringify(spans);
    const ids = (await main.get("identity/who-am-i")).text.match(/[\da-f-]{36}/g) ?? [];
    assert(ids.length > 0);
    for (const personal of [secret, "Rowan", adminEmail, password, "127.0.0.1", courseId, ...ids])
      assert(!sent.toLowerCase().includes(personal.toLowerCase()), `a span contains ${personal}`);
    const unknown = spans
      .flatMap((span) => Object.entries(span.attributes))
      .filter(([key, value]) => typeof value !== "number" && !textAttributes.includes(key));
    assert.deepEqual(unknown, []);
  });

  await t.test("the log says when the collector fails, and when it's back", async () => {
    collector.behavior = "refuses";
    assert.equal((await main.get("courses/list-terms")).status, 200);
    assert.match(await node.lineWith("traces are being dropped"), /check the collector/);
    collector.behavior = "accepts";
    await main.get("courses/list-terms");
    await helper.get("courses/list-terms");
    await node.lineWith("accepts traces again");
  });

  await t.test("a collector that hangs stops neither requests nor a clean exit", async () => {
    collector.behavior = "hangs";
    for (const client of [main, helper]) assert.equal((await client.get("courses/list-terms")).status, 200);
    process.kill(node.pid, "SIGTERM");
    assert.deepEqual(await node.ended, [0, null]);
  });
});
