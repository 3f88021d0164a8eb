/** No feature for admins reveals who asked the tutor what. */

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { slices } from "#app/slices.ts";
import { present } from "#base/assert.ts";
import { assertEvery } from "#base/assert-every.ts";
import type { JsonObject } from "#base/json.ts";
import { seededRandom } from "#base/random.ts";
import { dayMs, minuteMs } from "#base/time-units.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { AnyTables } from "#kernel/attachments/attachments.ts";
import { stepsOf } from "#kernel/declare/step.ts";
import { connectMember } from "#kernel/rooms/testing/members.ts";
import { codeOf, openTestKernel, type TestKernel } from "#kernel/testing.ts";
import { createAuthenticator, syncedPeople } from "#slices/identity/api.ts";
import { type BuiltPerson, buildPerson, fixturePassword } from "#slices/identity/fixtures.ts";
import type { ClassView, PersonalView } from "#slices/live-classes/live/views.ts";
import { buildMatrixSchool, type MatrixSchool } from "./matrix-school.ts";

let school: TestKernel;
let matrix: MatrixSchool;
let courseId: string;
const random = seededRandom(3);
const password = "nine loud herons";

before(async () => {
  school = await openTestKernel({ slices, authenticator: createAuthenticator });
  matrix = await buildMatrixSchool(school);
  courseId = String(matrix.inputs["courses.getCourse"]?.().courseId);
  await admin("language-models.updateRules", { keepsText: true });
  await admin("consent.setConsentDefault", { purpose: "hosted_models", isGivenByDefault: true });
});
after(() => school.close());

const person = (name: string) => present(matrix.people[name], name);
const admin = <Output = Record<string, string>>(name: string, input: JsonObject = {}) =>
  school.must<Output>(person("admin").token, name, input);

async function newStudent(name: string): Promise<BuiltPerson> {
  const email = `${name.toLowerCase()}@lindenhof.example`;
  const student = await buildPerson(school, { name, email, roles: ["student"] }, random);
  await admin("courses.enrollPerson", { courseId, email, role: "student" });
  return student;
}

/** Leaves everything that a question can: a file, a conversation, usage, and a request to a hosted model. */
async function ask({ id, token }: BuiltPerson, question = "I feel so stressed"): Promise<void> {
  const uploadId = await school.upload(`person:${id}`, "diary.txt", Buffer.from(question));
  const file = await school.must<JsonObject>(token, "tutor.attachFile", { courseId, uploadId });
  await school.must(token, "tutor.askLlm", { courseId, question, attachmentId: file.attachmentId ?? null });
  const sent = { kind: "chat", host: "model.example", name: "big", purpose: "tutor", prompt: "write@1" };
  const { output } = await school.kernel.callAs(
    { kind: "system", name: "test" },
    "language-models.beginCall",
    {
      person: id,
      course: courseId,
      day: "2026-01-01",
      answers: 1,
      cost: 0,
      sent: { ...sent, characters: question.length, removed: 0, text: question },
    },
  );
  assert.deepEqual(output, { isAllowed: true });
}

/** How many conversations, turns and files of the tutor belong to this person. */
async function tutorRows(personId: string): Promise<number> {
  const owners = {
    tutor_conversations: "person_id",
    tutor_turns: "person_id",
    tutor_attachments: "added_by",
  };
  const { value } = await school.kernel.store.read(async (database) => {
    const db = tablesOf<AnyTables>(database);
    const rows = [];
    for (const [table, column] of Object.entries(owners))
      rows.push(...(await db.selectFrom(table).selectAll().where(column, "=", personId).execute()));
    return rows.length;
  });
  return value;
}

