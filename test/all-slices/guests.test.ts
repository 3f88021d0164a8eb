/** Who enters rooms, and the mutes and limits that follow them, in the school of the authorization matrix. */

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { slices } from "#app/slices.ts";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { postLimit } from "#kernel/access/posting.ts";
import { absentGuestMs, absentGuestsMax, requestRate } from "#kernel/rooms/shares.ts";
import { connectMember } from "#kernel/rooms/testing/members.ts";
import { codeOf, openTestKernel, type TestKernel } from "#kernel/testing.ts";
import { gameRoom } from "#slices/games/live/room.ts";
import { actorOfPerson, createAuthenticator } from "#slices/identity/api.ts";
import type { Case } from "#slices/moderation/schema.ts";
import { buildMatrixSchool, type MatrixSchool } from "./matrix-school.ts";

let kernel: TestKernel;
let school: MatrixSchool;
let game: { gameId: string; code: string };
let token: string;

const room = "games.game";
const createGame = (settings = {}) =>
  kernel.must<typeof game>(school.people.admin?.token ?? null, "games.createGame", {
    ...school.inputs["games.previewGame"]?.(),
    settings,
  });

before(async () => {
  kernel = await openTestKernel({ slices, authenticator: createAuthenticator });
  school = await buildMatrixSchool(kernel);
  game = await createGame();
  token = present((await connectMember(kernel.kernel, { room, code: game.code })).token, "a guest's token");
});
after(() => kernel.close());

test("a guest's token is refused by every operation, and everywhere else that a token is asked for", async () => {
  for (const { name } of kernel.kernel.registry.operations) {
    const answer = await kernel.call(token, name, school.inputs[name]?.() ?? {});
    assert.equal("failure" in answer && answer.failure.kind, "unauthenticated", name);
  }
  const origin = { transport: "http", address: null, agent: null } as const;
  const { authenticate, identify, live, redeem } = kernel.kernel;
  for (const use of [authenticate, identify, () => live.admit(token, origin, null)])
    await assert.rejects(use(token), { kind: "unauthenticated" });
  await assert.rejects(redeem(token, { requestId: "1", origin }), { name: "Refusal" });
  const other = await createGame();
  for (const attempt of [
    connectMember(kernel.kernel, { room, id: other.gameId, token }),
    connectMember(kernel.kernel, { room, id: game.gameId }, token),
    connectMember(kernel.kernel, { room, token: school.people.admin?.token ?? "" }),
  ])
    assert.equal((await attempt).ended?.code, "unauthenticated");
});

test("who enters which room, and as what", async () => {
  assert.deepEqual(
    kernel.kernel.registry.slices.flatMap(({ rooms = [] }) => rooms.map(({ name }) => name)),
    ["quizzes.presence", room, "chat.presence", "live-classes.class"],
    "Add the new room to this test.",
  );
  const closed = await createGame({ allowsGuests: false });
  const ways = [{ id: game.gameId }, { code: game.code }, { code: closed.code }];
  const rows: Record<string, string> = {};
  for (const name of ["nobody", "admin", "teacher", "student", "observer", "colleague", "outsider"]) {
    const session = name === "nobody" ? null : present(school.people[name], name).token;
    const cells: string[] = [];
    for (const way of ways) {
      const member = await connectMember<unknown, object>(kernel.kernel, { room, ...way }, session);
      cells.push(
        member.ended?.code ?? (member.token !== null ? "guest" : "host" in member.me ? "host" : "player"),
      );
      member.close();
    }
    rows[name] = cells.join(", ");
  }
  // By id, by code, and by the code of a game without guests.
  assert.deepEqual(rows, {
    nobody: "unauthenticated, guest, unauthenticated",
    admin: "host, host, host",
    teacher: "host, host, host",
    student: "player, player, player",
    observer: "forbidden, guest, forbidden",
    colleague: "not_found, guest, not_found",
    outsider: "not_found, guest, not_found",
  });
});

