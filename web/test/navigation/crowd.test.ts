/** The crowd benchmark is only worth something while its users load and watch what a browser does. */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { addressOf, type Page, pages, type Read } from "../../../bench/crowd/pages.ts";
import { batchPath } from "../../../src/shared/batched-reads.ts";
import { type Demo, openDemo } from "../demo.ts";
import { openSettled } from "../settled.ts";
import { soon } from "../soon.ts";

let demo: Demo;
before(async () => {
  demo = await openDemo();
});
after(() => demo?.close());

/** What the crowd's actions send when they open a page. */
const commandsOnOpening = /record-visit|record-suggestion|record-reading|mark-notifications-read/;

/** Without what differs between tabs and time zones. */
function comparable(addresses: Iterable<string>): string[] {
  const general = [...addresses].map((address) => {
    const { pathname, searchParams } = new URL(address, demo.url);
    searchParams.sort();
    return `${pathname}?${searchParams}`.replaceAll(/\b(from|to|tab)=[^&]*/g, "$1");
  });
  return [...new Set(general)].sort();
}

/** Opens `path` as a student. */
async function compare(path: string, expected: Page, { isBatched = false } = {}) {
  await using context = await demo.profileOf("mira");
  const page = await context.newPage();
  const [loaded, commands, batches] = [[] as string[], [] as string[], [] as string[][]];
  const watched = new Map<string, string>();
  page.on("request", (request) => {
    const { pathname, searchParams, href } = new URL(request.url());
    if (pathname === batchPath) batches.push(searchParams.getAll("read"));
    else if (pathname.startsWith("/api/")) (request.method() === "GET" ? loaded : commands).push(href);
  });
  page.on("websocket", (socket) =>
    socket.on("framesent", ({ payload }) => {
      const { watch = [], drop = [] }: { watch?: (Read & { id: string })[]; drop?: string[] } = JSON.parse(
        String(payload),
      );
      for (const id of drop) watched.delete(id);
      for (const each of watch) watched.set(each.id, addressOf(each));
    }),
  );
  await openSettled(page, path);
  const { first, later, unwatched } = expected;
  const of = (...reads: (readonly Read[])[]) => comparable(reads.flat().map(addressOf));
  await soon(async () => {
    assert.deepEqual(comparable(watched.values()), of(first, later));
    assert.deepEqual(comparable([...loaded, ...batches.flat()]), of(first, later, unwatched));
  });
  if (isBatched) assert.deepEqual(batches.map(comparable), [of(first)]);
  for (const command of commands) assert.match(command, commandsOnOpening);
}

const create = (name: string, input: object) =>
  demo.call<Record<"assignmentId" | "itemId" | "quizId", string>>("ines", name, {
    courseId: demo.courseId,
    ...input,
  });

test("the home page", () => compare("/", pages.home(), { isBatched: true }));

test("a course", () =>
  compare(`/courses/${demo.courseId}`, pages.course(demo.courseId), { isBatched: true }));

test("the tutor", () => compare(`/courses/${demo.courseId}/tutor`, pages.tutor(demo.courseId)));

test("a material", async () => {
  const { courseId } = demo;
  const { items } = await demo.call<{ items: [{ materialId: string }] }>(
    "mira",
    "materials.getCourseContents",
    { courseId },
  );
  const [{ materialId }] = items;
  await compare(`/courses/${courseId}/materials/${materialId}`, pages.material(courseId, materialId));
});

test("an assignment", async () => {
  const fields = { title: "Week 10", pointsMax: 20, dueAt: null, acceptsText: true, published: true };
  const { assignmentId } = await create("assignments.createAssignment", fields);
  await compare(
    `/courses/${demo.courseId}/assignments/${assignmentId}`,
    pages.assignment(demo.courseId, assignmentId),
  );
});

test("a quiz, and an attempt at it", async () => {
  const content = { type: "short_text", text: "Which planet is red?", answers: [{ text: "Mars" }] };
  const { itemId } = await create("question-bank.createItem", { content });
  const { quizId } = await create("quizzes.createQuiz", {
    title: "Planets",
    published: true,
    parts: [{ slots: [{ itemId }] }],
  });
  await compare(`/courses/${demo.courseId}/quizzes/${quizId}`, pages.quiz(demo.courseId, quizId));
  const { attemptId } = await demo.call<{ attemptId: string }>("mira", "quizzes.startAttempt", { quizId });
  const page = pages.attempt(demo.courseId, { attemptId, tab: "" });
  await compare(`/courses/${demo.courseId}/quizzes/${quizId}/take/${attemptId}`, page);
});
