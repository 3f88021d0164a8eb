/** A model is tested automatically, and features only get it for what it passed. */

import assert from "node:assert/strict";
import test, { after, beforeEach } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { startModelServer } from "#engines/language-models/testing/model-server.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { consentSlice } from "#slices/consent/slice.ts";
import { eachCourse } from "../../courses/testing.ts";
import { modelsForJob, modelTrial } from "../api.ts";
import { languageModelsSlice } from "../slice.ts";
import { passTrials } from "../testing.ts";

/** Asks the model to repeat each word. Like the tutor, it carries on if the model fails. */
function repeating(ability: string, needs: string[] = []) {
  return modelTrial({
    ability,
    title: ability,
    version: 1,
    needs,
    cases: [1, 2, 3].map((number) => `${ability} ${number}`),
    mistakesMax: 1,
    async check(text, { chat, signal }) {
      const request = {
        system: "Repeat.",
        messages: [{ role: "user", text }],
        tokensMax: 9,
        signal,
      } as const;
      return (await chat.text(request).catch(() => "")) === text ? null : "It said something else.";
    },
  });
}

const explain = repeating("explain");
const contributes = [repeating("grade", ["judge"]), explain, repeating("judge", ["explain"])];
const server = await startModelServer();
after(() => server.close());

interface Report {
  state: string;
  failure: JsonObject | null;
  trials: { outcome: string | null; tried: number; mistakes: string[] }[];
}

eachCourse("trials", [consentSlice, { ...languageModelsSlice, contributes }], (built) => {
  const admin = <Output>(name: string, input: JsonObject = {}) =>
    built().test.must<Output>(built().people.admin.token, `language-models.${name}`, input);
  const choose = (name: string) => admin("setServer", { kind: "chat", url: server.url, name });
  const asked = () => server.requests.map(({ text }) => text).filter((text) => text !== "Hello");
  async function settled(): Promise<Report> {
    // The first starts a test that is due, and the second runs it.
    for (const _round of [1, 2]) await built().test.kernel.settle();
    return admin<Report>("getTest");
  }
  /** What a feature and its page are told. */
  async function reason(ability: string) {
    const { test: school, people, course } = built();
    const { store, services } = school.kernel;
    const { courseId } = course;
    const models = await modelsForJob(
      { read: async (work) => (await store.read(work)).value, services, now: school.clock.now() },
      { personId: people.instructor.id, courseId, purpose: "test", ability },
    );
    const input = { courseId, ability };
    const page = await school.must<JsonObject>(
      people.instructor.token,
      "language-models.getCourseModel",
      input,
    );
    const isAllowed = page.reason === null;
    assert.deepEqual(
      [models.reason, models.can(ability), models.chat !== null],
      [page.reason, isAllowed, isAllowed],
    );
    return page.reason;
  }

  beforeEach(() => {
    server.reply = ({ text }) => text;
    server.requests.length = 0;
  });

  test("only what a model passes is switched on, and hopeless trials are skipped", async () => {
    server.reply = ({ text }) => (text.startsWith("judge") || text === "explain 2" ? "No." : text);
    await choose("small");
    assert.equal(await reason("explain"), "untested");
    assert.partialDeepStrictEqual(await settled(), {
      state: "done",
      trials: [
        { outcome: "passed", tried: 3, mistakes: ["It said something else."] },
        { outcome: "failed", tried: 2 },
        { outcome: "skipped", tried: 0 },
      ],
    });
    assert.deepEqual(asked(), ["explain 1", "explain 2", "explain 3", "judge 1", "judge 2"]);
    assert.deepEqual([await reason("explain"), await reason("grade")], [null, "failed_test"]);
  });

  onSqlite().test("results belong to one model, and count until a new test replaces them", async () => {
    await passTrials(built().test.kernel, { url: server.url, name: "known" }, ["judge"]);
    await choose("new");
    assert.equal(await reason("explain"), "untested");
    await choose("known");
    await settled();
    assert.deepEqual(asked(), []);
    await admin("startTest");
    assert.deepEqual([await reason("explain"), await reason("grade")], [null, "failed_test"]);
    await settled();
    assert.equal(await reason("grade"), null);
  });

  onSqlite().test(
    "an outage pauses the test instead of failing the model, and it continues automatically",
    async () => {
      server.reply = ({ text }) =>
        text === "judge 2" ? { status: 503, headers: { "retry-after": "60" } } : text;
      await choose("shaky");
      assert.partialDeepStrictEqual(await settled(), {
        state: "paused",
        failure: { kind: "down" },
        trials: [{ outcome: "passed" }, { outcome: null }, { outcome: null }],
      });
      server.reply = ({ text }) => text;
      built().test.clock.advance(60_000);
      assert.equal((await settled()).state, "done");
      assert.equal(asked().filter((text) => text === "explain 1").length, 1);
      assert.equal(await reason("grade"), null);
    },
  );

  onSqlite().test("a trial that has changed in a new release runs again automatically", async (t) => {
    await passTrials(built().test.kernel, { url: server.url, name: "upgraded" });
    await choose("upgraded");
    Object.assign(explain.trial, { version: 2 });
    t.after(() => Object.assign(explain.trial, { version: 1 }));
    server.reply = () => "No.";
    await settled();
    assert.deepEqual(asked(), ["explain 1", "explain 2"]);
    assert.equal(await reason("grade"), "failed_test");
  });

  onSqlite().test("credit that ends during the test pauses it, and the admin is told why", async () => {
    server.reply = ({ text }) =>
      text === "Hello"
        ? text
        : { status: 400, body: '{"error":{"message":"Your credit balance is too low."}}' };
    await choose("unpaid");
    assert.partialDeepStrictEqual(await settled(), { state: "paused", failure: { kind: "no_credit" } });
    assert.equal(await reason("explain"), "untested");
  });

  onSqlite().test("a hosted model that the school refuses isn't called", async () => {
    await admin("updateRules", { consent: "school" });
    await admin("setServer", {
      kind: "chat",
      url: server.url,
      name: "hosted",
      isHosted: true,
      inputPrice: 1,
      outputPrice: 1,
    });
    await settled();
    assert.deepEqual(server.requests, []);
  });
});
