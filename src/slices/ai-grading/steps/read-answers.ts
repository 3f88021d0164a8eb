/** Makes a copy of each new answer, without names. Models only ever get these copies, and the pictures to make them from. */

import { batchesOf } from "#base/batches.ts";
import type { VisibleText } from "#engines/documents/port.ts";
import { readSubmittedFile } from "#engines/documents/submitted-file.ts";
import type { FileReference } from "#kernel/files/held-blobs.ts";
import { courseLanguage } from "#slices/courses/api.ts";
import { namesAround, Redactor } from "#slices/language-models/api.ts";
import { screen } from "../grader/screen.ts";
import { answersMax, type GradingTask } from "../grader/task.ts";
import { pictureReader } from "../handwriting/read-pictures.ts";
import type { Transcript } from "../handwriting/transcribe.ts";
import { awaitsReading, byCopy, loadEntries, textsOf } from "../task/entries.ts";
import { type Db, loadTask, taskRow } from "../task/task.ts";
import type { Copy, Run, Work } from "./run.ts";

/** The most text that a copy keeps. It's more than the grader accepts, so only work that is flagged as too long gets cut. */
const keptLengthMax = 100_000;
const suspectedMax = 20;
const textsPerRead = 50;

/** Reads what hasn't been read, and returns everything. */
export async function readAnswers(run: Run): Promise<Work> {
  const { read, input, services } = run;
  const taskIn = async (db: Db) => loadTask(db, services.slices, await taskRow(db, input.taskId));
  const load = () =>
    read(async (db) => {
      const task = await taskIn(db);
      return { ...task, entries: (await loadEntries(db, task)).slice(0, answersMax) };
    });
  const before = await load();
  const taskText = `${before.grading.question}\n${before.grading.reference}`;
  const redactor = new Redactor(await read((db) => namesAround(db, input)), taskText);
  const blank = (text: string) =>
    redactor.blank(text.slice(0, keptLengthMax)).toWellFormed().replaceAll("\0", "");

  const isHandwritten = before.owner.handwriting !== undefined;
  // Reading pictures costs money, so only the step that has shown its cost does it.
  const unread = isHandwritten && input.step !== "prepare" ? [] : before.entries.filter(awaitsReading);
  const readPictures = isHandwritten && unread.length > 0 ? await pictureReader(run, before.grading) : null;
  for (const [done, { id }] of unread.entries()) {
    run.progress(done / unread.length, `Read ${done} of ${unread.length} answers`);
    const found = await read(async (db) => {
      const { owner } = await taskIn(db);
      const [latest] = await owner.answers([id]);
      return latest && { ...latest, ...(await owner.contentOf(id)) };
    });
    const [studentId] = found?.authorIds ?? [];
    if (found === undefined || studentId === undefined) continue;
    const { text, concerns, suspected } = await (readPictures?.(found) ??
      readTyped(run, before.grading, found));
    await run.save({
      copy: {
        answer_id: id,
        student_id: studentId,
        edition: found.edition,
        concerns,
        suspected: suspected.slice(0, suspectedMax).map(blank),
        text: blank(text),
      },
    });
  }

  const { entries, grading, basis, bases, trials } = await load();
  const copies: Copy[] = [];
  for (const some of batchesOf(entries, textsPerRead)) {
    const texts = await read((db) => textsOf(db, some));
    for (const [id, entry] of byCopy(some)) copies.push({ id, entry, text: texts.get(entry.id) ?? "" });
  }
  const { question, notes, reference } = grading;
  return {
    copies,
    basis,
    bases,
    trials,
    isHandwritten,
    grading: { ...grading, question: blank(question), notes: blank(notes), reference: blank(reference) },
  };
}

async function readTyped(
  run: Run,
  task: GradingTask,
  { text, files }: { readonly text: string; readonly files: readonly FileReference[] },
): Promise<Transcript> {
  const answer = { id: "", ...(await wholeText(run, text, files)) };
  // Screening comes before names are removed, because removing them also removes invisible characters.
  const { concerns, suspected } = screen(task, answer);
  if (answer.isUnchecked) concerns.push("unchecked");
  return { text: answer.text, concerns, suspected: [...suspected, ...answer.unreadable] };
}

async function wholeText(
  { services, signal, read, input }: Run,
  typed: string,
  files: readonly FileReference[],
): Promise<VisibleText> {
  const parts = [];
  const language = files.length === 0 ? "en" : await read((db) => courseLanguage(db, input.courseId));
  for (const [at, { sha256, mediaType, fileName }] of files.entries()) {
    const path = await services.blobs.localPath(sha256);
    // File names often have the student's name or number.
    const ending = /\.[a-z0-9]{1,5}$/i.exec(fileName)?.[0] ?? "";
    parts.push(
      await readSubmittedFile(
        services.documents,
        { path, mediaType, fileName: `File ${at + 1}${ending}` },
        { signal, language },
      ),
    );
  }
  const joined = (texts: readonly string[]) => texts.filter((text) => text !== "").join("\n\n");
  return {
    text: joined([typed, ...parts.map(({ text }) => text)]),
    hiddenText: joined(parts.map(({ hiddenText }) => hiddenText)),
    isUnchecked: parts.some(({ isUnchecked }) => isUnchecked),
    unreadable: parts.flatMap(({ unreadable }) => unreadable),
  };
}
