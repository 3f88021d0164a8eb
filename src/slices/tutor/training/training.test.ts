/** What is in the training set, and what must never be. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { consentSlice } from "#slices/consent/slice.ts";
import { buildAssignment } from "../../assignments/fixtures.ts";
import { assignmentsSlice } from "../../assignments/slice.ts";
import type { Persona } from "../../courses/fixtures.ts";
import { eachCourse } from "../../courses/testing.ts";
import { buildThread } from "../../forum/fixtures.ts";
import { forumSlice } from "../../forum/slice.ts";
import { languageModelsSlice } from "../../language-models/slice.ts";
import { materialsSlice } from "../../materials/slice.ts";
import { searchSlice } from "../../search/slice.ts";
import { tutorSlice } from "../slice.ts";
import type { TrainingExample } from "./training-example.ts";

const slices = [
  materialsSlice,
  assignmentsSlice,
  forumSlice,
  searchSlice,
  consentSlice,
  languageModelsSlice,
  tutorSlice,
];

eachCourse("the training set", slices, (built) => {
  const must = <Output>(as: Persona, operation: string, input: JsonObject) =>
    built().test.must<Output>(built().people[as].token, operation, input);
  const inCourse = (operation: string, input: JsonObject) =>
    must("instructor", operation, { courseId: built().course.courseId, ...input });

  async function exported(): Promise<TrainingExample["messages"][]> {
    await built().test.kernel.settle();
    const chunks = await must<{ text?: string }[]>("admin", "tutor.exportTrainingSet", {});
    const file = chunks.map(({ text = "" }) => text).join("");
    return file.split("\n").map((line) => JSON.parse(line).messages);
  }

  async function thread(
    title: string,
    about: JsonObject,
    by: Persona = "instructor",
    as: Persona = "student",
  ) {
    const { threadId } = await buildThread(built(), {
      as,
      title,
      body: "I wonder.",
      about: { visibility: "class", ...about },
    });
    const { name } = built().people[as];
    const body = `Hi ${name}, it depends on the Moon. Tell ${name} at someone@example.org, see [this](/courses/${threadId}).`;
    return must<{ replies: { replyId: string }[] }>(by, "forum.replyToThread", { threadId, body });
  }

  test("an empty one is refused", () => assert.rejects(exported(), { code: "no_approved_answers" }));

  test("an answer gets the tutor's prompt if a material that students can read supports it", async () => {
    const tides = "Tides rise because the Moon pulls the sea toward itself.";
    await inCourse("materials.createPage", { title: "Tides", text: tides, published: true });
    await inCourse("materials.createPage", {
      title: "Exam",
      text: `${tides} Tides rise, says the secret key.`,
      published: false,
    });
    await inCourse("tutor.createCourseAnswer", {
      question: "Why do tides rise?",
      answer: "The Moon pulls the sea.",
    });
    await inCourse("tutor.createCourseAnswer", {
      question: "When do we watch the tides?",
      answer: "On Friday, at the old pier.",
    });
    const [supported, alone] = await exported();
    assert.deepEqual(
      supported?.map(({ role }) => role),
      ["system", "user", "assistant"],
    );
    assert.match(
      supported?.[1]?.content ?? "",
      /^Course text:\nTides\nTides rise because.*Why do tides rise\?.*only the course text/s,
    );
    assert.doesNotMatch(JSON.stringify(supported), /secret/);
    assert.deepEqual(
      alone?.slice(1).map(({ content }) => content),
      ["When do we watch the tides?", "On Friday, at the old pier."],
    );
  });

  test("only approved answers that the class can read are in it, without personal data", async () => {
    await thread("Shared", {});
    await thread("Private", { visibility: "staff" });
    await thread("Graded", { assignmentId: (await buildAssignment(built())).assignmentId });
    await thread("Unchecked", {}, "classmate");
    const { replies } = await thread("Endorsed", {}, "classmate");
    await must("instructor", "forum.endorseReply", { replyId: replies[0]?.replyId ?? "" });
    const titles = async () =>
      JSON.stringify(await exported()).match(/Shared|Private|Graded|Unchecked|Endorsed/g);
    assert.equal(await titles(), null, "no student has been asked yet");
    for (const who of ["student", "classmate"] as const)
      await must(who, "language-models.setConsent", { consent: "any" });
    assert.deepEqual(await titles(), ["Endorsed", "Shared"]);
    const answer = (await exported()).find(([, user]) => user?.content.includes("Shared"))?.[2]?.content;
    assert.match(answer ?? "", /^it depends on the Moon\. Tell (\[…\] )+at \[…\], see this\.$/);
    await must("classmate", "language-models.setConsent", { consent: "school" });
    assert.deepEqual(await titles(), ["Shared"]);
  });
});
