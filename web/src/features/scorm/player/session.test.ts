/** The data models of SCORM 1.2 and 2004, element by element, over several visits. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { hasEndedTry, type Launch, type Value } from "./protocol.ts";
import { runtime12 } from "./runtime-12.ts";
import { runtime2004 } from "./runtime-2004.ts";
import { startSession } from "./session.ts";

type Elements = Record<string, string>;

const fullName = (name: string) => (name.startsWith("adl.") ? name : `cmi.${name}`);
const listOf = (elements: Elements) =>
  Object.entries(elements).map(([name, value]) => ({ name: fullName(name), value }));
const under = (prefix: string, elements: Elements) =>
  Object.fromEntries(Object.entries(elements).map(([name, value]) => [`${prefix}.${name}`, value]));
const many = (count: number, each: (at: number) => Elements): Elements =>
  Object.assign({}, ...Array.from({ length: count }, (_, at) => each(at)));

const plain = {
  path: "",
  title: "",
  learnerId: "7",
  learnerName: "Mira",
  launchData: "easy",
  passingScore: null,
  status: "in_progress",
  given: [],
};
const score = { raw: "8", min: "0", max: "10" };

/** Returns a function for each visit, in which the part expects some values and then sets some. */
function lesson(open: typeof runtime12 | typeof runtime2004, launch: Partial<Launch> = {}) {
  let values: Value[] = [];
  return async (expected: Elements, set: Elements = {}, end: "lmsFinish" | "lmsCommit" = "lmsFinish") => {
    const runtime = open();
    const { api } = runtime;
    startSession(runtime, { ...plain, values, ...launch }, (changed) => {
      values = changed;
    });
    api.lmsInitialize();
    for (const { name, value } of listOf(expected))
      assert.deepEqual([name, api.lmsGetValue(name), api.lmsGetLastError()], [name, value, "0"]);
    for (const { name, value } of listOf(set)) assert.equal(api.lmsSetValue(name, value), "true", name);
    api[end]();
    await Promise.resolve();
    return values;
  };
}

test("SCORM 1.2 gets back all that it saved", async () => {
  const given = under("student_data", { max_time_allowed: "00:30:00", time_limit_action: "exit,message" });
  const visit = lesson(runtime12, { passingScore: 0.875, given: listOf(given) });
  const core = {
    student_id: "7",
    student_name: "Mira",
    credit: "credit",
    lesson_mode: "normal",
    lesson_status: "not attempted",
    entry: "ab-initio",
  };
  const saved = {
    ...under("core", { lesson_location: "2", lesson_status: "incomplete", ...under("score", score) }),
    ...under("objectives.0", { id: "bogs", status: "passed", ...under("score", score) }),
    ...under("student_preference", { audio: "50", language: "es", speed: "-10", text: "1" }),
    suspend_data: "page=9;".repeat(3_000),
    comments: "Hard. ",
  };
  await visit(
    {
      ...under("core", core),
      ...given,
      "student_data.mastery_score": "87.5",
      launch_data: "easy",
      comments_from_lms: "",
    },
    {
      ...saved,
      ...under("interactions.0", {
        id: "q",
        type: "choice",
        student_response: "a",
        "objectives.0.id": "bogs",
      }),
    },
  );
  await visit(
    { ...saved, "interactions._count": "1", "interactions.0.objectives._count": "1" },
    { comments: "Fun." },
  );
  await visit({ comments: "Hard. Fun." });
  await lesson(runtime12, { status: "passed", values: listOf({ "core.lesson_status": "completed" }) })({
    "core.lesson_status": "passed",
  });
});

test("SCORM 2004 gets back all that it saved", async () => {
  const given = {
    max_time_allowed: "PT1H",
    time_limit_action: "exit,message",
    completion_threshold: "0.5",
    "objectives.0.id": "bogs",
    "adl.data.0.id": "notes",
  };
  const visit = lesson(runtime2004, { passingScore: 0.9, given: listOf(given) });
  const measures = { progress_measure: "0.5", ...under("score", { ...score, scaled: "0.8" }) };
  const timestamp = "2026-01-02T03:04:05";
  const answer = {
    type: "fill-in",
    timestamp,
    weighting: "1",
    learner_response: "sphagnum",
    result: "correct",
    latency: "PT5S",
    description: "Moss",
    "objectives.0.id": "bogs",
    "correct_responses.0.pattern": "sphagnum",
  };
  const saved = {
    ...measures,
    ...under("objectives.0", {
      ...measures,
      success_status: "passed",
      completion_status: "completed",
      description: "Bogs",
    }),
    ...under("learner_preference", {
      audio_level: "0.5",
      language: "es",
      delivery_speed: "2",
      audio_captioning: "1",
    }),
    ...many(250, (at) => under(`interactions.${at}`, { id: `q${at}`, ...answer })),
    ...many(12, (at) =>
      under(`comments_from_learner.${at}`, { comment: `Note ${at}`, location: "2", timestamp }),
    ),
    location: "2",
    suspend_data: "",
    "adl.data.0.store": "peat",
  };
  await visit(
    {
      ...given,
      learner_id: "7",
      learner_name: "Mira",
      credit: "credit",
      mode: "normal",
      launch_data: "easy",
      scaled_passing_score: "0.9",
      "comments_from_lms._count": "0",
    },
    saved,
  );
  await visit({
    ...saved,
    "interactions._count": "250",
    completion_status: "completed",
    success_status: "failed",
  });
});

test("the times of all visits add up, also of one that was cut off", async () => {
  const old = lesson(runtime12);
  await old({ "core.total_time": "00:00:00" }, { "core.session_time": "00:20:00" });
  await old({}, { "core.session_time": "00:25:00" }, "lmsCommit");
  await old({});
  await old({ "core.total_time": "00:45:00" });
  const visit = lesson(runtime2004);
  await visit({ total_time: "PT0H0M0S" }, { session_time: "PT40M" });
  await visit({}, { session_time: "PT25M" });
  await visit({ total_time: "PT1H5M" });
});

test("how a visit ends decides how the next one begins", async () => {
  const old = lesson(runtime12);
  await old({}, { "core.exit": "suspend" });
  await old({ "core.entry": "resume" });
  await old({ "core.entry": "" }, {}, "lmsCommit");
  assert.equal(hasEndedTry(await old({ "core.entry": "resume" }, { "core.exit": "logout" })), false);
  const visit = lesson(runtime2004);
  await visit({ entry: "ab-initio" }, { exit: "normal", "adl.nav.request": "suspendAll" });
  assert.equal(hasEndedTry(await visit({ entry: "resume" }, { exit: "normal" })), true);
});

test("too many answers don't cost the score", async () => {
  const answers = many(200, (at) => ({ [`interactions.${at}.student_response`]: "x".repeat(4_000) }));
  const values = await lesson(runtime12)({}, { ...answers, "core.score.raw": "80" });
  assert.ok(values.length < 100);
  assert.partialDeepStrictEqual(values, listOf({ "core.score.raw": "80" }));
});
