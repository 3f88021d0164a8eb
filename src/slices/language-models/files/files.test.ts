/** From an admin's click to an answer from a model file, on the real runtime. */

import assert from "node:assert/strict";
import { readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import test, { type TestContext } from "node:test";
import { setTimeout } from "node:timers/promises";
import type { JsonObject } from "#base/json.ts";
import { tinyAdapter, tinyModel } from "#engines/language-models/testing/tiny-model.ts";
import type { Machine } from "#engines/model-files/port.ts";
import { startHubMirror } from "#engines/model-files/testing/hub-mirror.ts";
import type { Store } from "#engines/store/port.ts";
import { eachEngine } from "#engines/store/testing/each-engine.ts";
import { migrationsOf } from "#kernel/tables.ts";
import { openTestKernel, personToken } from "#kernel/testing.ts";
import { consentSlice } from "#slices/consent/slice.ts";
import { coursesTaughtBy } from "../../courses/api.ts";
import { coursesSlice } from "../../courses/slice.ts";
import { identitySlice } from "../../identity/slice.ts";
import { modelTrial } from "../api.ts";
import { languageModelsSlice } from "../slice.ts";
import { machineProblem, recommendedModel, sourceNamed } from "./catalog.ts";

const name = "smollm2-1.7b";

interface Listed {
  name: string;
  state: string;
  downloads: { bytesDone: number; problem: string | null }[];
  adapter: { isReady: boolean } | null;
}

/** It reports the model's answer as a mistake, so that tests can see which model was tested. */
const speaking = modelTrial({
  ability: "speak",
  title: "Speak",
  version: 1,
  cases: ["Hi"],
  mistakesMax: 1,
  check: async (text, { chat, signal }) =>
    encodeURIComponent(
      await chat.text({
        system: "",
        messages: [{ role: "user", text }],
        tokensMax: 20,
        mayBeCut: true,
        signal,
      }),
    ),
});
const others = [identitySlice({ coursesTaughtBy }), coursesSlice, consentSlice];

async function openSchool(t: TestContext, options: { store?: Store; isTested?: true }) {
  const hub = await startHubMirror();
  await hub.add("HuggingFaceTB/SmolLM2-1.7B-Instruct-GGUF/smollm2-1.7b-instruct-q4_k_m.gguf", tinyModel());
  const slices = [...others, { ...languageModelsSlice, contributes: options.isTested ? [speaking] : [] }];
  const school = await openTestKernel({ ...options, slices, modelHub: hub.url });
  t.after(() => school.close().then(hub.close));
  const admin = <Output = JsonObject>(operation: string, input: JsonObject = {}) =>
    school.must<Output>(personToken("ada", "admin"), `language-models.${operation}`, input);
  /** Runs the background work until the model's entry is as expected. */
  async function until(isReached: (model: Listed) => unknown): Promise<void> {
    for (;;) {
      await school.kernel.settle();
      const model = (await admin<{ models: Listed[] }>("listModels")).models.find(
        (each) => each.name === name,
      );
      if (model !== undefined && isReached(model)) return;
      await setTimeout(2);
    }
  }
  const folder = join(school.folder, "models");
  return { hub, school, admin, until, folder };
}

eachEngine("model files", (engine) => {
  test("a download shows its progress and its problems, and can be canceled and repeated", async (t) => {
    const closing: (() => Promise<void>)[] = [];
    const migrations = migrationsOf([...others, languageModelsSlice]);
    const store = await engine.open({ after: (close) => closing.push(close) }, { migrations });
    const { hub, school, admin, until, folder } = await openSchool(t, { store });
    for (const close of closing) t.after(close);
    await admin("setServer", { kind: "chat", url: "http://127.0.0.1:1", name: "earlier" });
    await assert.rejects(admin("pullModel", { name: "qwen2.5-1.5b" }), /doesn't have this file/);
    await assert.rejects(admin("pullModel", { name: "gpt" }), /Choose one of .*phi-3-mini/);

    hub.faults.push("stall", "corrupt");
    await admin("pullModel", { name });
    await until(({ downloads }) => downloads[0]?.bytesDone === tinyModel().length / 2);
    await admin("deleteModel", { name });
    await until(({ state }) => state === "available");
    assert.deepEqual(await readdir(folder), []);

    await admin("pullModel", { name });
    await until(({ downloads }) => downloads[0]?.problem?.includes("damaged"));
    assert.equal((await admin("getTest")).model, "earlier");
    school.clock.advance(1);
    await admin("pullModel", { name });
    await until(({ state, downloads }) => state === "in_use" && downloads.length === 0);
    assert.equal((await admin("getTest")).model, "SmolLM2 1.7B");

    // Like a node that joins later, or a school that was restored.
    await rm(folder, { recursive: true });
    await until(({ downloads }) => downloads.length === 1);
    await until(({ downloads }) => downloads.length === 0);
    assert.equal((await readdir(folder)).length, 1);

    await admin("setServer", { kind: "chat", url: "http://127.0.0.1:1", name: "later" });
    await until(({ state }) => state === "downloaded");
  });
});

test("a downloaded model is tested automatically, and again with its adapter", async (t) => {
  const { school, admin, until } = await openSchool(t, { isTested: true });
  const setAdapter = async (bytes: Buffer) =>
    admin("setAdapter", { uploadId: await school.upload("person:ada", "school.gguf", bytes) });
  const answer = async () =>
    (await admin<{ trials: { mistakes: string[] }[] }>("getTest")).trials[0]?.mistakes[0];
  await assert.rejects(setAdapter(tinyAdapter()), /needs a model that Lyceum has downloaded/);
  await admin("pullModel", { name });
  await until(({ state }) => state === "in_use");
  await school.kernel.settle();
  const plain = await answer();
  assert(plain);

  await assert.rejects(setAdapter(tinyModel()), /isn't a LoRA adapter/);
  await setAdapter(tinyAdapter());
  await until(({ adapter }) => adapter?.isReady);
  await school.kernel.settle();
  assert(![plain, undefined].includes(await answer()));
  await admin("removeAdapter");
  assert.equal(await answer(), plain);
});

test("the recommendation fits the machine, and a model that doesn't is refused", () => {
  const machine = (gigabytes: number, cores: number): Machine => ({
    id: "",
    name: "",
    memoryBytes: gigabytes * 1e9,
    cores,
    freeDiskBytes: 3e9,
    folderFiles: [],
  });
  const machines = [machine(2, 2), machine(3, 2), machine(64, 4), machine(8, 8), machine(16, 16)];
  assert.deepEqual(
    machines.map((each) => recommendedModel("chat", each)?.name),
    [undefined, "qwen2.5-1.5b", "smollm2-1.7b", "phi-3-mini", "qwen3-8b"],
  );
  assert.match(
    machineProblem(machine(4, 2), "phi-3-mini", 2.4e9) ?? "",
    /4.3 GB of memory.* can spare 3.0 GB/,
  );
  assert.match(machineProblem(machine(64, 2), "any.gguf", 5e9) ?? "", /disk doesn't have 5.0 GB/);
});

test("a model's name can't lead out of the folder or the repository", () => {
  for (const unsafe of ["../a.gguf", "/etc/a.gguf", "a/b/../../c.gguf", "..\\a.gguf", "a/b/config.json"])
    assert.equal(sourceNamed(unsafe), null, unsafe);
  assert.deepEqual(sourceNamed("a/b/q4/c.gguf"), { repository: "a/b", fileName: "q4/c.gguf" });
});
