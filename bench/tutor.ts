/**
 * The tutor on a real server, without a chat model: how soon a textbook is found, and how fast students get answers.
 * `--book` is a folder with a Markdown file for each section of OpenStax's Python book: see "Public data" in eval/README.md.
 * A PDF with the folder's name and `.pdf` is measured too. `BENCH_STUDENTS` sets how many ask at the same time.
 */
import { existsSync } from "node:fs";
import { mkdtemp, readdir, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { milliseconds, quantile } from "./cluster/figures.ts";
import { type RunningSchool, startSchool } from "./pages/school.ts";
import type { BenchOptions } from "./run.ts";
import { type Classroom, openClassroom, type Timing } from "./tutor/classroom.ts";

type Print = (line: string) => void;

const root = join(import.meta.dirname, "..");
const students = Number(process.env.BENCH_STUDENTS ?? 50);
const indexingMsMax = 20 * 60_000;

export async function bench({ sample, book: typed, print }: BenchOptions): Promise<void> {
  if (sample) return print("skipped: reading the book takes too long for a sample");
  if (typed === null) return print("skipped: add --book DIR. eval/README.md says where to get the book");
  const book = resolve(typed);
  const sections = (await readdir(book).catch(() => []))
    .filter((name) => /^\d.*\.md$/.test(name))
    .map((name) => join(book, name));
  if (sections.length === 0)
    throw new RangeError("--book takes a folder with files such as 01-03-variables.md.");
  const forms = { [`${sections.length} Markdown files`]: sections, "one PDF": [`${book}.pdf`] };
  for (const [form, files] of Object.entries(forms)) {
    if (!files.every((file) => existsSync(file))) {
      print(`${form}: skipped, because ${files[0]} doesn't exist`);
      continue;
    }
    print(form);
    // A new school each time, so that nothing is cached.
    const folder = await mkdtemp(join(tmpdir(), "lyceum-tutor-"));
    const school = await startSchool(root, join(folder, "data"));
    try {
      const classroom = await openClassroom(school.url, students);
      await measureReading(school, classroom, files, print);
      await measureAnswers(classroom, print);
      print(`  memory after the questions: ${memoryOf(school.megabytes())}`);
    } finally {
      await school.stop();
      await rm(folder, { recursive: true, force: true });
    }
  }
}

async function measureReading(
  school: RunningSchool,
  classroom: Classroom,
  files: readonly string[],
  print: Print,
) {
  let peak: readonly number[] = [];
  async function until(way: "byWords" | "byMeaning"): Promise<void> {
    const signal = AbortSignal.timeout(indexingMsMax);
    do {
      await sleep(250, null, { signal });
      const now = school.megabytes();
      if (sum(now) > sum(peak)) peak = now;
    } while (!(await classroom.isFound())[way]);
  }
  // The demo school's own materials come first.
  await until("byMeaning");
  peak = school.megabytes();
  print(`  memory before: ${memoryOf(peak)}`);
  const began = performance.now();
  const since = () => `${((performance.now() - began) / 1_000).toFixed(1)} s`;
  for (const file of files) await classroom.publish(file);
  print(`  uploaded after ${since()}`);
  await until("byWords");
  print(`  all found by words after ${since()}`);
  await until("byMeaning");
  print(`  all found by meaning after ${since()}`);
  print(`  memory at most: ${memoryOf(peak)}`);
}

async function measureAnswers(classroom: Classroom, print: Print): Promise<void> {
  const lines = (await readFile(join(root, "eval/sets/python-book.jsonl"), "utf8")).trim().split("\n");
  const questions = lines
    .map((line) => JSON.parse(line) as { question: string; kind: string })
    .filter(({ kind }) => kind === "answerable" || kind === "paraphrase");
  // Each half has its own questions, because their vectors are cached.
  const asks = (half: 0 | 1) =>
    classroom.students.map(
      (ask, at) => () => ask(questions[(2 * at + half) % questions.length]?.question ?? ""),
    );
  const alone: Timing[] = [];
  for (const ask of asks(0)) alone.push(await ask());
  print(`  alone: ${figuresOf(alone)}`);
  print(`  ${students} at the same time: ${figuresOf(await Promise.all(asks(1).map((ask) => ask())))}`);
}

function figuresOf(timings: readonly Timing[]): string {
  const of = (moment: "firstWordMs" | "lastWordMs" | "savedMs") => {
    const all = timings.map((timing) => timing[moment]);
    return `p50 ${milliseconds(quantile(all, 0.5))}, p99 ${milliseconds(quantile(all, 0.99))}`;
  };
  const cited = timings.filter(({ isCited }) => isCited).length;
  return `first word ${of("firstWordMs")}; last word ${of("lastWordMs")}; saved ${of("savedMs")}; ${cited} of ${timings.length} cite the book`;
}

const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);
const memoryOf = (each: readonly number[]) =>
  `${Math.round(sum(each))} MB (${each.map(Math.round).join(" + ")})`;
