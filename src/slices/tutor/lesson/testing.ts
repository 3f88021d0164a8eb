/** For tests: a course with two pages, and a strong model whose replies are scripted. */
import { after, before, beforeEach } from "node:test";
import type { InputOf, OperationName, OutputOf } from "#app/client-types.ts";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { startModelServer } from "#engines/language-models/testing/model-server.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { wholeAnswer } from "#shared/whole-answer.ts";
import { passTrials } from "#slices/language-models/testing.ts";
import { buildCourse, type Persona } from "../../courses/fixtures.ts";
import { agreeableReply, promptOf } from "../explanation/testing.ts";
import type { Chunk } from "../pipeline/chunks.ts";

export interface Script {
  /** The lookup that the model calls first. */
  readonly calls?: readonly [name: string, input?: JsonObject];
  readonly writes?: string;
  /** What the call with the solution names as the first wrong step. */
  readonly step?: string;
  readonly seesDistress?: string;
  /** Runs before the model writes its answer. */
  readonly meanwhile?: () => Promise<unknown>;
  readonly token?: string;
}

/** Opens the school for one file of tests, and closes it after them. */
export async function openLessons() {
  const server = await startModelServer();
  const school = await openTestKernel({ slices });
  after(() => Promise.all([server.close(), school.close()]));
  const built = await buildCourse(school);
  const { people } = built;
  const { courseId } = built.course;
  const must = <Name extends OperationName>(who: Persona, name: Name, input: InputOf<Name>) =>
    school.must<OutputOf<Name>>(people[who].token, name, input as JsonObject);
  const publish = (title: string, text: string) =>
    must("instructor", "materials.createPage", { courseId, title, text, published: true });
  const allowRecords = (isGiven: boolean) =>
    must("student", "consent.setChoice", { purpose: "tutor_records", isGiven });

  const stars = await publish("Stars", "Parallax is the apparent shift of a near star.");
  const tides = await publish("Tides", "The Moon pulls the sea.");
  before(async () => {
    const model = { url: server.url, name: "test-model" };
    await passTrials(school.kernel, model);
    await must("admin", "language-models.setServer", {
      kind: "chat",
      ...model,
      isHosted: true,
      inputPrice: 0,
      outputPrice: 0,
    });
    await must("admin", "consent.setConsentDefault", { purpose: "hosted_models", isGivenByDefault: true });
    await school.kernel.settle();
  });
  // Questions are limited for each minute.
  beforeEach(() => school.clock.advance(60_000));

  async function ask(
    input: JsonObject,
    {
      calls,
      writes = "Parallax is a shift [M1:1].",
      step = "2 + 2",
      seesDistress = "no",
      meanwhile,
      token = people.student.token,
    }: Script = {},
  ) {
    server.requests.length = 0;
    server.reply = async (request) => {
      if (request.text.includes("<reference>"))
        return { json: { verdict: "wrong", step, reply: "You should get 8." } };
      if (promptOf(request) === "distress") return seesDistress;
      if (promptOf(request) !== "teach") return agreeableReply(request) ?? "parallax";
      if (calls && !request.text.includes("Results of tools"))
        return { toolCalls: [{ name: calls[0], input: calls[1] ?? {} }] };
      await meanwhile?.();
      return writes;
    };
    type Own = { turn?: { conversationId: string }; consent?: string };
    const chunks = await school.must<(Chunk & Own)[]>(token, "tutor.askLlm", {
      courseId,
      question: "What is parallax?",
      ...input,
    });
    return {
      ...wholeAnswer(chunks),
      sent: JSON.stringify(chunks),
      conversationId: chunks[0]?.turn?.conversationId ?? "",
      consents: chunks.flatMap(({ consent }) => consent ?? []),
      read: server.requests.findLast((each) => promptOf(each) === "teach")?.text ?? "",
    };
  }

  async function stored(conversationId: string, token = people.student.token) {
    const { turns } = await school.must<OutputOf<"tutor.getConversation">>(token, "tutor.getConversation", {
      conversationId,
    });
    return turns.map(({ answer }) => answer.explanation).join("");
  }
  return { server, school, built, must, allowRecords, stars, tides, ask, stored };
}
