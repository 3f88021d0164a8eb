/** What teaching assistants and guests can do in games and live classes. */

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { connectMember } from "#kernel/rooms/testing/members.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { type BuiltCourse, buildCourse, type Persona } from "#slices/courses/fixtures.ts";
import { buildGame, numberQuestion } from "#slices/games/fixtures.ts";
import { buildClass } from "#slices/live-classes/fixtures.ts";

const room = "games.game";
let built: BuiltCourse;

before(async () => {
  built = await buildCourse(await openTestKernel({ slices }));
});
after(() => built.test.close());

const enter = (who: Persona, id: string, name = room) =>
  connectMember(built.test.kernel, { room: name, id }, built.people[who].token);
const call = (name: string, input: JsonObject, who: Persona = "instructor") =>
  built.test.must<Record<"sectionId" | "enrollmentId", string>>(built.people[who].token, name, input);

test("once a game is graded, an assistant can't remove a student, even from a lobby that was open", async () => {
  const { gameId, version } = await buildGame(built);
  const [host, ada] = [await enter("assistant", gameId), await enter("student", gameId)];
  await ada.send("join", { name: "Ada" });
  const fence = () => host.seq.split(".")[0];
  const first = fence();
  await call("games.updateGame", { gameId, version, isGraded: true });
  await host.until(() => fence() !== first);
  assert.equal((await host.send("kick", { name: "Ada" }))?.code, "forbidden");
  assert.equal(await (await enter("instructor", gameId)).send("kick", { name: "Ada" }), null);
});

test("an assistant can try graded homework, and delete an ungraded game that no one else has played", async () => {
  for (const isGraded of [true, false]) {
    const { gameId } = await buildGame(built, { isGraded, settings: { pace: "homework" } }, [
      numberQuestion(7),
    ]);
    await call("games.startHomework", { gameId, name: "Owl" }, "assistant");
    await call("games.answerHomework", { gameId, number: 1, answer: { text: "7" } }, "assistant");
    await call("games.continueHomework", { gameId, number: 1 }, "assistant");
    if (!isGraded) await call("activities.deleteActivity", { activityId: gameId }, "assistant");
  }
});

test("guests leave a game that is unpublished, and their token doesn't let them back in", async () => {
  const { gameId, code } = await buildGame(built);
  const guest = await connectMember(built.test.kernel, { room, code: code ?? "" });
  await call("activities.updateActivity", { activityId: gameId, published: false });
  await built.test.clock.advance(1_000);
  await guest.until(() => false);
  const again = await connectMember(built.test.kernel, { room, token: guest.token ?? "" });
  assert.deepEqual([guest.ended?.code, again.ended?.code], ["forbidden", "forbidden"]);
});

test("a limited assistant can only remove their own students from a shared class", async () => {
  const { courseId } = built.course;
  const { outsider, student, classmate } = built.people;
  const { sectionId } = await call("courses.createSection", { courseId, name: "Tuesday" });
  const { enrollmentId } = await call("courses.enrollPerson", {
    courseId,
    email: outsider.email,
    role: "teaching_assistant",
  });
  await call("courses.limitAssistant", { enrollmentId, isLimited: true });
  const people = [outsider, student].map(({ id }) => ({ personId: id, sectionIds: [sectionId] }));
  await call("courses.setSectionsOfPeople", { courseId, people });
  const classId = await buildClass(built);
  await call("live-classes.startClass", { classId });
  for (const who of ["student", "classmate"] as const) await enter(who, classId, "live-classes.class");
  const host = await enter("outsider", classId, "live-classes.class");
  const remove = (personId: string) => host.send("remove", { personId, isRemoved: true });
  assert.equal((await remove(classmate.id))?.code, "forbidden");
  assert.equal(await remove(student.id), null);
});
