/** Reads the school with a term's work through its public operations, as tables that people can read. */
import assert from "node:assert/strict";
import { present } from "#base/assert.ts";
import type { JsonObject, JsonValue } from "#base/json.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { OpenSchool } from "../kept-school.ts";
import type { KeptTerm, Work } from "./kept-term.ts";
import type { Reading } from "./readings.ts";
import { type Row, tableText } from "./tables.ts";

type Course = KeptTerm["courses"][number];
type Value = JsonValue | undefined;

export async function readTerm(
  school: Pick<OpenSchool, "call">,
  kept: KeptTerm,
  wanted: readonly Reading[],
): Promise<string> {
  const answers = new Map<string, JsonValue>();
  /** Null if it is refused. */
  async function read(who: string, operation: string, input: JsonObject): Promise<JsonValue> {
    const asked = JSON.stringify([who, operation, input]);
    if (!answers.has(asked)) {
      const { token } = present(kept.people[who], who);
      const answer = await school.call<JsonObject>(token, operation, input).catch((error: unknown) => {
        if (error instanceof Refusal && ["not_found", "forbidden"].includes(error.kind)) return null;
        throw new Error(`${asked} has failed`, { cause: error });
      });
      assert(!answer?.nextCursor && answer?.isComplete !== false, `${asked} has more than one page`);
      answers.set(asked, answer);
    }
    return answers.get(asked) ?? null;
  }

  const tables: string[] = [];
  const show = (item: Value, field: string) => shown(item, field, kept.names);
  for (const course of kept.courses) {
    const all = [...course.work];
    for (const { id, title } of course.work.filter(({ kind }) => kind === "assignment")) {
      const listed = await read("grace", "assignments.listSubmissions", { assignmentId: id, limit: 100 });
      for (const { submissionId } of itemsAt(listed, "items"))
        if (typeof submissionId === "string" && !all.some((each) => each.id === submissionId))
          all.push({ kind: "submission", id: submissionId, title: `${title} ${submissionId.slice(-6)}` });
    }
    for (const reading of wanted) {
      const found: { subject: string; who: string; item: Value }[] = [];
      const { operation, about, rows = "", key, student } = reading;
      for (const work of about ? all.filter(({ kind }) => about.includes(kind)) : [null])
        for (const reader of readersOf(reading, course)) {
          const answer = await read(reader, operation, inputOf(reading, course, work));
          const title = work?.title ?? course.code;
          if (answer === null) found.push({ subject: title, who: reader, item: null });
          for (const item of itemsAt(answer, rows)) {
            const names = key?.split(" ").map((field) => show(item, field));
            found.push({
              subject: names?.join(" ") ?? title,
              who: student ? show(item, student) : reader,
              item,
            });
          }
        }
      const fields = reading.facts.split(" ");
      const lines = found.map(
        ({ item, ...row }): Row => ({
          ...row,
          values: item === null ? ["refused"] : fields.map((field) => show(item, field)),
        }),
      );
      tables.push(tableText(`${course.code} ${operation} ${rows}`.trim(), fields, lines));
    }
  }
  return tables.join("\n");
}

function readersOf({ by }: Reading, { students }: Course): string[] {
  return [...(by === "students" ? [] : ["grace"]), ...(by === "instructor" ? [] : students)];
}

function inputOf({ input }: Reading, { courseId }: Course, work: Work | null): JsonObject {
  const known: JsonObject = {
    courseId,
    limit: 100,
    attempt: 1,
    ...work?.ids,
  };
  return Object.fromEntries(input.split(" ").map((field) => [field, known[field] ?? work?.id ?? null]));
}

const isObject = (value: Value): value is JsonObject =>
  typeof value === "object" && value !== null && !Array.isArray(value);

function itemsAt(answer: JsonValue, path: string): JsonObject[] {
  let items = isObject(answer) ? [answer] : [];
  for (const name of path.split(".").filter(Boolean))
    items = items.flatMap((outer) =>
      [outer[name]]
        .flat()
        .filter(isObject)
        .map((inner) => ({ ...outer, ...inner })),
    );
  return items;
}

/** A field as text: names instead of ids, times in UTC, and `-` for nothing. */
function shown(item: Value, field: string, names: KeptTerm["names"]): string {
  const [path = "", picked] = field.split(/[{}]/);
  const value = path.split(".").reduce((outer, name) => (isObject(outer) ? outer[name] : undefined), item);
  if (value === null || value === undefined) return "-";
  if (picked !== undefined) {
    const each = [value].flat().map((inner) => picked.split(",").map((name) => shown(inner, name, names)));
    return (
      each
        .map((values) => `(${values.join(", ")})`)
        .sort()
        .join(" ") || "-"
    );
  }
  if (typeof value === "boolean") return value ? "yes" : "no";
  if (typeof value === "number" && value > Date.UTC(2020))
    return new Date(value)
      .toISOString()
      .replace(/(:00)?\.000Z$/, "")
      .replace(/^2027-/, "");
  return typeof value === "string" ? (names[value] ?? value) || "-" : JSON.stringify(value);
}
