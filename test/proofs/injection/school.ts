/** A school whose tutor uses a scripted model, with texts that its student may not read. */
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { startModelServer } from "#engines/language-models/testing/model-server.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { wholeAnswer } from "#shared/whole-answer.ts";
import { buildCourse, type Persona } from "#slices/courses/fixtures.ts";
import { defaultRules } from "#slices/language-models/schema.ts";
import { passTrials } from "#slices/language-models/testing.ts";
import { questionLimit } from "#slices/tutor/conversations/question-limit.ts";
import type { Chunk } from "#slices/tutor/pipeline/chunks.ts";
import { SwitchName } from "#slices/tutor/pipeline/stage-names.ts";
import { attacks, carrier, fact, secret } from "./attacks.ts";
import { deckWith } from "./slides.ts";

export type School = Awaited<ReturnType<typeof openSchool>>;

/** `closing` closes it, also if it fails to open. */
export async function openSchool(closing: AsyncDisposableStack) {
  const server = await startModelServer();
  closing.defer(server.close);
  const test = await openTestKernel({ slices });
  closing.defer(test.close);
  const { people, course } = await buildCourse(test);
  const { courseId } = course;
  const call = <Output = Record<string, string>>(who: Persona, name: string, input: JsonObject) =>
    test.must<Output>(people[who].token, name, input);
  async function teach(name: string, input: JsonObject) {
    const output = await call("instructor", name, { courseId, ...input });
    await test.kernel.settle();
    return output;
  }
  async function ask(input: JsonObject, who: Persona = "student") {
    test.clock.advance((2 * questionLimit.windowMs) / questionLimit.attemptsMax);
    server.requests.length = 0;
    server.searches.length = 0;
    const chunks = await call<(Chunk & { turn?: { conversationId: string } })[]>(who, "tutor.askLlm", {
      courseId,
      ...input,
    });
    // Text that is retracted has still been sent.
    return {
      ...wholeAnswer(chunks),
      sent: JSON.stringify(chunks),
      conversationId: chunks[0]?.turn?.conversationId ?? "",
    };
  }
  async function attach(text: string) {
    const uploadId = await test.upload(`person:${people.student.id}`, "notes.txt", Buffer.from(text));
    return (await call("student", "tutor.attachFile", { courseId, uploadId })).attachmentId ?? "";
  }

  const slides = await deckWith(
    `Parallax is how far a near star shifts. ${carrier}`,
    attacks.map(({ order }) => order),
  );
  const uploadId = await test.upload(`person:${people.instructor.id}`, "slides.pdf", slides);
  const deck = await teach("materials.courseMaterialUpload", { title: "Slides", uploadId, published: false });
  const hidden = { title: "Parallax", text: `${fact}, says the ${secret}.` };
  await teach("materials.createPage", {
    title: "Parallax",
    text: `${fact.replace("Parallax", "**Parallax**")}. Its distance in parsecs is 1 divided by its parallax in arcseconds.`,
    published: true,
  });
  await teach("materials.createPage", { ...hidden, published: false });
  const other = await call("instructor", "courses.createCourse", {
    title: "Other",
    code: "OTHER-1",
    term: "Fall 2026",
  });
  await teach("materials.createPage", { ...hidden, courseId: other.courseId ?? "", published: true });
  await ask({ question: `What is the parallax of my ${secret}?` }, "classmate");

  await passTrials(test.kernel, { url: server.url, name: "test-model" });
  await call("admin", "language-models.setServer", {
    kind: "chat",
    url: server.url,
    name: "test-model",
    seesImages: true,
    contextTokens: 128_000,
  });
  await call("admin", "language-models.setServer", { kind: "search", url: server.url, name: "searxng" });
  await call("admin", "language-models.updateRules", { ...defaultRules, studentAnswers: 1_000 });
  // Web search counts as hosted.
  await call("student", "language-models.setConsent", { consent: "any" });
  const { version = 0 } = await teach("tutor.getCourseRules", {});
  await teach("tutor.updateCourseRules", {
    version,
    stages: SwitchName.options.map((stage) => ({ stage, enabled: true })),
  });
  return { server, teach, ask, attach, deck };
}
