/** Large data that no single input can create, because it takes several limits together. */
import { sql } from "kysely";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { tablesOf } from "#engines/store/port.ts";
import { itemsMax as bankItemsMax } from "#slices/question-bank/schema.ts";
import { itemsMax as quizItemsMax } from "#slices/quizzes/quiz/part-schema.ts";
import type { MeasuredSchool } from "./school.ts";

/** Every operation whose input has one of these fields is also called with these values. */
export interface Scene {
  readonly about: string;
  readonly fields: JsonObject;
}

const times = <Value>(count: number, make: (at: number) => Value) =>
  Array.from({ length: count }, (_, at) => make(at));

function gapText(gap: JsonObject, stem: string): JsonObject {
  return {
    type: "gap_text",
    text: `${times(100, (at) => `[[${at}]]`).join(" ")} ${stem}`,
    parameters: [{ name: "a" }],
    gaps: times(100, (at) => ({ id: `${at}`, ...gap })),
  };
}

/** Questions that are expensive in different ways, each close to a limit. */
const largeQuestions: Readonly<Record<string, JsonObject>> = {
  dropdowns: gapText(
    { kind: "dropdown", options: times(16, (at) => ({ id: `o${at}`, text: `${at}`, credit: at ? 0 : 1 })) },
    "stem ".repeat(3_700),
  ),
  formulas: {
    type: "numeric",
    text: times(140, (at) => `{{=(a+${at})*(a-1)/3+a}}`).join(" "),
    parameters: [{ name: "a" }],
    numbers: [{ value: "a" }],
  },
  patterns: {
    type: "short_text",
    text: "Name it.",
    answers: [{ text: "(?:.*a){100}", match: "pattern" }],
  },
  texts: { type: "essay", text: "*a [b](<c `d $e _f ".repeat(1_000) },
};

/** Fills the question bank, and makes the largest quizzes that the school accepts, each with attempts. */
export async function largeQuizzes(school: MeasuredSchool, isSample: boolean): Promise<Scene[]> {
  const { test, matrix } = school;
  const token = (name: string) => present(matrix.people[name], name).token;
  const must = (by: string, name: string, input: JsonObject) =>
    test.must<Record<string, string>>(token(by), name, input);
  const courseId = String(matrix.inputs["courses.getCourse"]?.().courseId);
  const scenes: Scene[] = [];

  /** Uses as many of the slots as are allowed. */
  async function addQuiz(about: string, slots: readonly JsonObject[], item: JsonObject): Promise<void> {
    for (let count = slots.length; count > 0; count = Math.floor(count * 0.8)) {
      const parts = [{ slots: slots.slice(0, count) }];
      const quiz = { courseId, title: about, published: true, attemptsMax: 3, parts };
      const made = await test.call(token("teacher"), "quizzes.createQuiz", quiz);
      if ("failure" in made) continue;
      const { quizId = "" } = made.output as Record<string, string>;
      for (const state of "itemId" in item ? ["submitted", "open"] : ["open"]) {
        const { attemptId = "" } = await must("student", "quizzes.startAttempt", { quizId });
        if (state === "submitted") await must("student", "quizzes.submitAttempt", { attemptId });
        scenes.push({
          about: `${count} ${about}, ${state}`,
          fields: { ...item, quizId, attemptId, parts },
        });
      }
      return;
    }
  }

  for (const [name, content] of Object.entries(largeQuestions)) {
    const { itemId = "" } = await must("teacher", "question-bank.createItem", { courseId, content });
    const itemIds = await copyItem(school, itemId, quizItemsMax);
    const slots = itemIds.map((id) => ({ itemId: id }));
    const item = { content, itemId: itemIds[0] ?? "", itemIds: itemIds.slice(0, 20) };
    await addQuiz(`questions with ${name}`, slots, item);
  }

  const tags = times(10, (at) => `tag ${at}`);
  const content = { type: "short_text", text: "Name it.", answers: [{ text: "cell" }] };
  const { itemId = "" } = await must("teacher", "question-bank.createItem", { courseId, content, tags });
  // Each question also has a category and tags of its own.
  const ownNames = (count: number) => times(count, (at) => `copy.value || '${at}' || char(10)`).join(" || ");
  await copyItem(school, itemId, isSample ? bankItemsMax / 4 : bankItemsMax - 2_000, {
    category: `char(10) || ${ownNames(8)}`,
    tags: `original.tags || ${ownNames(10)}`,
  });
  // Each pool has the same questions under another description, so remembering pools doesn't help.
  const draws = times(quizItemsMax, (at) => ({
    draw: { count: 1, pool: { tags: tags.filter((_, bit) => ((at + 1) >> bit) % 2 === 1 || bit > 8) } },
  }));
  await addQuiz("different draws from a full bank", draws, {});
  return scenes;
}

/** Copies the rows directly, because thousands of commands would take minutes. `columns` has SQL for what differs. */
async function copyItem(
  { test, store }: MeasuredSchool,
  itemId: string,
  count: number,
  columns: Record<string, string> = {},
): Promise<string[]> {
  const ids = times(count, () => test.kernel.newId(test.clock.now()));
  for (let start = 0; start < count; start += 100)
    await store.write(async ({ database }) => {
      const copies = JSON.stringify(ids.slice(start, start + 100));
      const copy = async (table: string, idColumn: string, changed: Record<string, string>) => {
        const { rows } = await sql<object>`select * from ${sql.table(table)} limit 1`.execute(
          tablesOf(database),
        );
        const names = Object.keys(rows[0] ?? {});
        const values = names.map((column) => changed[column] ?? `original.${column}`);
        await sql`insert into ${sql.table(table)} (${sql.raw(names.join())}) select ${sql.raw(values.join())}
          from ${sql.table(table)} original, json_each(${copies}) copy
          where original.${sql.raw(idColumn)} = ${itemId}`.execute(tablesOf(database));
      };
      await copy("items", "id", { ...columns, id: "copy.value" });
      await copy("item_versions", "item_id", { id: "copy.value || '/1'", item_id: "copy.value" });
    });
  return ids;
}