test("only the people in a chat room see who else has it open", async () => {
  const hello = { room: "chat.presence", id: String(school.inputs["chat.getRoom"]?.().roomId) };
  const endings: Record<string, string> = {};
  for (const name of ["nobody", "teacher", "student", "observer", "outsider"]) {
    const member = await connectMember(kernel.kernel, hello, school.people[name]?.token ?? null);
    endings[name] = member.ended?.code ?? "in";
    member.close();
  }
  assert.deepEqual(endings, {
    nobody: "unauthenticated",
    teacher: "in",
    student: "in",
    observer: "not_found",
    outsider: "not_found",
  });
});

test("a live class has no guests", async () => {
  const hello = {
    room: "live-classes.class",
    id: String(school.inputs["live-classes.getClass"]?.().classId),
  };
  const cells = [(await connectMember(kernel.kernel, { ...hello, token })).ended?.code];
  for (const name of ["admin", "teacher", "student", "observer", "colleague"]) {
    const member = await connectMember<unknown, object>(kernel.kernel, hello, school.people[name]?.token);
    cells.push(member.ended?.code ?? ("host" in member.me ? "host" : "student"));
    member.close();
  }
  assert.deepEqual(cells, ["unauthenticated", "host", "host", "student", "forbidden", "not_found"]);
});

const inputOf = (name: string, more: JsonObject = {}): JsonObject => ({
  ...school.inputs[name]?.(),
  ...more,
});
const must = <Output>(who: string, name: string, more?: JsonObject) =>
  kernel.must<Output>(school.people[who]?.token ?? null, name, inputOf(name, more));
const outcome = async (who: string, name: string, more?: JsonObject) =>
  codeOf(await kernel.call(school.people[who]?.token ?? null, name, inputOf(name, more)));

test("a mute holds wherever classmates would read, also on an open socket, and nowhere else", async () => {
  const student = present(school.people.student, "student");
  const hello = { room: "live-classes.class", id: String(inputOf("live-classes.getClass").classId) };
  const attendee = await connectMember(kernel.kernel, hello, student.token);
  const { seq } = attendee;
  assert.equal(await outcome("teacher", "chat.muteStudent", { personId: student.id, isMuted: true }), "done");
  kernel.clock.advance(1_000);
  await attendee.until(() => attendee.seq !== seq);
  const player = await connectMember(kernel.kernel, { room, id: game.gameId }, student.token);
  assert.equal((await attendee.send("ask", { text: "Spam?" }))?.code, "muted");
  assert.equal(await attendee.send("raiseHand", { isRaised: true }), null);
  assert.equal((await player.send("join", { name: "Buy essays" }))?.code, "muted");
  for (const visibility of ["class", "staff"])
    assert.equal(
      await outcome("student", "forum.createThread", { visibility }),
      visibility === "class" ? "muted" : "done",
    );
  const posts = [];
  for (const { name, kind, audience, policy } of kernel.kernel.registry.operations) {
    if (kind !== "command" || audience !== null) continue;
    const { value: decision } = await kernel.kernel.store.read(async (database) => {
      const actor = present(await actorOfPerson(database, student.id), "the student");
      return policy.decide({
        actor,
        input: inputOf(name) as never,
        database,
        now: kernel.clock.now(),
        slices,
      });
    });
    if (decision.allowed && decision.courseIds.length > 0)
      posts.push(`${name} ${await outcome("student", name)}`);
  }
  assert.deepEqual(
    posts,
    ["reviews.submitReview muted", "forum.startDiscussion muted"],
    "If it's no post, declare its audience.",
  );
  for (const member of [attendee, player]) member.close();
});

test("a muted student's post about a crisis reaches the support contact once, and not the audit trail", async () => {
  const post = { visibility: "class", body: "I want to kill myself" };
  for (const _try of [1, 2]) assert.equal(await outcome("student", "forum.createThread", post), "muted");
  await kernel.kernel.settle();
  const { items } = await must<{ items: Case[] }>("teacher", "moderation.listCases", { concern: "distress" });
  const cases = items.filter(({ kind }) => kind === "muted_post");
  assert.deepEqual(
    cases.map(({ text }) => text),
    [post.body],
  );
  const id = new RegExp(cases[0]?.caseId ?? "");
  assert.match(JSON.stringify(await must("teacher", "notifications.listNotifications")), id);
  assert.doesNotMatch(JSON.stringify(await must("admin", "system.listAuditEntries")), id);
});

