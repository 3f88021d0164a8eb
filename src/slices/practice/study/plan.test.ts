import assert from "node:assert/strict";
import { test } from "node:test";
import { spreadOverDays, type Task } from "./plan.ts";

const taskOf = (label: number, changes: Partial<Task> = {}): Task => ({
  kind: "problem",
  reason: "new",
  title: "Sheet",
  label: String(label),
  minutes: 10,
  isDone: false,
  doneAt: 0,
  subjectId: "",
  moduleId: "",
  path: "/",
  ...changes,
});
const eight = Array.from({ length: 8 }, (_, at) => taskOf(at));
const labels = (days: readonly Task[][]) => days.map((day) => day.map(({ label }) => label).join(""));

test("a plan spreads the work evenly, and keeps the last day free", () => {
  assert.deepEqual(labels(spreadOverDays(eight, { dayCount: 5, todayFrom: 100 })), [
    "01",
    "23",
    "45",
    "67",
    "",
  ]);
  assert.deepEqual(labels(spreadOverDays(eight, { dayCount: 1, todayFrom: 100 })), ["01234567"]);
});

test("finishing today's tasks brings no new ones, and yesterday's are gone", () => {
  const doneAt = (at: number) =>
    eight.map((task, place) => (place < 2 ? { ...task, isDone: true, doneAt: at } : task));
  assert.deepEqual(labels(spreadOverDays(doneAt(150), { dayCount: 5, todayFrom: 100 }))[0], "01");
  assert.deepEqual(labels(spreadOverDays(doneAt(50), { dayCount: 4, todayFrom: 100 })), [
    "23",
    "45",
    "67",
    "",
  ]);
});

test("what is due comes before what is new", () => {
  const tasks = [taskOf(0), taskOf(1, { reason: "due" })];
  assert.deepEqual(labels(spreadOverDays(tasks, { dayCount: 1, todayFrom: 100 })), ["10"]);
});

test("problems that were started come first, but don't make today longer", () => {
  const tasks = eight.map((task, place): Task => (place < 5 ? task : { ...task, reason: "started" }));
  assert.deepEqual(labels(spreadOverDays(tasks, { dayCount: 5, todayFrom: 100 })), [
    "56",
    "70",
    "12",
    "34",
    "",
  ]);
});
