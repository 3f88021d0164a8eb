/**
 * A spoken lecture through a real transcription server: its draft, a correction in the browser, and a citation that opens
 * the recording at the right minute. Set TRANSCRIPTION_URL, and TRANSCRIPTION_MODEL and TRANSCRIPTION_KEY if the server
 * needs them. docs/operate/transcription.md says how to start one. Screenshots stay in `tmp/transcription`.
 *
 * `sources/lecture.webm` is `sources/lecture.txt`, read by Piper with the public-domain voice LJSpeech.
 */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";
import { distance } from "fastest-levenshtein";
import { present } from "#base/assert.ts";
import { wordsOf } from "#engines/text-analysis/wording.ts";
import { silence } from "#engines/transcription/silence.ts";
import type { Transcript } from "#slices/materials/transcripts/schema.ts";
import { type Demo, openDemo } from "../../../web/test/demo.ts";
import { CannotRun } from "../needs.ts";
import type { ProofOptions } from "../run.ts";
import { eventually } from "./school.ts";
import { askInBrowser, askTutor, createCourse, indexed, screenshotsIn, slowMsMax } from "./sources/course.ts";

export const hasSample = false;

const script = readFileSync(join(import.meta.dirname, "sources/lecture.txt"), "utf8");
const lecture = readFileSync(join(import.meta.dirname, "sources/lecture.webm"));
const terms = ["tuple", "modulo", "traceback", "docstring"];
/** A citation opens at the start of its passage. */
const earlySecondsMax = 30;
/** With the seconds in which the lecture answers them. */
const questions = [
  { question: "What does the modulo operator give?", from: 51, to: 84 },
  { question: "In which order should I read a traceback?", from: 83, to: 116 },
  { question: "What should a docstring say?", from: 115, to: 144 },
] as const;

export async function prove({ print }: ProofOptions): Promise<void> {
  const {
    TRANSCRIPTION_URL: url,
    TRANSCRIPTION_MODEL: name = "whisper-1",
    TRANSCRIPTION_KEY: apiKey = "",
  } = process.env;
  if (!url)
    throw new CannotRun(
      "Set TRANSCRIPTION_URL to a server, such as http://127.0.0.1:8000/v1. See docs/operate/transcription.md.",
    );
  const demo = await openDemo({});
  await using _closing = { [Symbol.asyncDispose]: demo.close };
  const { look, problems } = screenshotsIn("transcription");

  const admin = await demo.openAs("rowan", "/language-models");
  await admin.getByRole("button", { name: "Add transcription server" }).click();
  const dialog = admin.getByRole("dialog");
  for (const [field, value] of Object.entries({ url, name, apiKey }))
    await dialog.locator(`[name=${field}]`).fill(value);
  await dialog.getByRole("button", { name: "Check connection" }).click();
  await dialog.getByText("Test finished").waitFor({ timeout: 300_000 });
  await look(admin, "server");
  await dialog.getByRole("button", { name: "Save" }).click();
  await admin.getByRole("button", { name: "Edit transcription server" }).waitFor();

  const courseId = await createCourse(demo.call);
  const text = `Next week's words are ${terms.map((term) => `**${term}**`).join(", ")}.`;
  const previewId = await upload(demo, courseId, "Preview.md", Buffer.from(text));
  await indexed(demo);
  const materialId = await upload(demo, courseId, "Lecture 2.webm", lecture);
  const draft = await drafted(demo, materialId);
  const accuracy = accuracyOf(draft);
  print(
    `with the course's terms: ${accuracy.summary}; ${draft.cues.length} cues in the language "${draft.language}"`,
  );
  assert(accuracy.wordErrors < 0.1);
  const early = await askTutor(demo, "mira", { courseId, question: questions[0].question });
  assert(!early.citations.some(({ sourceId }) => sourceId === materialId), "a draft isn't cited");
  // It was only there for its terms.
  await demo.call("ines", "materials.removeMaterial", { materialId: previewId });

  const teacher = await demo.openAs("ines", `/courses/${courseId}/materials/${materialId}`);
  await teacher.getByRole("link", { name: "Draft captions" }).click();
  await teacher
    .getByRole("textbox", { name: /^Caption at/ })
    .first()
    .waitFor();
  await look(teacher, "draft");
  // The instructor corrects a term. What the model makes of it differs between runs.
  const spoken = draft.cues.map((cue) => cue.text).join(" ");
  const word = /trace(?!back)[ -]?\w+/i.exec(spoken)?.[0] ?? "traceback";
  print(`the instructor replaces "${word}" with "Traceback"`);
  await teacher.getByRole("textbox", { name: "Find" }).fill(word);
  await teacher.getByRole("textbox", { name: "Replace with" }).fill("Traceback");
  await teacher.getByRole("button", { name: "Replace all" }).click();
  await teacher.getByRole("button", { name: "Publish captions" }).click();
  await teacher.getByText("Captions published").waitFor();
  assert((await drafted(demo, materialId)).cues.some((cue) => cue.text.includes("Traceback")));
  await indexed(demo);

  for (const { question, from, to } of questions) {
    const { citations } = await askTutor(demo, "mira", { courseId, question });
    const { place, quote } = present(citations[0], `"${question}" has an answer`);
    print(`"${question}" is answered from second ${from} to ${to}, and cites ${place}: "${quote}"`);
    const second = Number(place.replace("time=", ""));
    assert(second >= from - earlySecondsMax && second <= to, "it opens where the lecture speaks about it");
  }
  const { question, from, to } = questions[2];
  const { page, source } = await askInBrowser(demo, courseId, question);
  await source.click();
  const played = 'document.querySelector(".media-player")?.currentTime';
  const second = await eventually(
    async () => (await page.evaluate<number | undefined>(played)) || undefined,
    30_000,
  );
  print(`in the browser, the citation opens the player at second ${second}`);
  assert(second >= from - earlySecondsMax && second <= to);
  await look(page, "cited");

  const silentId = await upload(demo, courseId, "Silence.wav", silence(20).bytes);
  assert.equal((await drafted(demo, silentId)).problem, "no_speech");
  await teacher.goto(`/courses/${courseId}/materials/${silentId}/captions`);
  await teacher.getByText("No speech was heard.").waitFor();
  await look(teacher, "silent");
  print("a silent recording gets no captions, and the instructor is told why");
  assert.deepEqual(problems, []);

  await demo.call("ines", "materials.startTranscript", { materialId });
  const without = accuracyOf(await drafted(demo, materialId));
  print(`without the course's terms: ${without.summary}`);
  assert(accuracy.termsRight >= without.termsRight);
}