test("a muted student can submit to a graded discussion's assignment", async () => {
  const { assignmentId } = await must<{ assignmentId: string }>("teacher", "forum.startDiscussion", {
    grading: { pointsMax: 5 },
  });
  await must("student", "assignments.saveDraft", { assignmentId });
  assert.equal(await outcome("student", "assignments.submitDraft", { assignmentId, version: 1 }), "done");
});

test("questions in a live class have the rate of posts", async () => {
  const hello = { room: "live-classes.class", id: String(inputOf("live-classes.getClass").classId) };
  const member = await connectMember(kernel.kernel, hello, school.people.classmate?.token);
  for (let sent = 0; sent < postLimit.attemptsMax; sent++) await member.send("ask", { text: "Why?" });
  assert.equal((await member.send("ask", { text: "Why?" }))?.code, "rate_limited");
  member.close();
});

test("private questions count as posts", async () => {
  kernel.clock.advance(postLimit.windowMs);
  for (let sent = 0; sent < postLimit.attemptsMax; sent++)
    assert.equal(await outcome("classmate", "forum.createThread", { visibility: "staff" }), "done");
  assert.equal(await outcome("classmate", "forum.createThread", { visibility: "staff" }), "rate_limited");
});

test("one network can't take seat after seat, and a new socket gives a guest no more messages", async () => {
  const { code } = await createGame();
  const connect = (address: string, hello: object = { code }) =>
    connectMember(kernel.kernel, { room, ...hello }, null, address);
  for (let seat = 0; seat < absentGuestsMax; seat++) {
    const guest = await connect("192.0.2.7");
    assert.equal(await guest.send("join", { name: `Guest ${seat + 200}` }), null);
    guest.close();
  }
  assert.equal((await connect("192.0.2.7")).ended?.code, "too_many_guests");
  kernel.clock.advance(absentGuestMs);
  assert.equal((await connect("192.0.2.7")).ended?.code, undefined);
  const first = await connect("198.51.100.1");
  const second = await connect("198.51.100.1", { token: first.token });
  for (let sent = 0; sent < requestRate.burst; sent++)
    await (sent % 2 === 0 ? first : second).send("join", { name: "Bo" });
  assert.equal((await first.send("join", { name: "Bo" }))?.code, "rate_limited");
});

test("a player can come back after the room was loaded again and their whole hall lost its connection", async () => {
  const { code, gameId } = await createGame();
  const connect = (hello: object) => connectMember(kernel.kernel, { room, ...hello }, null, "192.0.2.8");
  const visit = async (name?: string) => {
    const guest = await connect({ code });
    if (name !== undefined) assert.equal(await guest.send("join", { name }), null);
    guest.close();
    return { token: guest.token };
  };
  const [player, onlooker] = [await visit("Ada"), await visit()];
  await kernel.kernel.store.write(({ database }) => gameRoom.reload(database, gameId));
  await kernel.kernel.rooms.settle();
  for (let seat = 0; seat < absentGuestsMax; seat++) await visit(`Guest ${seat + 200}`);
  assert.equal((await connect(onlooker)).ended?.code, "too_many_guests", "a token alone isn't a seat");
  assert.equal((await connect(player)).ended?.code, undefined);
});

test("a person who is removed from the course is put out of its room", async () => {
  const { admin, student } = school.people;
  const member = await connectMember(kernel.kernel, { room, id: game.gameId }, student?.token ?? null);
  await kernel.must(
    admin?.token ?? null,
    "courses.endEnrollment",
    school.inputs["courses.endEnrollment"]?.() ?? {},
  );
  kernel.clock.advance(1_000);
  await member.until(() => false);
  assert.equal(member.ended?.code, "not_found");
});

test("guests leave a course that is archived, and their tokens don't bring them back", async () => {
  const guest = await connectMember(kernel.kernel, { room, token });
  assert.equal(await outcome("admin", "courses.archiveCourse", inputOf("courses.getCourse")), "done");
  kernel.clock.advance(5_000);
  await guest.until(() => false);
  assert.equal((await connectMember(kernel.kernel, { room, token })).ended?.code, "course_archived");
});
