/** Who gets into the audio and video of a class, and who is put out of it. */

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { connectMember } from "#kernel/rooms/testing/members.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { activitiesSlice } from "#slices/activities/slice.ts";
import { chatSlice } from "../../chat/slice.ts";
import { coursesTaughtBy } from "../../courses/api.ts";
import { buildCourse, type Persona } from "../../courses/fixtures.ts";
import { coursesSlice } from "../../courses/slice.ts";
import { identitySlice } from "../../identity/slice.ts";
import { materialsSlice } from "../../materials/slice.ts";
import { buildClass, FakeMediaServer } from "../fixtures.ts";
import { liveClassesSlice } from "../slice.ts";

const slices = [
  identitySlice({ coursesTaughtBy }),
  coursesSlice,
  activitiesSlice,
  materialsSlice,
  chatSlice,
  liveClassesSlice,
];

/** A live class whose instructor, student and classmate are all in the video. */
async function startClass(t: TestContext) {
  const server = new FakeMediaServer();
  const school = await openTestKernel({ slices, mediaServer: server });
  t.after(school.close);
  const built = await buildCourse(school);
  const { people } = built;
  const classId = await buildClass(built);
  const call = async (as: Persona, name: string, input: JsonObject = { classId }) => {
    const result = await school.call(people[as].token, name, input);
    return "failure" in result ? result.failure.code : (result.output as { token: string }).token;
  };
  await call("instructor", "live-classes.startClass");
  assert.equal(await call("student", "live-classes.joinMedia"), "not_in_class");
  async function join(as: Persona) {
    const member = await connectMember(
      school.kernel,
      { room: "live-classes.class", id: classId },
      people[as].token,
    );
    const token = await call(as, "live-classes.joinMedia");
    server.connect(token);
    return { member, token };
  }
  const { member: host } = await join("instructor");
  const { token: studentToken } = await join("student");
  await join("classmate");
  /** What everyone in the video may send, after Lyceum has checked. */
  async function inVideo() {
    await school.kernel.settle();
    const participants = (await Promise.all((await server.rooms()).map(server.participants))).flat();
    const nameOf = (id: string) => Object.entries(people).find(([, person]) => person.id === id)?.[0];
    return participants.map(({ id, sources, microphoneTrackId }) =>
      `${nameOf(id)}${microphoneTrackId === null ? " (muted)" : ""}: ${sources.join(" ")}`.trim(),
    );
  }
  return { ...built, server, classId, call, host, studentToken, inVideo };
}

const instructor = "instructor: microphone camera screen";

test("hosts decide who may speak, and ending the class ends its video", async (t) => {
  const { people, call, host, inVideo } = await startClass(t);
  assert.deepEqual(await inVideo(), [
    instructor,
    "student: microphone camera",
    "classmate: microphone camera",
  ]);
  await host.send("setStage", { studentsSpeak: false });
  await host.send("invite", { personId: people.student.id, isInvited: true });
  await call("instructor", "live-classes.muteStudents");
  assert.deepEqual(await inVideo(), [
    instructor,
    "student (muted): microphone camera screen",
    "classmate (muted):",
  ]);
  await call("instructor", "live-classes.endClass");
  assert.deepEqual(await inVideo(), []);
  assert.equal(await call("student", "live-classes.joinMedia"), "no_video");
});

test("if a removed student comes back with an old token, the class moves to a room without them", async (t) => {
  const { server, people, call, host, studentToken, inVideo } = await startClass(t);
  await host.send("remove", { personId: people.student.id, isRemoved: true });
  assert.deepEqual(await inVideo(), [instructor, "classmate: microphone camera"]);
  assert.equal(await call("student", "live-classes.joinMedia"), "not_in_class");
  server.connect(studentToken);
  assert.deepEqual(await inVideo(), []);
  // The room's own saves must not move it back.
  await host.send("setStage", { slide: 2 });
  server.connect(await call("instructor", "live-classes.joinMedia"));
  server.connect(studentToken);
  assert.deepEqual(await inVideo(), [instructor]);
});

test("someone who leaves the course loses the video, also if the media server was down at the time", async (t) => {
  const { server, studentEnrollment, call, host, inVideo } = await startClass(t);
  server.isDown = true;
  assert.equal(await call("classmate", "live-classes.joinMedia"), "media_server_down");
  assert.equal(await host.send("openPoll", { question: "Still there?", options: ["Yes", "No"] }), null);
  await call("instructor", "courses.endEnrollment", { enrollmentId: studentEnrollment.enrollmentId });
  server.isDown = false;
  assert.deepEqual(await inVideo(), [instructor, "classmate: microphone camera"]);
});
