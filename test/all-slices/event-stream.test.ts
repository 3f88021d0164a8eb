/** What Kafka is told when people use other slices. Graders and admins may be able to read the topic. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { minuteMs } from "#base/time-units.ts";
import type { KafkaMessage } from "#engines/kafka/producer.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { buildGrade, buildSubmission } from "#slices/assignments/fixtures.ts";
import type { Assignment } from "#slices/assignments/schema.ts";
import { chatOf } from "#slices/chat/testing.ts";
import { buildCourse, type Persona } from "#slices/courses/fixtures.ts";

test("the event stream doesn't say whose work is anonymous, who writes to whom, or who is in distress", async (t) => {
  const sent: KafkaMessage[] = [];
  const kafka = {
    address: "kafka.test/events",
    send: async (messages: readonly KafkaMessage[]) => void sent.push(...messages),
    close: async () => {},
  };
  const school = await openTestKernel({ slices, kafka });
  t.after(school.close);
  const built = await buildCourse(school);
  const { people, course } = built;
  const call = <Output>(as: Persona, name: string, input: JsonObject) =>
    school.must<Output>(people[as].token, name, input);
  /** All messages so far that contain this id. */
  async function streamedAbout(id: string): Promise<string> {
    school.clock.advance(minuteMs);
    await school.kernel.settle();
    return JSON.stringify(sent.filter(({ value }) => value.includes(id)));
  }

  const settings = {
    courseId: course.courseId,
    title: "Essay",
    pointsMax: 10,
    published: true,
    isAnonymous: true,
  };
  const assignment = await call<Assignment>("instructor", "assignments.createAssignment", settings);
  const { assignmentId } = assignment;
  const { submissionId } = await buildSubmission(built, assignment);
  await buildSubmission(built, assignment, { as: "classmate" });
  await buildGrade(built, { submissionId });
  await call("instructor", "assignments.releaseGrades", { assignmentId, submissionIds: [submissionId] });
  await call("student", "assignments.openRegradeRequest", { submissionId, reason: "Look again." });
  await buildGrade(built, { submissionId }, { points: 9 });
  const grading = await streamedAbout(assignmentId);
  assert.match(grading, /grade\.released.*regrade_request\.opened.*grade\.changed/);
  assert(!grading.includes(people.student.id), "an event names the author");

  const chat = chatOf(built);
  const directId = await chat.openRoom("student", { personId: people.instructor.id });
  await chat.post("student", directId, "Do you have a minute?");
  await chat.post("instructor", directId, "Of course.");
  await chat.post("student", await chat.createRoom(), "I want to kill myself");
  const chatting = await streamedAbout(course.courseId);
  assert.match(chatting, /chat_message\.posted/);
  assert((await school.events()).some(({ type }) => type === "moderation_case.support_requested"));
  assert.doesNotMatch(await streamedAbout(course.courseId), /moderation_case/);
  assert(!chatting.includes(directId), "an event names the direct conversation");
});