async function upload(demo: Demo, courseId: string, fileName: string, bytes: Uint8Array): Promise<string> {
  const { blobs } = demo.kernel.services;
  const { person } = await demo.call<{ person: { id: string } }>("ines", "identity.whoAmI", {});
  const { id } = await blobs.beginUpload({
    owner: `person:${person.id}`,
    fileName,
    bytesExpected: bytes.length,
  });
  await blobs.appendToUpload(id, 0, Readable.from([bytes]));
  const input = { courseId, title: fileName.replace(/\.\w+$/, ""), published: true, uploadId: id };
  return (await demo.call<{ materialId: string }>("ines", "materials.courseMaterialUpload", input))
    .materialId;
}

/** Waits for the end. A hosted server has to be asked first. */
function drafted(demo: Demo, materialId: string): Promise<Transcript> {
  return eventually(async () => {
    type Drafting = { transcript: Transcript | null };
    const { transcript } = await demo.call<Drafting>("ines", "materials.getTranscript", { materialId });
    if (transcript === null) await demo.call("ines", "materials.startTranscript", { materialId });
    return transcript === null || transcript.state === "running" ? undefined : transcript;
  }, slowMsMax);
}

function accuracyOf({ cues, problem }: Transcript) {
  assert.equal(problem, null);
  const [said, heard] = [wordsOf(script), wordsOf(cues.map(({ text }) => text).join(" "))];
  // Each word becomes one character, so that the edit distance counts words.
  const vocabulary = [...new Set([...said, ...heard])];
  const encoded = (words: string[]) =>
    String.fromCharCode(...words.map((word) => vocabulary.indexOf(word) + 1));
  const wordErrors = distance(encoded(said), encoded(heard)) / said.length;
  const termsIn = (words: string[]) => words.filter((word) => terms.includes(word)).length;
  const summary = `${(100 * wordErrors).toFixed(1)}% of ${said.length} words wrong, ${termsIn(heard)} of ${termsIn(said)} terms right`;
  return { wordErrors, termsRight: termsIn(heard), summary };
}
