/** The modules that folders and file names suggest. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { proposeModules } from "./propose-modules.ts";

/** Takes paths with `|` between them. Returns a line for each module. */
function proposed(paths: string, existing: string[] = []): string[] {
  const files = paths.split("|").map((path) => ({ path: path.split("/") }));
  return proposeModules(files, existing).map(
    ({ title, files }) =>
      `${title} = ${files.map(({ folder, path }) => (folder ? `${folder}/` : "") + path.at(-1)).join(", ")}`,
  );
}

test("folders become modules in natural order, without the folder around them", () => {
  assert.deepEqual(
    proposed("Bio/Week 10/a.pdf|Bio/Week 2/key/b.pdf|Bio/Week 2/c.pdf|Bio/week_02 quiz.pdf|Bio/info.pdf"),
    [" = info.pdf", "Week 2 = week_02 quiz.pdf, c.pdf, key/b.pdf", "Week 10 = a.pdf"],
  );
});

test("a period between digits makes another module, and a control character becomes a space", () => {
  assert.deepEqual(proposed("1.1/a|1-1/b"), ["1.1 = a", "1-1 = b"]);
  assert.deepEqual(proposed("Heat\u0007waves/a"), ["Heat waves = a"]);
});

test("a folder that has all the others is divided by them", () => {
  assert.deepEqual(proposed("info|Topics/Heat/a|Topics/Waves/a"), [
    " = info",
    "Topics: Heat = a",
    "Topics: Waves = a",
  ]);
});

test("numbered folders inside another keep its name, so that solutions stay apart", () => {
  assert.deepEqual(proposed("Labs/1/a|Labs/2/a|Keys/1/a|Keys/2/a|Week 1/part 1/a|Week 1/part 2/a|Week 2/a"), [
    "Keys: 1 = a",
    "Keys: 2 = a",
    "Labs: 1 = a",
    "Labs: 2 = a",
    "Week 1 = part 1/a, part 2/a",
    "Week 2 = a",
  ]);
});

test("loose files are grouped by the number that changes, in any language", () => {
  assert.deepEqual(proposed("Econ 3 Tema 10.pdf|Econ 3 tema_02 b.pdf|Econ 3 Tema 2 a.pdf"), [
    "Tema 2 = Econ 3 Tema 2 a.pdf, Econ 3 tema_02 b.pdf",
    "Tema 10 = Econ 3 Tema 10.pdf",
  ]);
  assert.deepEqual(proposed("第1周.pdf|第2周讲义.pdf"), ["第1周 = 第1周.pdf", "第2周 = 第2周讲义.pdf"]);
  assert.deepEqual(proposed("درس ١.pdf|درس ٢.pdf"), ["درس 1 = درس ١.pdf", "درس 2 = درس ٢.pdf"]);
  assert.deepEqual(proposed("01-light-a|01-light-b|02-sound.mp3"), [
    "01-light = 01-light-a, 01-light-b",
    "02-sound = 02-sound.mp3",
  ]);
});

test("a second series joins the first if it's about as long, and is otherwise a module of its own", () => {
  assert.deepEqual(proposed("lecture01|lecture02|lecture03|lecture04|hw1|hw2|hw4|exam1|exam2"), [
    "Exam = exam1, exam2",
    "Lecture 1 = hw1, lecture01",
    "Lecture 2 = hw2, lecture02",
    "Lecture 3 = lecture03",
    "Lecture 4 = hw4, lecture04",
  ]);
});

test("dates, years, copies and a few versions make no modules", () => {
  for (const paths of [
    "2026-09-01.pdf|2026-10-08.pdf",
    "exam 2024|exam 2025",
    "a (1)|a (2)",
    "a|b|c|d|e|v1|v2",
  ])
    assert.deepEqual(proposed(paths), [` = ${paths.replaceAll("|", ", ")}`]);
});

test("one folder is one module, and so is the next week's", () => {
  assert.deepEqual(proposed("Optics/a|Optics/b"), ["Optics = a, b"]);
  assert.deepEqual(proposed("Week 3/task 1|Week 3/task 2|Week 3/code/a", ["Week 2"]), [
    "Week 3 = task 1, task 2, code/a",
  ]);
  assert.deepEqual(proposed("week2 notes.pdf", ["Week 2: Light"]), ["Week 2: Light = week2 notes.pdf"]);
});
