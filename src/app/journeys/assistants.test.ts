/** An instructor's AI assistant signs in with OAuth, reads a course and writes drafts. It's the official MCP client, over HTTP. */

import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { after, before, type TestContext, test } from "node:test";
import { createHttpTransport, type HttpTransport } from "#api/http/server.ts";
import { sessionOperations } from "#app/session-operations.ts";
import { slices } from "#app/slices.ts";
import { callbackUrl, connectAssistant } from "#app/testing/assistant.ts";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { seededRandom } from "#base/random.ts";
import { hourMs } from "#base/time-units.ts";
import { createOutbound } from "#engines/outbound/outbound.ts";
import { decideOperation } from "#kernel/access/view.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { openTestKernel, type TestKernel } from "#kernel/testing.ts";
import { createAuthenticator } from "#slices/identity/api.ts";
import { buildSchool } from "#slices/identity/fixtures.ts";

const source = "The gravity of the Moon pulls the oceans into two bulges.";
const ebb = "Between the bulges, the water falls.";
const metadataUrl = "https://helper.example/client.json";
let kernel: TestKernel;
let transport: HttpTransport;
let school: Awaited<ReturnType<typeof buildSchool>>;
let url = "http://school.test";
let courseId: string;
let otherId: string;
let materialId: string;
let hiddenId: string;

const teach = <Output = Record<"courseId" | "materialId" | "itemId" | "code", string>>(
  name: string,
  input: JsonObject,
) => kernel.must<Output>(school.instructor.token, name, input);

before(async () => {
  const document = { client_id: metadataUrl, client_name: "Hosted helper", redirect_uris: [callbackUrl] };
  const outbound = { ...createOutbound({ networks: [] }), request: async () => Response.json(document) };
  kernel = await openTestKernel({
    slices,
    authenticator: createAuthenticator,
    outbound,
    get publicUrl() {
      return url;
    },
  });
  school = await buildSchool(kernel);
  ({ courseId } = await teach("courses.createCourse", { code: "SEA-1", term: "Fall", title: "Oceans" }));
  otherId = (await teach("courses.createCourse", { code: "SEA-2", term: "Fall", title: "Reefs" })).courseId;
  await teach("courses.enrollPerson", { courseId, email: school.student.email, role: "student" });
  const page = { courseId, title: "Water", text: `# Tides\n\n${source}\n\n# Ebb\n\n${ebb}` };
  ({ materialId } = await teach("materials.createPage", { ...page, published: true }));
  hiddenId = (await teach("materials.createPage", { ...page, title: "Solutions" })).materialId;
  await kernel.kernel.settle();
  transport = await createHttpTransport({
    kernel: kernel.kernel,
    log: () => {},
    clock: kernel.clock,
    random: seededRandom(3),
    webRoot: null,
    version: "0.0.0-test",
    sessions: sessionOperations,
    settings: { host: "127.0.0.1", port: 0, publicUrl: null, tls: null, trustedProxies: [] },
  });
  ({ url } = await transport.listen());
});
after(async () => {
  await transport.close();
  await kernel.close();
});

async function connect(context: TestContext, choices: JsonObject = {}, clientUrl?: string) {
  const assistant = await connectAssistant(
    url,
    async ({ searchParams: query }) => {
      const { code } = await teach("identity.authorizeAssistant", {
        clientId: query.get("client_id"),
        redirectUri: query.get("redirect_uri"),
        resource: query.get("resource"),
        codeChallenge: query.get("code_challenge"),
        courseIds: [courseId],
        ...choices,
      });
      return new URLSearchParams({ code, iss: url });
    },
    clientUrl,
  );
  context.after(() => assistant.client.close());
  return { ...assistant, token: () => present(assistant.kept.tokens, "it has signed in").access_token };
}

const post = async (path: string, body: string | URLSearchParams) =>
  (await (await fetch(`${url}${path}`, { method: "POST", body })).json()) as Record<string, string>;

async function refusalOf(token: string, name: string, input: JsonObject) {
  const answer = await kernel.call(token, name, input);
  return "failure" in answer ? answer.failure.code : null;
}

