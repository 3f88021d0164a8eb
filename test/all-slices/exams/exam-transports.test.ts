/** An exam in a room checks the browser and the network, however a request arrives. */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { createHttpTransport } from "#api/http/server.ts";
import { sessionOperations } from "#app/session-operations.ts";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { seededRandom } from "#base/random.ts";
import { decodeCall, encodeCall } from "#kernel/cluster/forwarded-call.ts";
import type { Origin } from "#kernel/declare/operation.ts";
import { actorAuthenticator, codeOf, openTestKernel } from "#kernel/testing.ts";
import { configKeyHeader, examCookieName, examPath } from "#shared/exam-browser.ts";
import { type BuiltCourse, buildCourse } from "#slices/courses/fixtures.ts";
import { openExamLink } from "#slices/quizzes/exams/testing.ts";
import { buildItem, buildQuiz } from "#slices/quizzes/fixtures.ts";

type Headers = Record<string, string>;
const publicUrl = "http://school.test";
const closing = new AsyncDisposableStack();
let built: BuiltCourse;
let proxied: string;
let slots: JsonObject[];

async function listen(trustedProxies: string[]): Promise<string> {
  const { kernel, clock } = built.test;
  const settings = { host: "127.0.0.1", port: 0, publicUrl, tls: null, trustedProxies };
  const rest = {
    log() {},
    random: seededRandom(7),
    webRoot: null,
    version: "0.0.0-test",
    sessions: sessionOperations,
  };
  const transport = await createHttpTransport({ kernel, clock, settings, ...rest });
  closing.defer(() => transport.close());
  return (await transport.listen()).url;
}

before(async () => {
  // The tokens of tests are JSON, which a header can't carry.
  const verify = (token: string, now: number) =>
    actorAuthenticator.verify(token === "student" ? built.people.student.token : token, now);
  const school = await openTestKernel({ slices, authenticator: () => ({ ...actorAuthenticator, verify }) });
  closing.defer(school.close);
  built = await buildCourse(school);
  proxied = await listen(["127.0.0.1"]);
  slots = [{ itemId: (await buildItem(built, { type: "file_upload", text: "Draw a cell." })).itemId }];
});
after(() => closing.disposeAsync());

function send(path: string, headers: Headers, body?: object, transport = proxied): Promise<Response> {
  const json = "application/json";
  return fetch(transport + path, {
    headers: {
      authorization: "Bearer student",
      accept: json,
      "content-type": json,
      ...headers,
    },
    ...(body && { method: "POST", body: JSON.stringify(body) }),
  });
}
const answer = async (...request: Parameters<typeof send>) =>
  (await (await send(...request)).json()) as Headers;
const api = (name: string) => `/api/v1/quizzes/${name}`;
const requestFrom = (origin: Origin, operation: string, input: JsonObject) => ({
  operation,
  input,
  origin,
  token: built.people.student.token,
  idempotencyKey: null,
  atLeast: null,
  requestId: "1",
});

/** Whether a watch of this read is answered. */
async function canWatch(headers: Headers, read: string, input: object): Promise<boolean> {
  const { body } = await send("/api/v1/live", headers, {
    watch: [{ id: "1", read, input, digest: "none" }],
    sync: 1,
  });
  let heard = "";
  for await (const text of body?.pipeThrough(new TextDecoderStream()) ?? []) {
    heard += text;
    if (heard.includes("synced")) break;
  }
  return heard.includes('"digest":"');
}

