/** A lookup is a tool that a strong model can call. Its arguments and its result are both untrusted. */
import { z } from "zod";
import { jsonIn, jsonSchemaOf } from "#engines/language-models/chat-model.ts";
import type { ChatTool, ToolCall } from "#engines/language-models/port.ts";
import { withoutInjections } from "#engines/language-models/untrusted.ts";
import type { LookupName } from "#shared/tutor-lesson.ts";
import type { Chunks } from "../pipeline/chunks.ts";
import { traced } from "../pipeline/trace.ts";
import { passagesIn, type Source } from "./desk.ts";
import { inBrackets, type Lesson } from "./lesson.ts";

export interface Finding {
  /** For the model. Sources go on the desk, and are only named here. */
  readonly result: string;
  /** For the student: what was looked at. It never has the model's words, because nothing has checked them. */
  readonly detail?: string;
}

export interface Lookup {
  readonly tool: ChatTool;
  /** The list of tools is part of what providers cache, so this must not depend on the student or the message. */
  isListed(lesson: Lesson): boolean;
  /** Checks the arguments, and returns what the model is told. */
  call(input: unknown, lesson: Lesson): Chunks<string>;
}

interface Declaration<Input> extends Partial<Pick<Lookup, "isListed">> {
  readonly name: LookupName;
  readonly description: string;
  readonly input: z.ZodType<Input>;
  isAllowed?(lesson: Lesson): boolean;
  /** What the model is told if it isn't allowed. */
  instead?(lesson: Lesson): Chunks<string>;
  run(input: Input, lesson: Lesson): Promise<Finding> | Chunks<Finding>;
}

const resultCharactersMax = 6_000;
export const unavailable = "This tool isn't available here.";

/** Declares a lookup. The student sees each call as a stage. */
export function lookup<Input>(declared: Declaration<Input>): Lookup {
  const { name, description, input, run, instead, isListed = () => true, isAllowed = () => true } = declared;
  async function* find(given: Input, lesson: Lesson): Chunks<Finding> {
    const finding = run(given, lesson);
    return finding instanceof Promise ? await finding : yield* finding;
  }
  return {
    tool: { name, description, input: jsonSchemaOf(input) },
    isListed,
    async *call(given, lesson) {
      if (!isAllowed(lesson)) return `${name}: ${instead ? yield* instead(lesson) : unavailable}`;
      const { success, data, error } = input.safeParse(given);
      if (!success) return `${name}: ${z.prettifyError(error)}`;
      const { result } = yield* traced(lesson.tools, name, find(data, lesson), ({ detail = "" }) => detail);
      return `${name} ${JSON.stringify(data)}:\n${result}`;
    },
  };
}

export async function* runLookup(call: ToolCall, listed: readonly Lookup[], lesson: Lesson): Chunks<string> {
  const called = listed.find(({ tool }) => tool.name === call.name);
  if (called === undefined) return unavailable;
  const result = yield* called.call(argumentsOf(call), lesson);
  return withoutInjections(result.slice(0, resultCharactersMax).toWellFormed());
}

/** A key that is the same for two calls of one tool with the same arguments, in any order. */
export const keyOf = (call: ToolCall) =>
  JSON.stringify([
    call.name,
    Object.entries(argumentsOf(call)).sort(([one], [other]) => (one < other ? -1 : 1)),
  ]);

/** Some models send null for an argument that they leave out. */
function argumentsOf({ input }: ToolCall): object {
  return Object.fromEntries(Object.entries(jsonIn(input) ?? {}).filter(([, value]) => value !== null));
}

/** Puts sources on the desk, and tells the model their labels. */
export function found(sources: readonly Source[], { desk }: Lesson): Finding {
  if (sources.length === 0) return { result: "Nothing was found." };
  const labels = desk.add(sources);
  const rest = sources.every((each) => desk.has(each))
    ? ""
    : " There is no room for more, so say what you couldn't read.";
  const titles = new Set(
    passagesIn(labels.flatMap((label) => desk.sourcesOf(label))).map(({ title }) => title),
  );
  return { result: inBrackets(labels) + rest, detail: [...titles].join(" · ") };
}