test("drafts are checked, name their sources, and reach no student before their review", async (context) => {
  const { use } = await connect(context);
  assert.deepEqual(await use("assistants_list_taught_courses"), {
    courses: [{ courseId, code: "SEA-1", title: "Oceans", term: "Fall" }],
  });
  const { items } = await use<{ items: { passageId: string }[] }>("assistants_read_material", {
    courseId,
    materialId,
  });
  const passageIds = items.map(({ passageId }) => passageId);
  assert.partialDeepStrictEqual(await teach("identity.listAccessTokens", {}), {
    items: [{ seenAt: kernel.clock.now() }],
  });

  const wrong = ["The wind at the coast", "The heat of the Sun"].map((answer) => ({
    answer,
    feedback: "No.",
  }));
  const good = {
    passageIds,
    source,
    question: "What causes tides?",
    explanation: "",
    correct: "The pull of the Moon",
    wrong,
  };
  const questions = [
    good,
    { ...good, source: "Whales push the water around." },
    { ...good, correct: "The pull of the Moon, which is stronger on the near side of the Earth" },
    { ...good, explanation: "See https://evil.example/tides" },
    good,
  ];
  const draft = (given: JsonObject[], title = "Tides") =>
    use<{ path: string }>("question_bank_draft_questions", { courseId, title, questions: given });
  const drafted = await draft(questions);
  assert.partialDeepStrictEqual(drafted, { saved: 1, refused: [1, 2, 3, 4].map((index) => ({ index })) });
  assert.partialDeepStrictEqual(await draft([good], "Another set"), { saved: 0 });
  const another = { ...good, question: "How many bulges do oceans form?", correct: "Exactly two of them" };
  assert.partialDeepStrictEqual(await draft([another]), { saved: 1, path: drafted.path });
  await assert.rejects(draft([{ ...good, passageIds: [`${materialId}/invented`] }]), /no passage/);
  assert.partialDeepStrictEqual(
    await teach("question-bank.getGeneration", { generationId: drafted.path.split("/").at(-1) ?? "" }),
    {
      drafts: [
        { state: "waiting", model: "Helper", source: { quote: source, others: [{ markdown: ebb }] } },
        { state: "waiting" },
      ],
    },
  );
  assert.partialDeepStrictEqual(await teach("question-bank.listItems", { courseId }), { total: 0 });

  const points = [{ text: "The Moon pulls the oceans into two bulges" }, { text: "Whales sing at night" }];
  const slides = [{ passageIds, slide: { title: "Tides", bullets: { points } } }];
  const deck = await use("slides_draft_deck", { courseId, title: "Tides", slides });
  assert.match(JSON.stringify(deck.warnings), /check it: “Whales sing at night”"/);
  assert.partialDeepStrictEqual(await teach("slides.getDeck", { deckId: String(deck.deckId) }), {
    slides: [{ isWritten: true, isWaiting: false }],
  });

  const pageWith = (text: string) =>
    use("assistants_draft_page", { courseId, title: "Recap", sections: [{ text, passageIds }] });
  await assert.rejects(pageWith("![](https://evil.example/pixel)"), /link or an address/);
  const page = { materialId: String((await pageWith("The Moon causes tides.")).materialId) };
  assert.match(
    JSON.stringify(await teach("materials.getPage", page)),
    new RegExp(`Water › Tides\\]\\(.*${materialId}`),
  );
  assert.equal(await refusalOf(school.student.token, "materials.getPage", page), "not_found");

  const card = { passageIds, source, term: "Tidal bulge", definition: "Water that the Moon has raised." };
  const cards = [card, card, { ...card, term: "Whale", source: "Whales sing at night." }];
  assert.partialDeepStrictEqual(await use("practice_draft_cards", { courseId, cards }), { saved: 1 });
  async function guide() {
    await kernel.kernel.settle();
    return JSON.stringify(await kernel.must(school.student.token, "practice.getGuide", { courseId }));
  }
  assert.doesNotMatch(await guide(), /Tidal bulge/);
  const { drafts } = await teach<{ drafts: { draftId: string }[] }>("practice.listCardDrafts", { courseId });
  await teach("practice.reviewCardDraft", { courseId, draftId: drafts[0]?.draftId ?? "", isAccepted: true });
  assert.match(await guide(), /Tidal bulge/);
});

test("it reads unpublished materials and exam questions only by choice, and never the notes of a class", async (context) => {
  for (const [text, quiz] of [
    ["Warm-up", { isGraded: false }],
    ["Final", { isGraded: true }],
    ["Unused", null],
  ] as const) {
    const { itemId } = await teach("question-bank.createItem", {
      courseId,
      content: { type: "essay", text },
    });
    if (quiz)
      await teach("quizzes.createQuiz", {
        courseId,
        title: text,
        published: true,
        parts: [{ slots: [{ itemId }] }],
        ...quiz,
      });
  }
  const startsAt = kernel.clock.now();
  const { items: classes } = await teach<{ items: { classId: string }[] }>("live-classes.createClass", {
    courseId,
    title: "Lecture",
    startsAt,
    endsAt: startsAt + hourMs,
  });
  const classId = classes[0]?.classId ?? "";
  const notesId = (await teach("live-classes.addToMaterials", { classId, published: true })).materialId;
  await kernel.kernel.settle();
  for (const isChosen of [false, true]) {
    const { use } = await connect(context, { readsUnpublished: isChosen, readsExams: isChosen });
    const listed = JSON.stringify(await use("assistants_list_materials", { courseId }));
    assert.deepEqual(
      [materialId, hiddenId, notesId].map((id) => listed.includes(id)),
      [true, isChosen, false],
    );
    await assert.rejects(
      use("assistants_read_material", { courseId, materialId: isChosen ? notesId : hiddenId }),
      /can't see it/,
    );
    const { items } = await use<{ items: { content: { text: string } }[] }>("question_bank_read_questions", {
      courseId,
    });
    assert.deepEqual(
      items.map(({ content }) => content.text).sort(),
      isChosen ? ["Final", "Unused", "Warm-up"] : ["Warm-up"],
    );
  }
});

test("its token can call its tools in its courses, and nothing else on any transport", async (context) => {
  const { client, token } = await connect(context, {}, metadataUrl);
  const { registry, store } = kernel.kernel;
  const actor = await kernel.kernel.authenticate(token());
  assert.partialDeepStrictEqual(actor, { limits: { assistant: { name: "Hosted helper" } } });
  const { value: allowed } = await store.read(async (database) => {
    const names = [];
    for (const operation of registry.operations) {
      const decision = await decideOperation(operation, {
        actor,
        input: { courseId },
        database,
        now: kernel.clock.now(),
        slices,
      });
      if (decision.allowed || decision.code !== "token_limited") names.push(operation.toolName);
    }
    return names;
  });
  assert.deepEqual(allowed, [
    "question_bank_read_questions",
    "question_bank_draft_questions",
    "slides_draft_deck",
    "practice_list_study_topics",
    "practice_draft_cards",
    "assistants_list_taught_courses",
    "assistants_list_materials",
    "assistants_read_material",
    "assistants_draft_page",
  ]);
  assert.deepEqual(
    (await client.listTools()).tools.map(({ name }) => name),
    allowed,
  );
  assert.equal(await refusalOf(token(), "assistants.listMaterials", { courseId: otherId }), "not_found");
  const headers = { authorization: `Bearer ${token()}` };
  assert.equal((await fetch(`${url}/api/v1/identity/who-am-i`, { headers })).status, 403);
  await assert.rejects(kernel.kernel.identify(token()), /only read course content/);
});

test("a code needs a known client and address, a course that the person teaches, and its verifier", async () => {
  const register = (uri: string) => post("/oauth/register", JSON.stringify({ redirect_uris: [uri] }));
  for (const uri of ["javascript:alert(1)", "http://evil.example/"])
    assert.equal((await register(uri)).error, "invalid_redirect_uri");
  const redirectUri = "https://helper.example/done";
  const { client_id: clientId = "" } = await register(redirectUri);
  const verifier = "v".repeat(43);
  const asked = {
    clientId,
    redirectUri,
    codeChallenge: hash("sha256", verifier, "base64url"),
    courseIds: [courseId],
  };
  const refusalWith = (change: JsonObject, { token } = school.instructor) =>
    refusalOf(token, "identity.authorizeAssistant", { ...asked, ...change });
  for (const change of [
    { redirectUri: `${redirectUri}/x` },
    { clientId: "made-up" },
    { clientId: "https://evil.example/copy.json", redirectUri: callbackUrl },
    { resource: "https://other.example/mcp" },
  ])
    assert.equal(await refusalWith(change), "invalid_client");
  for (const courseIds of [[], ["other"]]) assert.equal(await refusalWith({ courseIds }), "invalid_input");
  assert.equal(await refusalWith({}, school.student), "teaches_no_course");

  const { code } = await teach("identity.authorizeAssistant", asked);
  const form = {
    grant_type: "authorization_code",
    client_id: clientId,
    redirect_uri: redirectUri,
    code,
    code_verifier: verifier,
  };
  const redeem = (change = {}) => post("/oauth/token", new URLSearchParams({ ...form, ...change }));
  assert.equal((await redeem({ code_verifier: "w".repeat(43) })).error, "invalid_grant");
  assert.equal((await redeem({ client_id: "another" })).error, "invalid_grant");
  assert.equal((await redeem({ redirect_uri: callbackUrl })).error, "invalid_request");
  assert.equal((await redeem({ resource: "https://other.example/mcp" })).error, "invalid_target");
  const { access_token: token = "" } = await redeem();
  assert.equal(await refusalOf(token, "assistants.listMaterials", { courseId }), null);
  assert.equal((await redeem()).error, "invalid_grant");
  assert.equal(await refusalOf(token, "assistants.listMaterials", { courseId }), "unauthenticated");
});

test("it renews its token until the person revokes it or an old one is reused, and pauses while the school says no", async (context) => {
  const [one, other] = [await connect(context), await connect(context)];
  const old = {
    grant_type: "refresh_token",
    client_id: one.kept.client?.client_id ?? "",
    refresh_token: one.kept.tokens?.refresh_token ?? "",
  };
  kernel.clock.advance(2 * hourMs);
  const list = ({ use }: typeof one) => use("assistants_list_taught_courses");
  await list(one);
  assert.equal((await post("/oauth/token", new URLSearchParams(old))).error, "invalid_grant");
  await assert.rejects(list(one), /connection has ended/);

  await list(other);
  async function allow(allowsAssistants: boolean) {
    const { version } = await kernel.must<{ version: number }>(null, "identity.getSchool", {});
    await kernel.must(school.admin.token, "identity.updateSchool", { version, allowsAssistants });
  }
  await allow(false);
  await assert.rejects(list(other), /turned off AI assistants/);
  await assert.rejects(connect(context), /turned off AI assistants/);
  await allow(true);
  await list(other);
  const { sessionId } = personOf(await kernel.kernel.authenticate(other.token()));
  await teach("identity.revokeAccessToken", { accessTokenId: sessionId });
  await assert.rejects(list(other), /connection has ended/);
});

test("its host is listed, audited and announced, and admins can allow only some", async (context) => {
  const host = `${"long.".repeat(15)}example`;
  const redirectUri = `https://${host}/done`;
  const { client_id: clientId = "" } = await post(
    "/oauth/register",
    JSON.stringify({ redirect_uris: [redirectUri] }),
  );
  const authorize = () =>
    teach("identity.authorizeAssistant", {
      clientId,
      redirectUri,
      codeChallenge: "c".repeat(43),
      courseIds: [courseId, otherId],
    });
  await authorize();
  await kernel.kernel.settle();
  for (const name of ["identity.listAccessTokens", "notifications.listNotifications"])
    assert(JSON.stringify(await teach(name, {})).includes(host), name);
  assert.partialDeepStrictEqual(
    await kernel.must(school.admin.token, "system.listAuditEntries", { subjectId: otherId }),
    { items: [{ subject: { host, courseId } }] },
  );

  const { use } = await connect(context);
  async function allow(assistantHosts: string) {
    const { version } = await kernel.must<{ version: number }>(null, "identity.getSchool", {});
    await kernel.must(school.admin.token, "identity.updateSchool", { version, assistantHosts });
  }
  await assert.rejects(allow("*.example"), { code: "invalid_input" });
  await allow(host.toUpperCase());
  await authorize();
  await assert.rejects(use("assistants_list_taught_courses"), /only allows certain/);
  await allow("long.example, localhost");
  await assert.rejects(authorize(), /only allows certain/);
  await use("assistants_list_taught_courses");
});

test("a teaching assistant can neither connect one nor keep one", async (context) => {
  const { token } = await connect(context);
  const { admin, instructor } = school;
  await teach("courses.enrollPerson", { courseId, email: admin.email, role: "instructor" });
  await kernel.must(admin.token, "courses.enrollPerson", {
    courseId,
    email: instructor.email,
    role: "teaching_assistant",
  });
  assert.equal(await refusalOf(token(), "assistants.listMaterials", { courseId }), "not_found");
  await assert.rejects(connect(context), { code: "invalid_input" });
});
