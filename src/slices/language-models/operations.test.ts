/** What reaches a model server, what it costs, and what admins see of it. */

import assert from "node:assert/strict";
import test, { after, beforeEach } from "node:test";
import { z } from "zod";
import type { JsonObject } from "#base/json.ts";
import { Unavailable } from "#engines/errors.ts";
import { failuresMax } from "#engines/language-models/breaker.ts";
import { ModelFailure } from "#engines/language-models/port.ts";
import { startModelServer } from "#engines/language-models/testing/model-server.ts";
import { tablesOf } from "#engines/store/port.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { personOf, signedIn } from "#kernel/declare/policy.ts";
import { consentSlice } from "#slices/consent/slice.ts";
import type { Persona } from "../courses/fixtures.ts";
import { eachCourse } from "../courses/testing.ts";
import { modelCommands, modelsFor, modelsForJob } from "./api.ts";
import { defaultRules, requestRetentionMs } from "./schema.ts";
import { languageModelsSlice } from "./slice.ts";
import { type LanguageModelsTables, operation } from "./tables.ts";

/** A feature that searches, calls the model `calls` times in parallel, and can leave after the first word. */
const feature = operation({
  name: "language-models.tryFeature",
  summary: "Uses a model.",
  kind: "stream",
  deadlineMs: 60_000,
  input: z.strictObject({
    courseId: z.string(),
    text: z.string(),
    calls: z.int().default(1),
    leaves: z.boolean().optional(),
  }),
  chunks: { text: z.string() },
  policy: signedIn,
  commands: modelCommands,
  async *handle(context) {
    const { signal, actor } = context;
    const { courseId, text, calls, leaves } = context.input;
    const { chat, webSearch, reason, budgetNote, consentNote } = await modelsFor(context, {
      personId: personOf(actor).personId,
      courseId,
      purpose: "test",
    });
    if (chat === null) return yield { text: budgetNote ?? consentNote ?? `${reason}` };
    const messages = [{ role: "user", text, images: [{ mediaType: "image/png", base64: "AAAA" }] }] as const;
    const request = { prompt: "test@1", system: "Be brief.", messages, tokensMax: 500, signal };
    try {
      for (const { url } of (await webSearch?.(text, signal)) ?? []) yield { text: `${url} ` };
      if (leaves) for await (const chunk of chat.stream(request)) return yield { text: chunk.type };
      yield { text: (await Promise.all(Array.from({ length: calls }, () => chat.text(request)))).join(" ") };
    } catch (error) {
      if (!(error instanceof ModelFailure)) throw error;
      yield { text: error.kind };
    }
  },
});

const server = await startModelServer();
after(() => server.close());
const local = { kind: "chat", url: server.url, name: "test-model" };
/** A finished call costs 0.01, and reserves 1, half of it for thoughts. */
const hosted = { ...local, isHosted: true, inputPrice: 0, outputPrice: 1_000 };

/** Otherwise saving a model would start its test. */
const withoutTrials = languageModelsSlice.contributes.filter((each) => !("trial" in each));