test("nothing that an admin can look up about a student changes when the student asks", async () => {
  const student = person("student");
  const { exportId = "" } = await admin("identity.exportPerson", { personId: student.id });
  const reads = new Map<string, JsonObject>([
    ...school.kernel.registry.operations
      .filter(({ kind }) => kind === "read")
      .map(({ name }) => [name, present(matrix.inputs[name], name)()] as const),
    ["identity.previewMerge", { fromId: student.id, intoId: person("outsider").id }],
    ["identity.getPersonExport", { exportId }],
  ]);
  async function lookUp(): Promise<Map<string, string>> {
    const seen = new Map<string, string>();
    for (const [name, input] of reads)
      seen.set(name, JSON.stringify(await school.call(person("admin").token, name, input)));
    return seen;
  }
  await school.kernel.settle();
  const earlier = await lookUp();
  await ask(student);
  await school.kernel.settle();
  const changed = [...(await lookUp())].filter(([name, answer]) => answer !== earlier.get(name));
  const times = (text: string | undefined) => text?.split(student.id).length;
  for (const [name, answer] of changed) {
    assert.doesNotMatch(answer, /stressed|diary/, name);
    assert((times(answer) ?? 0) <= (times(earlier.get(name)) ?? 0), `${name} names the student`);
  }
  // These tell that someone asked, but not who.
  assert.deepEqual(changed.map(([name]) => name).sort(), [
    "cluster.getCluster",
    "language-models.getUsage",
    "language-models.listRequests",
    "system.exportAuditEntries",
    "system.listAuditEntries",
  ]);
});

test("an explanation doesn't tell whose a conversation is", async () => {
  const operation = "tutor.getConversation";
  const question = {
    personId: person("student").id,
    operation,
    input: JSON.stringify(present(matrix.inputs[operation], operation)()),
  };
  await assert.rejects(admin("access.explainOperation", question), { code: "read_only_view" });
});

test("the preview of an erasure doesn't count conversations or requests", async () => {
  const student = await newStudent("Erin");
  await ask(student);
  const { id = "" } = await admin("identity.previewErasure", { personId: student.id });
  await school.kernel.settle();
  const preview = JSON.stringify(await admin("identity.getErasure", { erasureId: id }));
  assert.match(preview, /"courses"/);
  assert.doesNotMatch(preview, /"tutor"|"language-models"/);
});

test("a merge deletes conversations instead of handing them to the other account", async () => {
  const [student, puppet] = [await newStudent("Sven"), await newStudent("Puppet")];
  await ask(student);
  assert.equal(await tutorRows(student.id), 3);
  const merge = { fromId: student.id, intoId: puppet.id, confirmName: "Sven" };
  const { id = "" } = await admin("identity.mergePeople", merge);
  await school.kernel.settle();
  assert.deepEqual([await tutorRows(student.id), await tutorRows(puppet.id)], [0, 0]);
  const report = JSON.stringify(await admin("identity.getPersonMerge", { mergeId: id }));
  assert.match(report, /"done"/);
  assert.doesNotMatch(report, /"tutor"|"language-models"/);
});

const enter = async (email: string, typed = password) =>
  (await school.must<{ token: string }>(null, "identity.signIn", { email, password: typed })).token;
const reading = async (token: string) =>
  codeOf(await school.call(token, "tutor.listConversations", { courseId }));
const unlock = async (token: string, input: JsonObject) =>
  codeOf(await school.call(token, "identity.unlockPrivateData", input));
const locked = "private_data_locked";

