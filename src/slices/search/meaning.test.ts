/** Search and retrieval with the real embedding model. All tests share one, because each start takes a second. */

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { after, test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { present } from "#base/assert.ts";
import { ManualClock } from "#base/clock.ts";
import { builtInModel } from "#engines/embedder/built-in.ts";
import { idleMs, openEmbedder, restMs } from "#engines/embedder/open.ts";
import { gpuOf } from "#engines/llama/build.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { activitiesSlice } from "#slices/activities/slice.ts";
import { coursesTaughtBy } from "../courses/api.ts";
import { buildCourse, type Persona } from "../courses/fixtures.ts";
import { coursesSlice } from "../courses/slice.ts";
import { identitySlice } from "../identity/slice.ts";
import { materialsSlice } from "../materials/slice.ts";
import { neighborsOf, retrieve, type Search, stillReadable } from "./api.ts";
import { searchSlice } from "./slice.ts";

const clock = new ManualClock();
const embedder = openEmbedder(builtInModel, { clock, threads: 1 });
const slices = [
  identitySlice({ coursesTaughtBy }),
  coursesSlice,
  activitiesSlice,
  materialsSlice,
  searchSlice,
];
const school = await openTestKernel({ slices, embedder });
after(() => Promise.all([school.close(), embedder.close()]));
const { kernel, must } = school;
const { people, course } = await buildCourse(school);
const { courseId } = course;

async function addFile(title: string, text: string, published = true) {
  const { id, token } = people.instructor;
  const uploadId = await school.upload(`person:${id}`, `${title}.md`, Buffer.from(text));
  const input = { courseId, title, published, uploadId };
  return (await must<{ materialId: string }>(token, "materials.courseMaterialUpload", input)).materialId;
}

/** Once to read the files, and once for their vectors. */
const settle = () => kernel.settle().then(kernel.settle);
const searchAs = (as: Persona): Search => ({
  ...kernel.services,
  read: async (work) => (await kernel.store.read(work)).value,
  actor: JSON.parse(people[as].token) as Actor,
  now: school.clock.now(),
});
const ask = (question: string, as: Persona = "student") =>
  retrieve(searchAs(as), { courseId, question, kinds: ["material"], limit: 2 });
const searchBox = async (text: string) =>
  (await must<{ items: { title: string }[] }>(people.student.token, "search.search", { text })).items.map(
    ({ title }) => title,
  );

await addFile("Loops", "# While\n\nAn infinite loop repeats forever.\n\n# Break\n\nIt leaves at x² = 4.");
await addFile("Plants", "Leaves turn sunlight into sugar, even in a house. This is photosynthesis.");
await settle();

test("a question in other words finds its passage, and one about something else stays below the gate", async () => {
  const { passages, relevance, gate, isIndexing } = await ask("my program never stops running");
  assert.deepEqual([passages[0]?.heading, isIndexing], ["While", false]);
  assert(Number(relevance) >= Number(gate?.answer));
  assert(((await ask("who won the world cup?")).relevance ?? 1) < Number(gate?.closest));
  const { before, after: next } = await neighborsOf(kernel.services, present(passages[0], "a passage"));
  assert.deepEqual([before, next?.text], [null, "It leaves at x² = 4."]);
});

test("the search box finds meaning and typos, but nothing for nonsense or a missing phrase", async () => {
  for (const text of ["how do trees get energy", "fotosynthesis photosinthesis", "photosy"])
    assert.deepEqual(await searchBox(text), ["Plants"], text);
  for (const text of ["xqzzyk", "asdf qwer", "???", "地球", '"trees get energy"', "the xqzzyk"])
    assert.deepEqual(await searchBox(text), [], text);
});

test("typos are corrected, but not real words that the course doesn't have", async () => {
  assert.equal((await ask("What is an infinte looop?")).corrected, "What is an infinite loop?");
  assert.equal((await ask("What is a horse?")).corrected, null);
});

test("a question in another language isn't corrected into the course's words", async () => {
  for (const question of [
    "Was ist eine infinite Schleife mit Loops?",
    "¿Por qué mi bucle es infinito?",
    "je quitte la boucle infinie",
  ])
    assert.equal((await ask(question)).corrected, null, question);
  assert.equal((await ask("i dont get the infinte one")).corrected, "i dont get the infinite one");
});

test("a draft changes nothing for students: no score, gate or correction", async () => {
  const question = "does an infinite recurson overflow the stack?";
  const before = await ask(question);
  await addFile("Exam", "An infinite recursion overflows the stack.", false);
  await settle();
  assert.deepEqual(await ask(question), before);
  const { passages, corrected } = await ask(question, "instructor");
  assert.deepEqual([passages[0]?.title, corrected?.includes("recursion")], ["Exam", true]);
  assert.deepEqual((await ask(question, "outsider")).passages, []);
});

test("a withdrawn material is gone at once, also from passages that were already found", async () => {
  const materialId = await addFile("Tides", "The moon pulls the sea.");
  await settle();
  const passages = (await ask("moon tides")).passages.slice(0, 1);
  assert.equal((await stillReadable(searchAs("student"), passages))[0]?.sourceId, materialId);
  await must(people.instructor.token, "materials.removeMaterial", { materialId });
  assert.deepEqual(await stillReadable(searchAs("student"), passages), []);
  assert(!(await ask("moon tides")).passages.some(({ sourceId }) => sourceId === materialId));
});

test("instructors see how far each file is", async () => {
  const sourceId = await addFile("Winds", "Warm air rises.");
  const stateNow = async () => {
    type Index = {
      sources: { sourceId: string; state: string; percent: number | null; problem: string | null }[];
    };
    const input = { courseId, kind: "material" };
    const { sources } = await must<Index>(people.instructor.token, "search.getCourseIndex", input);
    const source = sources.find((each) => each.sourceId === sourceId);
    return [source?.state, source?.percent ?? source?.problem];
  };
  assert.deepEqual(await stateNow(), ["waiting", null]);
  await settle();
  assert.deepEqual(await stateNow(), ["meaning", null]);
  await kernel.services.textIndex.addVectors("another model", []);
  assert.deepEqual(await stateNow(), ["words", 0]);
  await settle();
  assert.deepEqual(await stateNow(), ["meaning", null]);
});

test("a question goes before work in the background, and any text gets a vector", async () => {
  const background = embedder.embed(["", "\ud800\0", "word ".repeat(20_000)], "index");
  const first = await Promise.race([background, embedder.embed(["first"], "question")]);
  assert.deepEqual([first?.length, (await background)?.map(({ length }) => length)], [1, [384, 384, 384]]);
});

test("a frozen model holds up no one for long, and is used again when it wakes", async (t) => {
  const processId = present((await embedder.status()).processId, "the model runs");
  process.kill(processId, "SIGSTOP");
  t.after(() => process.kill(processId, "SIGCONT"));
  const asked = Promise.all([embedder.embed(["frozen"], "question"), embedder.knownWords(["ice"])]);
  const background = embedder.embed(["patient"], "index");
  await setImmediate();
  clock.advance(5_000);
  assert.deepEqual(await Promise.race([asked, setImmediate("still waiting")]), [null, null]);
  assert.deepEqual(await searchBox("sugar in a house"), ["Plants"]);
  process.kill(processId, "SIGCONT");
  assert.equal((await background)?.length, 1);
  assert.equal((await embedder.embed(["frozen"], "question"))?.length, 1);
});

test("on a processor without the needed instructions, word search goes on and admins are told why", async () => {
  process.kill(present((await embedder.status()).processId, "the model runs"), "SIGILL");
  const { passages, relevance } = await ask("sunlight");
  assert.deepEqual([passages[0]?.title, relevance], ["Plants", null]);
  const state = await must<{ modelProblem: string }>(people.admin.token, "search.getIndexState", {});
  assert.match(state.modelProblem, /processor/);
});

test("the model is tried again later, restarts after a crash, and ends when it's idle", async () => {
  clock.advance(restMs);
  const vectors = embedder.embed(["again"], "question");
  let processId: number | null = null;
  for (; processId === null; await setImmediate()) ({ processId } = await embedder.status());
  process.kill(processId, "SIGKILL");
  assert.equal((await vectors)?.length, 1);
  clock.advance(idleMs.question);
  assert.deepEqual(await embedder.status(), {
    model: "all-minilm-l6-v2-q4_0",
    problem: null,
    processId: null,
  });
});

test("every system asks for a build of llama.cpp that npm installs", async () => {
  const lock = await readFile(join(import.meta.dirname, "../../../package-lock.json"), "utf8");
  for (const [platform, system] of [
    ["linux", "linux"],
    ["darwin", "mac"],
    ["win32", "win"],
  ] as const)
    for (const arch of ["x64", "arm64"] as const) {
      const build = [system, arch, gpuOf({ platform, arch })].filter(Boolean).join("-");
      assert(lock.includes(`"node_modules/@node-llama-cpp/${build}"`), build);
    }
});

test("a model file that is missing, damaged or no model says so", async () => {
  for (const [change, says] of [
    [{ path: join(school.folder, "missing.gguf") }, /can't be read/],
    [{ path: import.meta.filename }, /is damaged/],
    [{ path: import.meta.filename, sha256: null }, /isn't a working model/],
  ] as const) {
    const broken = openEmbedder({ ...builtInModel, ...change });
    assert.equal(await broken.embed(["text"], "question"), null);
    assert.match((await broken.status()).problem ?? "", says);
  }
});