eachCourse(
  "language-models",
  [
    consentSlice,
    {
      ...languageModelsSlice,
      contributes: withoutTrials,
      operations: [...languageModelsSlice.operations, feature],
    },
  ],
  (built) => {
    const admin = <Output>(name: string, input: JsonObject = {}) =>
      built().test.must<Output>(built().people.admin.token, `language-models.${name}`, input);
    const consent = (choice: string, who: Persona = "student") =>
      built().test.must(built().people[who].token, "language-models.setConsent", { consent: choice });
    const thisMonth = async () => (await admin<{ months: JsonObject[] }>("getUsage")).months[0];
    const sent = async () => (await admin<{ items: JsonObject[] }>("listRequests")).items;
    /** Always with the same idempotency key, which must not make an answer free. */
    async function ask(input: JsonObject = {}, who: Persona = "student"): Promise<string> {
      const { test: school, people, course } = built();
      const asked = { courseId: course.courseId, text: "Why?", ...input };
      const chunks = await school.must<{ text: string }[]>(people[who].token, feature.name, asked, {
        key: "same",
      });
      return chunks.map(({ text }) => text).join("");
    }

    beforeEach(async () => {
      built().test.clock.advance(31 * 24 * 3_600_000);
      server.reply = () => "Yes.";
      server.requests.length = 0;
      server.searches.length = 0;
      await Promise.all([
        admin("updateRules", defaultRules),
        consent("any"),
        consent("any", "classmate"),
        ...["chat", "search"].map((kind) => admin("removeServer", { kind })),
      ]);
    });

    onSqlite().test("the school's own model gets everything, and nothing is recorded", async () => {
      assert.equal(await ask(), "not_set_up");
      await admin("setServer", { ...local, url: new URL(server.url).origin });
      assert.equal(await ask({ text: "I'm Fritz" }), "Yes.");
      assert.match(JSON.stringify(server.requests[0]?.body), /I'm Fritz.*image_url/);
      assert.deepEqual(await sent(), []);
    });

    test("a hosted model gets no names or photos, and admins see what it got but not from whom", async () => {
      const { student } = built().people;
      await admin("setServer", hosted);
      server.reply = ({ text }) => text;
      const text = `${student.email} is ${student.name}, a friend of ines`;
      assert.equal(await ask({ text }), text);
      const content = "[EMAIL_1] is [NAME_2] [NAME_3], a friend of [NAME_4]";
      assert.partialDeepStrictEqual(server.requests[0]?.body.messages, [{ content }]);
      await admin("updateRules", { keepsText: true });
      await ask({ text });
      const [second, first] = await sent();
      assert.partialDeepStrictEqual(first, {
        host: new URL(server.url).host,
        prompt: "test@1",
        removed: 4,
        text: null,
      });
      assert.equal(second?.text, `${server.requests[1]?.system}\n\n${content}`);
      assert(!JSON.stringify(second).includes(student.id));
      built().test.clock.advance(requestRetentionMs + 1);
      await built().test.kernel.settle();
      assert.deepEqual(await sent(), []);
    });

    onSqlite().test(
      "a web search gets no names, and needs consent even next to the school's own model",
      async () => {
        await admin("setServer", local);
        server.results = ["https://sky.example/", "javascript:alert(1)"].map((url) => ({
          title: "Sky",
          url,
          text: "Blue",
        }));
        for (const name of ["searxng", "brave"]) {
          await admin("setServer", { kind: "search", url: server.url, name, apiKey: "k" });
          assert.equal(await ask({ text: "Olu asks why" }), "https://sky.example/ Yes.");
        }
        await consent("school");
        assert.equal(await ask(), "Yes.");
        assert.deepEqual(
          server.searches.map(({ query }) => query),
          ["asks why", "asks why"],
        );
        assert.equal(server.searches[1]?.headers["x-subscription-token"], "k");
        assert.partialDeepStrictEqual((await sent())[0], { kind: "search", removed: 1 });
      },
    );

    test("a student and the school can refuse", async () => {
      await admin("setServer", hosted);
      await consent("school");
      assert.equal(await ask(), "student_refused");
      await admin("updateRules", { consent: "school" });
      assert.equal(await ask({}, "classmate"), "school_refused");
      await admin("setServer", local);
      await consent("none");
      assert.deepEqual([await ask(), await ask({}, "classmate")], ["student_refused", "Yes."]);
      assert.equal(server.requests.length, 1);
    });

    onSqlite().test(
      "a student is asked before a provider gets their words, but not for the school's own model",
      async () => {
        const { test: school, people, course } = built();
        await admin("setServer", hosted);
        assert.match(await ask({}, "instructor"), /allow hosted models/);
        const { services, store } = school.kernel;
        const run = { services, now: school.clock.now() };
        const reasonForJob = async (personId: string) =>
          (
            await modelsForJob(
              { ...run, read: async (work) => (await store.read(work)).value },
              { personId, courseId: course.courseId, purpose: "test" },
            )
          ).reason;
        assert.equal(
          await reasonForJob(people.instructor.id),
          null,
          "staff needn't be asked about their materials",
        );
        assert.equal(await reasonForJob(people.former.id), "student_refused");
        assert.deepEqual(server.requests, []);
        await admin("setServer", local);
        assert.equal(await ask({}, "instructor"), "Yes.");
      },
    );

    onSqlite().test("a hosted model gets its list price, and an unknown price is asked for", async () => {
      const listed = { kind: "chat", url: "https://api.anthropic.com/v1", name: "claude-sonnet-4-6" };
      assert.partialDeepStrictEqual(await admin("setServer", listed), {
        inputPrice: 3,
        outputPrice: 15,
        cachedPrice: 0.3,
      });
      const isAsked = (input: JsonObject) =>
        assert.rejects(admin("setServer", input), /Enter the provider's price/);
      await isAsked({ ...listed, name: "unheard-of" });
      await isAsked({ ...listed, url: "https://gateway.example.com/v1" });
      await isAsked({ ...local, isHosted: true, inputPrice: 1 });
      await isAsked({ ...local, isHosted: true, kind: "transcription" });
      await admin("updateRules", { currency: "EUR" });
      await isAsked(listed);
    });

    onSqlite().test(
      "a question that finds the account without credit doesn't count against the student",
      async () => {
        await admin("setServer", { ...hosted, name: "unpaid" });
        server.reply = () => ({
          status: 400,
          body: '{"error":{"message":"Your credit balance is too low."}}',
        });
        assert.equal(await ask(), "no_credit");
        assert.partialDeepStrictEqual(await thisMonth(), { answers: 0, cost: 0 });
      },
    );

    test("a key is stored nowhere in the clear, and never goes to another address", async () => {
      const { test: school, people } = built();
      const saved = await school.must(
        people.admin.token,
        "language-models.setServer",
        { ...hosted, apiKey: "sk-secret" },
        { key: "k" },
      );
      const { value: stored } = await school.kernel.store.read(async (database) => {
        const all = (table: string) =>
          tablesOf<Record<string, JsonObject>>(database).selectFrom(table).selectAll().execute();
        return [
          await all("language_model_servers"),
          await all("idempotency_records"),
          await all("audit_entries"),
        ];
      });
      assert.doesNotMatch(JSON.stringify([saved, stored, await admin("getSettings")]), /sk-secret/);
      await admin("setServer", { ...hosted, name: "another" });
      await ask();
      const moved = { ...hosted, url: server.url.replace("127.0.0.1", "localhost") };
      server.reply = () => ({ status: 400 });
      await admin("testServer", { candidate: moved });
      await admin("setServer", moved);
      await ask();
      assert.deepEqual(
        server.requests.map(({ headers }) => headers.authorization),
        ["Bearer sk-secret", undefined, undefined],
      );
    });

    test("public addresses count as hosted, and unsafe ones are refused", async () => {
      for (const change of [{ url: "https://api.example.com/v1" }, { name: "gpt-oss:120b-cloud" }])
        assert.partialDeepStrictEqual(
          await admin("setServer", { ...local, ...change, inputPrice: 1, outputPrice: 1 }),
          { isHosted: true },
        );
      for (const url of [
        "file:///etc/passwd",
        "http://api.example.com",
        "https://a:b@example.com",
        "https://example.com?key=1",
      ])
        await assert.rejects(admin("setServer", { ...local, url }), /https:/);
    });

    test("parallel questions can't exceed the daily limits of a student or a course", async () => {
      await admin("setServer", local);
      await admin("updateRules", { studentAnswers: 2, courseAnswers: 3 });
      const answered = async (who: Persona) =>
        (await Promise.all([1, 2, 3].map(() => ask({ calls: 2 }, who)))).filter(
          (text) => text === "Yes. Yes.",
        ).length;
      assert.deepEqual([await answered("student"), await answered("classmate")], [2, 1]);
      assert.equal(await ask(), "limit_reached");
      built().test.clock.advance(24 * 3_600_000);
      assert.equal(await ask(), "Yes.");
    });

    onSqlite().test("a finished call costs what it used, and a canceled one its reservation", async () => {
      await admin("setServer", hosted);
      await ask();
      await ask({ leaves: true });
      assert.partialDeepStrictEqual(await thisMonth(), { answers: 2, cost: 1.01 });
      assert.equal(await ask(), "own_budget");
      await admin("updateRules", { studentBudget: 1 });
      assert.equal(await ask(), new ModelFailure("own_budget").message);
      for (const budget of ["courseBudget", "schoolBudget"]) {
        await admin("updateRules", defaultRules);
        await admin("updateRules", { [budget]: 1 });
        assert.equal(await ask({}, "classmate"), "limit_reached");
      }
      assert.equal(server.requests.length, 2);
    });

    test("a school can add each student's budget to its own", async () => {
      await admin("setServer", hosted);
      await admin("updateRules", { courseBudget: 0, schoolBudget: 0, addsStudentBudgets: true });
      assert.deepEqual([await ask(), await ask({}, "classmate")], ["Yes.", "Yes."]);
      await admin("updateRules", { addsStudentBudgets: false });
      assert.equal(await ask(), "limit_reached");
    });

    test("courses that use the model share the school's budget by their size", async () => {
      const { test: school } = built();
      await admin("setServer", hosted);
      await admin("updateRules", { schoolBudget: 4.2 });
      assert.equal(await ask(), "Yes.");
      const month = String((await thisMonth())?.month);
      const otherCourseHas = (students: number) =>
        school.kernel.store.write(async ({ database }) => {
          const counts = { answers: 1, cost: 1, day: `${month}-01`, day_answers: 1, students };
          await tablesOf<LanguageModelsTables>(database)
            .insertInto("language_model_usage")
            .values({ id: `${month}:other`, month, person_id: null, course_id: "other", ...counts })
            .onConflict((conflict) => conflict.column("id").doUpdateSet(counts))
            .execute();
        });
      // This course counts as 10 students, and a call reserves 1.
      await otherCourseHas(30);
      assert.equal(await ask(), "Yes.");
      await otherCourseHas(40);
      assert.equal(await ask(), "not_allowed");
      await admin("updateRules", { courseBudget: 2 });
      assert.equal(await ask(), "Yes.");
    });

    test("a server that is down costs nothing and is left alone, until an admin tests it", async () => {
      await admin("setServer", hosted);
      server.reply = () => ({ status: 503, headers: { "retry-after": "60" } });
      for (let call = 0; call <= failuresMax; call++) assert.equal(await ask(), "down");
      assert.equal(server.requests.length, failuresMax);
      assert.partialDeepStrictEqual(await thisMonth(), { answers: 0, cost: 0 });
      server.reply = ({ body }) =>
        body.response_format === undefined ? "Blue light scatters." : { json: { city: "Paris" } };
      assert.partialDeepStrictEqual(await admin("testServer"), [
        { speed: { sample: "Blue light scatters." } },
        { window: { tokens: 32_000, source: "assumed" } },
        { cost: { perThousandAnswers: 500 } },
        { ability: { name: "json", works: true } },
        { ability: { name: "tools", works: false } },
        { ability: { name: "images", works: false } },
      ]);
    });

    onSqlite().test("a job has no daily limit, and leaves a part of the budget for the tutor", async () => {
      const { test: school, people, course } = built();
      await admin("setServer", hosted);
      await admin("updateRules", {
        ...defaultRules,
        studentAnswers: 1,
        courseAnswers: 1,
        schoolBudget: 1.27,
      });
      const forJob = (command = school.kernel.services.command) =>
        modelsForJob(
          {
            read: async (work) => (await school.kernel.store.read(work)).value,
            services: { ...school.kernel.services, command },
            now: school.clock.now(),
          },
          { personId: people.student.id, courseId: course.courseId, purpose: "test" },
        );
      const request = {
        system: "Be brief.",
        messages: [],
        tokensMax: 500,
        signal: new AbortController().signal,
      };
      const call = async () => (await forJob()).chat?.text(request);
      const onFullDisk = await forJob(() => Promise.reject(new Unavailable("The disk is full.")));
      await assert.rejects(
        async () => onFullDisk.chat?.text(request),
        Unavailable,
        "it isn't the model's fault",
      );
      assert.deepEqual([await call(), await call()], ["Yes.", "Yes."]);
      await assert.rejects(call(), { kind: "not_allowed" });
      assert.equal(await ask(), "Yes.");
      await consent("school");
      assert.equal((await forJob()).reason, "student_refused");
    });
  },
);