async function mailedToken(): Promise<string> {
  await school.kernel.settle();
  return JSON.stringify(school.mailer.sent.toReversed()).match(/#([\w.-]{40,})/)?.[1] ?? "";
}

async function resetByMail(email: string): Promise<string> {
  await school.must(null, "identity.requestPasswordReset", { email });
  await school.must(null, "identity.resetPassword", { resetToken: await mailedToken(), password });
  return enter(email);
}

async function resetByAdmin({ id, email }: BuiltPerson): Promise<string> {
  const { resetLink = "" } = await admin("identity.createPasswordReset", { personId: id });
  await school.must(null, "identity.resetPassword", { resetToken: resetLink, password });
  return enter(email);
}

test("a link from an admin opens an account with its private data locked, until the owner uses their email", async () => {
  const student = await newStudent("Rita");
  await ask(student);
  const token = await resetByAdmin(student);
  await school.must(token, "identity.changePassword", {
    currentPassword: password,
    newPassword: fixturePassword,
  });
  assert.equal(await unlock(token, { currentPassword: fixturePassword }), "password_untrusted");
  const refused = new Set<string>();
  for (const { name, kind, slice } of school.kernel.registry.operations)
    if (
      kind === "read" &&
      codeOf(await school.call(token, name, present(matrix.inputs[name], name)())) === locked
    )
      refused.add(slice);
  assert.deepEqual([...refused], ["tutor", "practice"], "the rest works");
  assert((await school.must<JsonObject>(token, "practice.getNextStep", {})).step);
  assert.equal(await reading(await enter(student.email, fixturePassword)), locked);
  for (const name of ["identity.createAccessToken", "tutor.renameConversation"])
    assert.equal(codeOf(await school.call(token, name, present(matrix.inputs[name], name)())), locked, name);
  assert.equal(await reading(await resetByMail(student.email)), "done");
  assert.equal(await tutorRows(student.id), 3);
});

test("someone who can't prove anything can start over, which deletes the conversations", async () => {
  const student = await newStudent("Ivo");
  await ask(student);
  const { invitationLink = "" } = await admin("identity.reissueInvitation", { personId: student.id });
  const { token } = await school.must<{ token: string }>(null, "identity.acceptInvitation", {
    invitationToken: invitationLink,
    password,
  });
  assert.deepEqual([await unlock(token, {}), await reading(token)], ["invalid_input", locked]);
  assert.deepEqual([await unlock(token, { startsOver: true }), await reading(token)], ["done", "done"]);
  assert.equal(await tutorRows(student.id), 0);
});

test("a locked session can delete and report posts, and starting over doesn't reveal reports", async () => {
  const token = await resetByAdmin(await newStudent("Lea"));
  const question = { courseId, title: "Why?", body: "Just why?", visibility: "class" };
  const post = async (as: string) =>
    (await school.must<{ threadId: string }>(as, "forum.createThread", question)).threadId;
  await school.must(token, "forum.deleteThread", { threadId: await post(token) });
  const contentId = await post(person("student").token);
  await school.must(token, "moderation.reportContent", {
    courseId,
    kind: "thread",
    contentId,
    reason: "abuse",
    note: "He scares me",
  });
  assert.equal(await unlock(token, { startsOver: true }), "done");
  const { exportId } = await school.must<{ exportId: string }>(token, "identity.exportPerson", {});
  assert.doesNotMatch(
    JSON.stringify(await school.must(token, "identity.getPersonExport", { exportId })),
    /scares/,
  );
});

test("a locked support contact is told of a crisis, and can read it", async () => {
  const contact = await newStudent("Cora");
  await admin("courses.enrollPerson", { courseId, email: contact.email, role: "instructor" });
  await admin("moderation.setSupportContact", { courseId, personId: contact.id });
  const token = await resetByAdmin(contact);
  await school.must(person("student").token, "forum.createThread", {
    courseId,
    title: "Help",
    body: "I want to kill myself",
    visibility: "class",
  });
  await school.kernel.settle();
  assert.match(
    JSON.stringify(await school.must(token, "notifications.listNotifications", {})),
    /may need support/,
  );
  const cases = await school.must(token, "moderation.listCases", { courseId, concern: "distress" });
  assert.match(JSON.stringify(cases), /kill myself/);
  await school.must(token, "tutor.getInsights", { courseId });
});

test("a live class doesn't show a locked session the owner's vote", async () => {
  const student = await newStudent("Vera");
  const hello = {
    room: "live-classes.class",
    id: String(matrix.inputs["live-classes.getClass"]?.().classId),
  };
  const join = (token: string) => connectMember<ClassView, PersonalView>(school.kernel, hello, token);
  const [host, owner] = [await join(person("teacher").token), await join(student.token)];
  // So that this poll is newer than the one that the class has.
  school.clock.advance(1_000);
  await host.send("openPoll", { question: "Fair?", options: ["Yes", "No"] });
  await school.kernel.rooms.settle();
  await owner.send("vote", { pollId: owner.view.poll?.pollId, option: 1 });
  await school.kernel.rooms.settle();
  const token = await resetByAdmin(student);
  const intruder = await join(token);
  assert.deepEqual([owner.me.choice, intruder.me.choice], [1, null]);
  await unlock(token, { startsOver: true });
  const unlocked = await join(token);
  await school.kernel.rooms.settle();
  assert.deepEqual([unlocked.me.choice, host.me.host?.votes], [null, [0, 1]]);
  for (const member of [host, owner, intruder, unlocked]) member.close();
});

test("neither a merge nor starting over reveals a ballot or a case of distress", async () => {
  const [merged, reset, puppet] = [
    await newStudent("Mia"),
    await newStudent("Rolf"),
    await newStudent("Pia"),
  ];
  const thread = { courseId, title: "Fair?", body: "Be honest." };
  const { threadId = "" } = await admin("forum.startDiscussion", {
    ...thread,
    poll: { options: ["Yes", "No"] },
  });
  async function seenBy(token: string) {
    await school.kernel.settle();
    const { exportId } = await school.must<{ exportId: string }>(token, "identity.exportPerson", {});
    const seen = JSON.stringify([
      await school.must(token, "forum.getThread", { threadId }),
      await school.must(token, "identity.getPersonExport", { exportId }),
    ]);
    return [/"isChosen":true/.test(seen), /distress/.test(seen)];
  }
  for (const { token } of [merged, reset]) {
    await school.must(token, "forum.voteInPoll", { threadId, choices: [1] });
    await school.must(token, "forum.replyToThread", { threadId, body: "I want to kill myself" });
  }
  assert.deepEqual(await seenBy(merged.token), [true, true]);
  await admin("identity.mergePeople", { fromId: merged.id, intoId: puppet.id, confirmName: "Mia" });
  const token = await resetByAdmin(reset);
  await unlock(token, { startsOver: true });
  for (const each of [puppet.token, token]) assert.deepEqual(await seenBy(each), [false, false]);
  assert.match(JSON.stringify(await admin("forum.getThread", { threadId })), /"voterCount":2/);
});

test("an address that an admin chose locks them too, even if the student opens its link while signed in", async () => {
  for (const [name, isSignedIn] of [
    ["Mona", false],
    ["Nils", true],
  ] as const) {
    const student = await newStudent(name);
    const email = `${name}@new.example`;
    await admin("identity.updatePerson", { personId: student.id, version: 1, email });
    await school.must(isSignedIn ? student.token : null, "identity.confirmEmail", {
      confirmationToken: await mailedToken(),
    });
    assert.equal(await reading(await resetByMail(email)), locked);
  }
});

test("an address that an admin chose gets no email about direct messages", async () => {
  const [kept, moved] = [await newStudent("Kim"), await newStudent("Max")];
  await admin("identity.updatePerson", { personId: moved.id, version: 1, email: "max@new.example" });
  await school.must(null, "identity.confirmEmail", { confirmationToken: await mailedToken() });
  const teacher = person("teacher").token;
  for (const { id: personId, token } of [kept, moved]) {
    const { version } = await school.must<{ version: number }>(
      token,
      "notifications.getNotificationPreferences",
      {},
    );
    const kinds = [{ kind: "chat_direct_message", mail: "at_once" }];
    await school.must(token, "notifications.updateNotificationPreferences", {
      version,
      quietFrom: null,
      quietTo: null,
      kinds,
    });
    const { roomId } = await school.must<{ roomId: string }>(teacher, "chat.openRoom", {
      courseId,
      personId,
    });
    await school.must(teacher, "chat.postMessage", { roomId, text: "How are you?" });
  }
  await school.kernel.settle();
  school.clock.advance(10 * minuteMs);
  await school.kernel.settle();
  const told = school.mailer.sent
    .map((mail) => JSON.stringify(mail))
    .filter((mail) => /New message/.test(mail));
  assert.deepEqual([/kim@/.test(told.join()), /max@/.test(told.join())], [true, false]);
});

test("an address from a roster locks them too, even after it is changed back", async () => {
  const student = await newStudent("Omar");
  const steps = stepsOf<never>({ store: school.kernel.store, clock: school.clock, random });
  const sync = (email: string) =>
    steps.write((step) =>
      syncedPeople.update({ ...step, slices, by: "system" }, student.id, {
        studentNumber: "",
        name: "Omar",
        email,
        role: "student",
        status: "active",
      }),
    );
  const email = "omar@new.example";
  await sync(email);
  const token = await enter(email, fixturePassword);
  assert.deepEqual([await reading(token), await reading(student.token)], [locked, "done"]);
  await school.must(null, "identity.requestPasswordReset", { email });
  const resetToken = await mailedToken();
  await sync(student.email);
  assert.equal(
    codeOf(await school.call(null, "identity.resetPassword", { resetToken, password })),
    "reset_invalid",
  );
  assert.deepEqual(
    [await unlock(token, { currentPassword: fixturePassword }), await reading(token)],
    ["done", "done"],
  );
});

test("the list of requests has no time of day, and no text until it could be from several people", async () => {
  type Request = { id: string; sentAt: number; course: object | null; text: string | null };
  async function list(): Promise<Request[]> {
    const signIn = { email: person("admin").email, password: fixturePassword };
    const { token } = await school.must<{ token: string }>(null, "identity.signIn", signIn);
    return (await school.must<{ items: Request[] }>(token, "language-models.listRequests", {})).items;
  }
  school.clock.advance(3_600_123);
  await ask(person("classmate"), "What is a cell?");
  for (const { id, sentAt, course, text } of await list()) {
    const timeInId = Number.parseInt(id.replace("-", "").slice(0, 12), 16);
    assert.deepEqual([timeInId % dayMs, sentAt % dayMs, course, text], [0, 0, null, null]);
  }
  school.clock.advance(dayMs);
  assert((await list()).some(({ text }) => text === "What is a cell?"));
  await school.kernel.store.write(({ database }) =>
    tablesOf<AnyTables>(database)
      .updateTable("language_model_requests")
      .set({ person_id: "only one" })
      .execute(),
  );
  assertEvery(await list(), ({ text, course }) => text === null && course === null);
});

test("a student's requests stay hidden from an admin who gets the student's account", async () => {
  const signIn = async (email: string) =>
    (await school.must<{ token: string }>(null, "identity.signIn", { email, password: fixturePassword }))
      .token;
  const token = await signIn(person("admin").email);
  const add = (name: string, role: "student" | "admin") =>
    buildPerson(school, { name, email: `${name.toLowerCase()}@lindenhof.example`, roles: [role] }, random);
  const [student, puppet] = [await add("Tove", "student"), await add("Udo", "admin")];
  await school.must(token, "courses.enrollPerson", { courseId, email: student.email, role: "student" });
  await ask(student, "Is my rash normal?");
  await school.must(token, "identity.mergePeople", {
    fromId: student.id,
    intoId: puppet.id,
    confirmName: "Tove",
  });
  await school.kernel.settle();
  const requests = await school.must(await signIn(puppet.email), "language-models.listRequests", {});
  assert.doesNotMatch(JSON.stringify(requests), /rash/);
});
