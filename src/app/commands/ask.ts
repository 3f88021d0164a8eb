/** `lyceum ask`: asks the tutor of a course, and prints the answer with its sources. */
import type { ComposedCommand, Hands } from "#api/cli/composed-command.ts";
import { usage } from "#api/cli/failure.ts";
import { withAllPages } from "#api/cli/pages.ts";
import { foldText } from "#base/folding.ts";
import type { JsonObject } from "#base/json.ts";
import { placeName } from "#shared/place-address.ts";
import { wholeAnswer } from "#shared/whole-answer.ts";
import type { Chunk, Citation, WholeAnswer } from "#slices/tutor/pipeline/chunks.ts";
import type { OutputOf } from "../client-types.ts";

export const askCommand: ComposedCommand = {
  words: ["ask"],
  summary: "Asks the tutor of a course a question.",
  takes: { name: "question...", about: "your question, in your own words" },
  options: [
    {
      flags: "--course <code>",
      about: "the code, title or id of the course. Not needed if you have only one",
    },
    { flags: "--follow-up", about: "continue your last conversation in the course" },
    { flags: "--file <path>", about: "a file or photo of your work to ask about" },
    { flags: "--quote-only", about: "only search the course, without a chat model" },
    { flags: "--trace", about: "show how the answer was made" },
  ],
  async run(hands, { operand: question = "", options }) {
    const courseId = await chooseCourse(hands, options.course);
    const input: JsonObject = { courseId, question, quoteOnly: options.quoteOnly === true };
    if (options.followUp === true) input.conversationId = await lastConversation(hands, courseId);
    if (typeof options.file === "string") {
      const added = await hands.call("tutor.attachFile", { courseId }, options.file);
      input.attachmentId = (added as OutputOf<"tutor.attachFile">).attachmentId;
    }
    const chunks: Chunk[] = [];
    await hands.stream<Chunk & { note?: string }>("tutor.askLlm", input, (chunk) => {
      const { text, queue, stage, restart, note, verdict } = chunk;
      // The notes have the sources with their links.
      if (chunks.at(-1)?.verdict !== undefined) return null;
      const hasText = chunks.some((each) => each.text !== undefined);
      chunks.push(chunk);
      if (text !== undefined) return { text };
      if (queue?.place) return { progress: `Waiting for the chat model: number ${queue.place} in line` };
      if (stage !== undefined) return { progress: `Working: ${stage.name.replaceAll("_", " ")}` };
      if (restart !== undefined) {
        const reason = [hasText ? "Ignore the text above." : "", restart.reason].join(" ").trim();
        return reason === "" ? null : { text: `${hasText ? "\n\n" : ""}(${reason})\n\n` };
      }
      if (note !== undefined) return { text: `\n\n(${note})` };
      if (verdict === undefined) return null;
      const answer = wholeAnswer(chunks);
      const trace = options.trace === true ? traceOf(answer) : "";
      return { text: notesOf(answer, { server: hands.server, courseId, question }) + trace };
    });
    return 0;
  },
};

async function chooseCourse(hands: Hands, named: unknown): Promise<string> {
  const list = (input: JsonObject) => hands.call("courses.listCourses", input);
  const all = await withAllPages(await list({}), (cursor) => list({ cursor }));
  const courses = (all as OutputOf<"courses.listCourses">).items.filter(({ state }) => state !== "archived");
  if (courses.length === 0) throw usage("You're not in a course yet.");
  const matches = courses.filter(
    ({ courseId, code, title }) =>
      typeof named !== "string" || [courseId, code, title].map(foldText).includes(foldText(named)),
  );
  const [first] = matches;
  if (first !== undefined && matches.length === 1) return first.courseId;
  const choices = courses.map(({ courseId, code, title, term }) => {
    const isUnique = courses.filter((other) => other.code === code).length === 1;
    return `--course ${JSON.stringify(isUnique ? code : courseId)}  ${title} (${term})`;
  });
  throw usage(
    first === undefined ? `You have no course "${named}".` : "Which course is your question about?",
    section("Add one of these", choices).trimStart(),
  );
}

async function lastConversation(hands: Hands, courseId: string): Promise<string> {
  const page = await hands.call("tutor.listConversations", { courseId, limit: 1 });
  const [last] = (page as OutputOf<"tutor.listConversations">).items;
  if (last === undefined)
    throw usage("You have no conversation in this course yet.", "Leave out --follow-up.");
  return last.conversationId;
}

/** What follows the text: sources, warnings and next steps. */
function notesOf(
  { citations, outside, flags, choices, links, verdict }: WholeAnswer,
  { server, courseId, question }: Readonly<Record<"server" | "courseId" | "question", string>>,
): string {
  const cited = (role: Citation["role"]) =>
    citations
      .filter((citation) => citation.role === role)
      .map((citation) => `[${citation.number}] ${nameOf(citation)}\n      ${new URL(citation.path, server)}`);
  const form = `/courses/${courseId}/forum/new#${new URLSearchParams({ question })}`;
  return [
    verdict?.isTruncated ? " …\n\n(For the rest: lyceum ask --follow-up Continue)" : "",
    flags.length > 0 ? "\n\n(This answer may contradict the course. Compare it with its sources.)" : "",
    section("Sources", cited("source")),
    section(
      "From outside the course",
      outside.map(({ number, title, url }) => `[${number}] ${title}\n      ${url}`),
    ),
    section("Also see", [
      ...cited("further"),
      ...links.map(({ label, path }) => `${label}: ${new URL(path, server)}`),
    ]),
    section(
      "You could ask",
      choices.map((choice) => choice.question),
    ),
    section("Ask your instructor", verdict?.offersInstructor ? [new URL(form, server).href] : []),
  ].join("");
}

function nameOf({ title, heading, place }: Citation): string {
  const name = [...new Set([title, ...heading.split(" › ")])].filter((part) => part !== "").join(" › ");
  return [name, placeName(place)].filter((part) => part !== "").join(", ");
}

function traceOf({ trace }: WholeAnswer): string {
  const lines = trace.map(({ name, state, durationMs, detail }) =>
    `${name.padEnd(16)}${String(durationMs).padStart(6)} ms  ${state === "failed" ? "failed " : ""}${detail}`.trimEnd(),
  );
  return section("Trace", lines);
}

function section(title: string, lines: readonly string[]): string {
  return lines.length === 0 ? "" : `\n\n${title}:\n${lines.map((line) => `  ${line}`).join("\n")}`;
}
