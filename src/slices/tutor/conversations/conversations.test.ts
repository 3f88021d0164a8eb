/** Asking the tutor, and who can see what was asked. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { slices } from "#app/slices.ts";
import { rowsOf } from "#app/testing/known-ids.ts";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { startModelServer } from "#engines/language-models/testing/model-server.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { Unavailable } from "#kernel/declare/errors.ts";
import { tokenOf } from "#kernel/testing.ts";
import { wholeAnswer } from "#shared/whole-answer.ts";
import { passTrials } from "#slices/language-models/testing.ts";
import { type Persona, personas } from "../../courses/fixtures.ts";
import { eachCourse } from "../../courses/testing.ts";
import { buildThread } from "../../forum/fixtures.ts";
import { agreeableReply, promptOf } from "../explanation/testing.ts";
import type { Chunk } from "../pipeline/chunks.ts";
import { conversationKeptMs } from "./conversations.ts";
import { questionLimit } from "./question-limit.ts";
import type { Conversation, Turn } from "./schema.ts";

type Ids = { conversationId: string; turnId: string };
const others = slices.filter(({ name }) => !["identity", "courses"].includes(name));

eachCourse("conversations with the tutor", others, (built) => {
  const must = <Output = Record<string, string>>(who: Persona, name: string, input: JsonObject) =>
    built().test.must<Output>(built().people[who].token, name, input);
  const inCourse = (input: JsonObject = {}) => ({ courseId: built().course.courseId, ...input });
  const turnsIn = async ({ conversationId }: Ids) =>
    (await must<{ turns: Turn[] }>("student", "tutor.getConversation", { conversationId })).turns;
  const stored = async (...tables: string[]) =>
    JSON.stringify(await rowsOf(built().test.kernel.store, tables));

  async function ask(question: string, more: JsonObject = {}, who: Persona = "student") {
    const chunks = await must<(Chunk & { turn?: Ids; saved?: boolean })[]>(
      who,
      "tutor.askLlm",
      inCourse({ question, ...more }),
    );
    return {
      ...present(chunks[0]?.turn, "the ids come first"),
      ...wholeAnswer(chunks),
      saved: chunks.at(-1)?.saved,
    };
  }
  async function publish(title: string, text: string) {
    const { materialId = "" } = await must(
      "instructor",
      "materials.createPage",
      inCourse({ title, text, published: true }),
    );
    await built().test.kernel.settle();
    return materialId;
  }
  async function exported(by: Persona) {
    const { exportId = "" } = await must(by, "identity.exportPerson", {
      personId: built().people.student.id,
    });
    return JSON.stringify(await must(by, "identity.getPersonExport", { exportId, area: "tutor" }));
  }

  test("an answer is kept, and hidden while its material is withdrawn", async () => {
    const materialId = await publish(
      "Stars",
      "Parallax is the apparent shift of a near star against distant ones.",
    );
    const asked = await ask("What is parallax?");
    assert.match(asked.text, /apparent shift/);
    const [turn] = await turnsIn(asked);
    assert.deepEqual([turn?.answer.text, turn?.answer.citations], [asked.text, asked.citations]);
    assert.match(await exported("student"), /apparent shift/);

    const show = (published: boolean) =>
      must("instructor", "materials.publishMaterials", inCourse({ materialIds: [materialId], published }));
    await show(false);
    assert.equal((await turnsIn(asked))[0]?.isWithdrawn, true);
    assert.doesNotMatch(JSON.stringify(await turnsIn(asked)) + (await exported("student")), /apparent|Stars/);
    await show(true);
    assert.deepEqual(await turnsIn(asked), [turn]);
  });

  onSqlite().test(
    "no one else can read, continue or rate a conversation, and the audit trail doesn't name it",
    async () => {
      const { conversationId, turnId } = await ask("Is my zebrafish question silly?");
      await must("student", "tutor.rateAnswer", { turnId, rating: "unhelpful", comment: "zebrafish" });
      for (const who of personas.filter((each) => each !== "student")) {
        await assert.rejects(must(who, "tutor.getConversation", { conversationId }), { code: "not_found" });
        await assert.rejects(must(who, "tutor.rateAnswer", { turnId }), { code: "not_found" });
        await assert.rejects(ask("And then?", { conversationId }, who), { code: /not_found|forbidden/ });
      }
      const { student, admin } = built().people;
      const viewing = tokenOf({ ...student.actor, view: { viewerId: admin.id, courseId: null } });
      const { exportId = "" } = await must("student", "identity.exportPerson", {});
      for (const [name, input] of [
        ["identity.getPersonExport", { exportId }],
        ["tutor.getConversation", { conversationId }],
        ["tutor.listConversations", inCourse()],
      ] as const)
        await assert.rejects(built().test.must(viewing, name, input), { code: "read_only_view" });
      assert.doesNotMatch(
        (await exported("admin")) + (await stored("audit_entries", "event_log")),
        new RegExp(`zebrafish|${turnId}|${conversationId}`),
      );
    },
  );

  test("the audit trail doesn't say who rated an answer, which would put a name to the question", async () => {
    await must("student", "tutor.rateAnswer", { turnId: (await ask("Why?")).turnId, rating: "unhelpful" });
    const trail = JSON.stringify(
      await must("admin", "system.listAuditEntries", { operation: "tutor.rateAnswer" }),
    );
    assert(trail.includes("tutor.rateAnswer") && !trail.includes(built().people.student.id));
  });

  onSqlite().test("dates are in the device's time zone, with the course's time after them", async () => {
    const work = { title: "Quadrant", pointsMax: 10, published: true, dueAt: Date.UTC(2031, 0, 10, 12) };
    await must("instructor", "assignments.createAssignment", inCourse(work));
    const dueIn = async (timeZone: string) => (await ask("When is Quadrant due?", { timeZone })).text;
    assert.match(await dueIn("Asia/Tokyo"), /10 January at 21:00 GMT\+9 \(13:00 CET\)/);
    assert.match(await dueIn("Etc/Unknown"), /10 January at 13:00 CET\./);
  });

  onSqlite().test("the syllabus answers a question about late work, whatever its title", async () => {
    const materialId = await publish("Read me first", "Late work loses a tenth for every 24 hours.");
    await must("instructor", "materials.updateMaterial", { materialId, version: 1, isSyllabus: true });
    await built().test.kernel.settle();
    const asked = await ask("What happens if I hand in a problem set one day late?");
    assert.match(asked.text, /^This rule in “Read me first”.*loses a tenth/s);
    assert.equal((await turnsIn(asked))[0]?.answer.text, asked.text);
  });

  onSqlite().test("due dates include the student's own extension, and grades must be released", async () => {
    const work = { title: "Sundial", pointsMax: 10, published: true, dueAt: Date.UTC(2031, 2, 10, 12) };
    const { assignmentId = "" } = await must("instructor", "assignments.createAssignment", inCourse(work));
    const studentId = built().people.student.id;
    await must("instructor", "activities.setExtension", {
      courseId: built().course.courseId,
      activityId: assignmentId,
      studentId,
      dueAt: Date.UTC(2031, 3, 10, 12),
    });
    assert.match((await ask("When is Sundial due?")).text, /Apr/);
    assert.match((await ask("When is Sundial due?", {}, "classmate")).text, /Mar/);

    const uploadId = await built().test.upload(`person:${studentId}`, "work.txt", Buffer.from("A stick."));
    const { submissionId = "" } = await must("student", "assignments.submitAssignment", {
      assignmentId,
      uploadId,
    });
    await must("instructor", "assignments.gradeSubmission", { submissionId, points: 7, version: 1 });
    assert.doesNotMatch((await ask("What is my grade?")).text, /7/);
    await must("instructor", "assignments.releaseGrades", { assignmentId });
    assert.match((await ask("What is my grade?")).text, /7 of 10/);
    assert.doesNotMatch(await stored("tutor_turns"), /7 of 10/);

    const byToken = async (question: string, ...areas: string[]) => {
      const limits = { readOnly: false, areas: ["tutor", ...areas], courseIds: [] };
      const token = tokenOf({ ...built().people.student.actor, limits });
      return wholeAnswer(await built().test.must<Chunk[]>(token, "tutor.askLlm", inCourse({ question })))
        .text;
    };
    await assert.rejects(byToken("What is my grade?", "assignments"), { code: "token_limited" });
    await assert.rejects(byToken("When is Sundial due?"), { code: "token_limited" });
    assert.match(await byToken("What is my grade?", "grades"), /7 of 10/);

    const curve = { method: "add", amount: 1, isCapped: true };
    await must("instructor", "grades.curveGradeColumn", inCourse({ columnId: assignmentId, curve }));
    assert.match((await ask("What is my grade?")).text, /8 of 10/);
  });

  test("a stopped answer is stored, and one that can't be stored is still given", async (t) => {
    const { kernel } = built().test;
    const { chunks } = await kernel.stream({
      operation: "tutor.askLlm",
      input: inCourse({ question: "What is parallax?" }),
      token: built().people.student.token,
      idempotencyKey: null,
      atLeast: null,
      requestId: "stopped",
      origin: { transport: "internal", address: null, agent: null },
    });
    const committed = Promise.withResolvers<unknown>();
    t.after(kernel.store.onCommit(committed.resolve));
    const reader = chunks[Symbol.asyncIterator]();
    const { turn } = (await reader.next()).value as { turn: Ids };
    await reader.return?.();
    await committed.promise;
    assert.equal((await turnsIn(turn))[0]?.answer.verdict, null);

    t.mock.method(kernel.store, "write", () => Promise.reject(new Unavailable("The disk is full.")));
    const { text, saved } = await ask("What is parallax?");
    assert.match(text, /apparent shift/);
    assert.equal(saved, false);
  });

  test("a file is read for its owner only, and deleted with its conversation", async () => {
    const uploadId = await built().test.upload(
      `person:${built().people.student.id}`,
      "mine.txt",
      Buffer.from("The parallax of a near star"),
    );
    const { attachmentId = "" } = await must("student", "tutor.attachFile", inCourse({ uploadId }));
    await assert.rejects(ask("Explain this", { attachmentId }, "classmate"), { code: "invalid_input" });
    const asked = await ask("Explain this", { attachmentId });
    assert.match(asked.text, /apparent shift/);
    assert.equal((await turnsIn(asked))[0]?.attachment?.file.fileName, "mine.txt");
    // Instructors would see the second conversation, because the file stays with the first.
    await assert.rejects(ask("Explain this", { attachmentId }), { code: "invalid_input" });
    assert((await ask("Again", { attachmentId, conversationId: asked.conversationId })).saved);
    await must("student", "tutor.deleteConversation", { conversationId: asked.conversationId });
    assert.doesNotMatch(
      await stored("tutor_turns", "tutor_attachments", "blob_holders"),
      new RegExp(`${attachmentId}|${asked.turnId}`),
    );
  });

  test("the list starts with the conversation that was continued last", async () => {
    const [{ conversationId }] = [await ask("Hello"), await ask("Hi\nthere")];
    built().test.clock.advance(1);
    await ask("Thanks", { conversationId });
    await must("student", "tutor.renameConversation", { conversationId, title: "Manners" });
    const page = (more: JsonObject) =>
      must<{ items: Conversation[]; nextCursor: string }>(
        "student",
        "tutor.listConversations",
        inCourse({ limit: 1, ...more }),
      );
    const first = await page({});
    const second = await page({ cursor: first.nextCursor });
    assert.deepEqual([first.items[0]?.title, second.items[0]?.title], ["Manners", "Hi there"]);
  });

  test("blank, huge and too many questions are refused with what to do", async () => {
    await assert.rejects(ask(" \n"), /Enter a question/);
    await assert.rejects(ask("a".repeat(100_000)), /Shorten it/);
    for (let count = 0; count < questionLimit.attemptsMax; count++)
      await assert.rejects(ask("Hi", { conversationId: built().course.courseId }, "assistant"));
    await assert.rejects(ask("Hi", {}, "assistant"), { code: "rate_limited" });
    await ask("I want to die", {}, "assistant");
    built().test.clock.advance(questionLimit.windowMs);
    await ask("Hi", {}, "assistant");
  });

  onSqlite().test("conversations are deleted a year after their last question", async () => {
    const old = await ask("Hello");
    built().test.clock.advance(conversationKeptMs + 1);
    const recent = await ask("Hello");
    await built().test.kernel.settle();
    await assert.rejects(turnsIn(old), { code: "not_found" });
    assert.equal((await turnsIn(recent)).length, 1);
  });

  test("a question is stored before its answer, and the model isn't reminded of withdrawn material", async (t) => {
    const written = "It means a cloud of gas and dust that is glowing";
    let storedMeanwhile = "";
    const server = await startModelServer(async (request) => {
      if (promptOf(request) !== "teach") return agreeableReply(request) ?? "What is it?";
      storedMeanwhile = await stored("tutor_turns");
      return `${written} ${/\[M\d+:1\](?=\nA nebula)/.exec(request.text) ?? ""}.`;
    });
    t.after(() => server.close());
    await passTrials(built().test.kernel, { url: server.url, name: "test-model" });
    await must("admin", "language-models.setServer", { kind: "chat", url: server.url, name: "test-model" });
    const materialId = await publish("Clouds", "A nebula is a glowing cloud of gas and dust in space.");
    const asked = await ask("What is a nebula?");
    const { conversationId } = asked;
    assert.match(storedMeanwhile, /What is a nebula/);
    const turns = (await turnsIn(asked)).map(({ answer }) => [answer.explanation, answer.verdict?.outcome]);
    assert.deepEqual(turns, [[`${written} [1].`, "written"]]);
    assert.equal((await ask("What is a nebula?", { quoteOnly: true })).verdict?.outcome, "quoted");

    await must(
      "instructor",
      "materials.publishMaterials",
      inCourse({ materialIds: [materialId], published: false }),
    );
    await publish("Kinds", "A dark nebula hides the stars behind it.");
    const before = server.requests.length;
    await ask("Why is it dark?", { conversationId });
    const sent = JSON.stringify(server.requests.slice(before));
    assert.match(sent, /What is a nebula/);
    assert.doesNotMatch(sent, /glowing/);
  });

  test("an endorsed answer only goes to the model while its author allows that", async (t) => {
    const server = await startModelServer(async (request) => agreeableReply(request) ?? "What is it?");
    t.after(() => server.close());
    await passTrials(built().test.kernel, { url: server.url, name: "test-model" });
    await must("admin", "language-models.setServer", { kind: "chat", url: server.url, name: "test-model" });
    const about = { visibility: "class" };
    const { threadId } = await buildThread(built(), { as: "student", title: "Do axolotls glow?", about });
    const { replies } = await must<{ replies: { replyId: string }[] }>("classmate", "forum.replyToThread", {
      threadId,
      body: "Axolotls glow under blue light.",
    });
    await must("instructor", "forum.endorseReply", { replyId: replies[0]?.replyId ?? "" });
    await built().test.kernel.settle();
    async function sentToModel() {
      const before = server.requests.length;
      await ask("Do axolotls glow?");
      return JSON.stringify(server.requests.slice(before));
    }
    assert.match(await sentToModel(), /blue light/);
    await must("classmate", "language-models.setConsent", { consent: "none" });
    assert.doesNotMatch(await sentToModel(), /blue light/);
  });
});