test("every request of an open attempt needs the Config Key", async () => {
  const {
    test: school,
    people: { student },
    course: { courseId },
  } = built;
  const quizId = await buildQuiz(built, slots, { requiresExamBrowser: true });
  const otherId = await buildQuiz(built, slots, { requiresExamBrowser: true });
  const { startUrl, hashOf } = await openExamLink(proxied + examPath(quizId, "config.seb"));
  const header = (path: string) => ({ [configKeyHeader]: hashOf(publicUrl + path) });
  const stored = `${courseId}.${hashOf(startUrl)}`;
  const cookie = { cookie: `${examCookieName}=${stored}` };
  const refused = "attempt_needs_exam_browser";
  const start = api("start-attempt");
  assert.equal((await answer(start, {}, { quizId })).code, refused);
  assert.equal((await answer(start, header("/"), { quizId })).code, refused);
  assert.equal((await answer(start, { ...cookie, ...header(start) }, { quizId: otherId })).code, refused);
  const { attemptId = "" } = await answer(start, header(start), { quizId });
  const uploadId = await school.upload(`person:${student.id}`, "cell.txt", Buffer.from("A membrane"));
  const { fileId } = await answer(api("add-answer-file"), cookie, { attemptId, position: 0, uploadId });

  // New operations on an attempt are included automatically.
  const values = Object.entries({ attemptId, position: 0, sequence: 1, uploadId, response: null });
  for (const { name, input } of school.kernel.registry.operations) {
    if (!name.startsWith("quizzes.") || !("attemptId" in input.shape)) continue;
    const given = Object.fromEntries(values.filter(([field]) => field in input.shape));
    assert.equal(codeOf(await school.call(student.token, name, given)), refused, name);
  }

  // The refusal comes last, when the answer is in the cache.
  const paper = api(`get-attempt?attemptId=${attemptId}`);
  const { url = "" } = await answer(api(`get-answer-file?fileId=${fileId}`), cookie);
  for (const path of [paper, `/api/v1/reads?read=${encodeURIComponent(paper)}`, url.replace(publicUrl, "")]) {
    const shown = [];
    for (const headers of [header(path), cookie, {}])
      shown.push(/Draw a cell|A membrane/.test(await (await send(path, headers)).text()));
    assert.deepEqual(shown, [true, true, false], path);
  }
  assert.equal(await canWatch(cookie, "quizzes.getAttemptStatus", { attemptId }), true);
  assert.equal(await canWatch({}, "quizzes.getAttemptStatus", { attemptId }), false);

  const examBrowser = { publicUrl, path: "/", header: null, cookie: stored };
  const request = requestFrom(
    { transport: "http", address: null, agent: null, examBrowser },
    "quizzes.submitAttempt",
    { attemptId },
  );
  const now = school.clock.now();
  await school.kernel.call(decodeCall(encodeCall({ request, system: null, upload: null }, now), now).request);
  assert.equal((await send(api(`review-attempt?attemptId=${attemptId}`), {})).status, 200);
});

test("Safe Exam Browser only opens the course of its exam, and gets no settings for a draft", async () => {
  const list = api(`list-quizzes?courseId=${built.course.courseId}`);
  assert.equal((await send(list, { cookie: `${examCookieName}=another.hash` })).status, 403);
  const draft = await buildQuiz(built, slots, { requiresExamBrowser: true, published: false });
  assert.equal((await send(examPath(draft, "config.seb"), {})).status, 404);
});

test("only a trusted proxy can say that a student is on the school's network", async () => {
  const { test: school, people } = built;
  const create = () => buildQuiz(built, slots, { requiresSchoolNetwork: true });
  const set = async (...networks: string[]) =>
    codeOf(await school.call(people.admin.token, "identity.setSchoolNetworks", { networks }));
  await assert.rejects(create(), /no networks yet/);
  for (const wrong of ["192.0.2.0/33", "campus", "10.1", "fe80::1%eth0/64"])
    assert.equal(await set(wrong), "invalid_input");
  assert.equal(await set("192.0.2.0/24", "2001:db8::/32"), "done");
  const quizId = await create();
  const from = async (address: string, transport?: string) =>
    (await answer(api("start-attempt"), { "x-forwarded-for": address }, { quizId }, transport)).code;
  const code = "attempt_needs_school_network";
  for (const inside of ["192.0.2.7", "::ffff:192.0.2.7", "2001:db8:1::7"])
    assert.equal(await from(inside), undefined);
  for (const outside of ["192.0.3.7", "2001:db9::7", "192.0.2.7, 203.0.113.9", "unknown"])
    assert.equal(await from(outside), code);
  assert.equal(await from("192.0.2.7", await listen([])), code);
  const overGrpc = requestFrom(
    { transport: "grpc", address: "192.0.2.7", agent: null },
    "quizzes.startAttempt",
    {
      quizId,
    },
  );
  await assert.rejects(school.kernel.call(overGrpc), { code });
});
