/** Draft captions from the users' view. `npm run prove -- transcription` does the same with a real model. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { serveForTest } from "#engines/outbound/testing.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { spokenCues } from "#engines/transcription/cues.ts";
import { silence } from "#engines/transcription/silence.ts";
import { consentSlice } from "#slices/consent/slice.ts";
import type { BuiltCourse, Persona } from "#slices/courses/fixtures.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { languageModelsSlice } from "#slices/language-models/slice.ts";
import { searchSlice } from "#slices/search/slice.ts";
import { buildMaterial } from "../fixtures.ts";
import { materialsSlice } from "../slice.ts";
import type { Transcript } from "./schema.ts";

/** A server that hears these segments in the first request, the next in the second, and so on. */
async function serveSpeech(built: BuiltCourse, isHosted: boolean, answers: [number, number, string][][]) {
  const requests: FormData[] = [];
  const server = await serveForTest(async (request) => {
    requests.push(await request.formData());
    const segments = (answers.shift() ?? []).map(([start, end, text]) => ({ start, end, text }));
    return Response.json({ text: "", language: "english", segments });
  });
  const input = { kind: "transcription", url: server.origin, name: "whisper-1", isHosted, inputPrice: 0.36 };
  await built.test.must(built.people.admin.token, "language-models.setServer", input);
  return { ...server, requests };
}

async function addRecording(built: BuiltCourse, seconds: number) {
  const { test: school, people } = built;
  const file = { fileName: "lecture.wav", bytes: silence(seconds).bytes };
  const { materialId } = await buildMaterial(built, { ...file, title: "Lecture", published: true });
  const as = <Output>(who: Persona, name: string, input: JsonObject = {}) =>
    school.must<Output>(people[who].token, `materials.${name}`, { materialId, ...input });
  async function transcript() {
    await school.kernel.settle();
    return (await as<{ transcript: Transcript | null }>("instructor", "getTranscript")).transcript;
  }
  return { as, transcript };
}

test("what a model writes when no one speaks is left out, and long cues are split", () => {
  const said = (...texts: string[]) =>
    spokenCues(
      texts.map((text, at) => ({ startMs: 5_000 * at, endMs: 5_000 * (at + 1), text })),
      { sound: { ...silence(0), durationMs: 30_000 }, language: "", terms: "tuple, modulo, traceback." },
    ).map(({ text }) => text);
  assert.deepEqual(said(" A trace", "back.", " Next."), ["A traceback.", "Next."]);
  assert.deepEqual(said("[BLANK_AUDIO]", "(music)", "♪", "Tuple, modulo.", "Yes.", "Yes."), ["Yes."]);
  assert.deepEqual(said("word ".repeat(30)), Array(2).fill("word ".repeat(15).trim()));
});

eachCourse("transcripts", [materialsSlice, searchSlice, consentSlice, languageModelsSlice], (built) => {
  test("a recording is transcribed in parts with the course's terms, and students find it once it's published", async () => {
    const { test: school, people } = built();
    await buildMaterial(built(), { published: true, bytes: Buffer.from("A **tuple** can't be changed.\n") });
    await school.kernel.settle();
    await using server = await serveSpeech(built(), false, [
      [
        [0, 4, "Welcome to the second lecture."],
        [110, 120, "A tubal is immu"],
      ],
      [[0, 12, "A tubal is immutable."]],
    ]);
    const { as, transcript } = await addRecording(built(), 130);
    const draft = await transcript();
    assert.deepEqual(
      draft?.cues.map(({ startMs, text }) => [Math.round(startMs / 1_000), text]),
      [
        [0, "Welcome to the second lecture."],
        [110, "A tubal is immutable."],
      ],
    );
    assert.deepEqual(
      server.requests.map((request) => [request.get("prompt"), request.get("language")]),
      [
        ["tuple.", null],
        ["tuple.", "en"],
      ],
    );
    type Found = { items: { places: { place: string }[] }[] };
    const places = async () =>
      (await school.must<Found>(people.student.token, "search.search", { text: "immutable" })).items.length;
    assert.equal(await places(), 0);
    await assert.rejects(as("student", "getTranscript"), /Only people who teach/);

    const corrections = [{ cue: 1, text: "A tuple is immutable." }];
    await as("instructor", "saveTranscript", { version: 1, corrections, publish: true });
    await assert.rejects(as("instructor", "saveTranscript", { version: 1 }), /changed the captions/);
    await as("instructor", "saveTranscript", { version: 2, publish: true });
    assert.equal((await transcript())?.state, "published");
    assert.equal(await places(), 1);
    assert.equal((await as<{ captions: [] }>("student", "getMaterial")).captions.length, 1);
  });

  onSqlite().test(
    "a hosted server only gets a recording on request, with a record, and silence gives no captions",
    async () => {
      const { test: school, people } = built();
      await using server = await serveSpeech(built(), true, [[[0, 2, "Thank you."]]]);
      const { as, transcript } = await addRecording(built(), 10);
      assert.equal(await transcript(), null);
      await as("instructor", "startTranscript", { terms: `${people.student.name}, modulo` });
      assert.partialDeepStrictEqual(await transcript(), { state: "failed", problem: "no_speech" });
      assert.match(String(server.requests[0]?.get("prompt")), /modulo/);
      assert(!String(server.requests[0]?.get("prompt")).includes(people.student.name));
      assert.partialDeepStrictEqual(
        await school.must(people.admin.token, "language-models.listRequests", {}),
        {
          items: [{ kind: "transcription", prompt: "10 s of sound" }],
        },
      );
      await school.must(people.instructor.token, "language-models.setConsent", { consent: "school" });
      await assert.rejects(as("instructor", "startTranscript"), /don't allow this server/);
    },
  );
});
