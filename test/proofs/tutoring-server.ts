/**
 * A school and its tutoring server, as real processes. A question goes from a helper process through the main process
 * and gRPC to a model. The tutoring server is killed in the middle of an answer, and the school quotes until it's back.
 * Then the school has it download a model, and run that.
 */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { bareEnvironment } from "#app/testing/environment.ts";
import { eventually, serveTwo } from "#app/testing/two-processes.ts";
import { type SeenRequest, startModelServer } from "#engines/language-models/testing/model-server.ts";
import { tinyModel } from "#engines/language-models/testing/tiny-model.ts";
import { startHubMirror } from "#engines/model-files/testing/hub-mirror.ts";
import { explainTrial } from "#slices/tutor/trials/writing.ts";
import type { ProofOptions } from "./run.ts";

const main = join(import.meta.dirname, "../../src/app/main.ts");
const token = "t".repeat(32);
const fact = "A gnomon is the part of a sundial that casts the shadow";

/** A school tests its model before using it. This one passes the first trial only. */
export function explainsSundials({ text }: SeenRequest): string {
  const tried = explainTrial.trial.cases.find(({ question }) => text.includes(question));
  if (tried !== undefined) return `${tried.right[0]}: ${tried.course.split(". ")[0]}.`;
  return "It's the chunk of a sundial whose shadow you read.";
}

export async function prove({ print }: ProofOptions): Promise<void> {
  await using cleanUp = new AsyncDisposableStack();
  const folder = await mkdtemp(join(tmpdir(), "lyceum-tutor-"));
  cleanUp.defer(() => rm(folder, { recursive: true }));
  const model = await startModelServer(explainsSundials);
  cleanUp.defer(model.close);
  const hub = cleanUp.adopt(await startHubMirror(), (each) => each.close());
  await hub.add("maker/tiny/tiny.gguf", tinyModel());

  async function startTutor(port: number) {
    const child = spawn(process.execPath, [main, "serve", "--roles", "tutor", "--grpc-port", String(port)], {
      cwd: folder,
      env: {
        ...bareEnvironment,
        LYCEUM_TUTOR_TOKEN: token,
        LYCEUM_MODEL_URL: model.url,
        HF_ENDPOINT: hub.url,
      },
      stdio: ["ignore", "pipe", "inherit"],
    });
    cleanUp.defer(() => void child.kill("SIGKILL"));
    for await (const line of createInterface(child.stdout))
      return { child, port: Number(JSON.parse(line).grpc.port) };
    assert.fail("the tutoring server didn't start");
  }

  const first = await startTutor(0);
  const settings = { "tutor-url": `http://127.0.0.1:${first.port}`, "tutor-token": token };
  const { helper } = await serveTwo({ after: (close) => cleanUp.defer(close) }, settings);
  const { courseId } = (await helper.post("courses/create-course", { code: "A", term: "Now", title: "Time" }))
    .json;
  await helper.post("materials/create-page", {
    courseId,
    title: "Sundials",
    text: `${fact}.`,
    published: true,
  });
  await eventually(
    async () => (await helper.get(`search/search?text=gnomon&courseId=${courseId}`)).json.items?.length,
  );

  const isTested = async () => {
    const { state } = (await helper.get("language-models/get-test")).json;
    return state !== null && state !== "running";
  };
  await helper.post("language-models/start-test", {});
  await eventually(isTested);

  async function expect(outcome: string, when: string): Promise<void> {
    const startedAt = performance.now();
    const { text } = await helper.post("tutor/ask-llm", { courseId, question: "What is a gnomon?" });
    assert(text.includes(`"outcome":"${outcome}"`), `${when}: ${text}`);
    print(`${when}: ${outcome} in ${Math.round(performance.now() - startedAt)} ms`);
  }

  await expect("written", "with the tutoring server");
  model.reply = () => {
    first.child.kill("SIGKILL");
    return { text: "A gnomon", end: "hang" };
  };
  await expect("quoted", "killed during a call");
  await expect("quoted", "while it's down");
  model.reply = explainsSundials;
  const { child } = await startTutor(first.port);
  // An admin's test ends the pause after a failure.
  assert.match((await helper.post("language-models/test-server", {})).text, /"firstWordMs"/);
  await expect("written", "when it's back");
  assert.deepEqual(await readdir(folder), [], "the tutoring server stores nothing of the school");

  assert.equal((await helper.get("language-models/list-models")).json.machine.name, "Tutoring server");
  await helper.post("language-models/pull-model", { name: "maker/tiny/tiny.gguf" });
  const { trials } = await eventually(async () => {
    const test = (await helper.get("language-models/get-test")).json;
    return test.model === "tiny" && test.state === "done" ? test : null;
  });
  assert.partialDeepStrictEqual(
    trials,
    [{ ability: "explain", outcome: "failed" }],
    "the tiny model only writes nonsense",
  );
  assert.equal((await readdir(join(folder, "data/models"))).length, 1);
  print("the tutoring server downloaded a model, and it was tested there");
  child.kill("SIGTERM");
  assert.deepEqual(await once(child, "exit"), [0, null]);
}
