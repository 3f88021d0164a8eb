/** Answers a question about graded work. Nothing that a model writes is shown before all of it has been checked. */
import { z } from "zod";
import { numbered, tagged, withoutOrders } from "#engines/chat/untrusted.ts";
import { asMarkdown } from "#engines/inspector/passages/blocks.ts";
import { type Evidence, findEvidence } from "../pipeline/evidence.ts";
import type { Piece, Pieces } from "../pipeline/pieces.ts";
import { quote } from "../pipeline/quote.ts";
import type { GradedWork } from "../pipeline/tools.ts";
import { traced } from "../pipeline/trace.ts";
import { wholeAnswer } from "../pipeline/whole-answer.ts";
import { checkedReply } from "../stages/output/checked-reply.ts";
import { type Answering, requestFor, UnusableReply, unlessFailed } from "../stages/request.ts";
import { citing, questionText, sourceText, workText } from "../stages/sources.ts";
import { isOnlyHint, isOtherProblem } from "./giveaways.ts";
import { type Level, rungFor } from "./ladder.ts";
import { containsTask, type Recognized, taskText } from "./recognize.ts";

type WithoutModel = Pick<Answering, "tools" | "options">;

const levels = {
  1: {
    prompt: "hint-nudge",
    tokensMax: 120,
    advice: "Say the task in your own words: what are you given, and what do you need to find or make?",
    next: "Tell me what you've tried, or attach your work, and I'll give you the next hint.",
  },
  2: {
    prompt: "hint-mistake",
    tokensMax: 160,
    advice:
      "I can't check your work right now. Go through it one step at a time, and find the first step that you can't explain with the course's rules.",
    next: "Try again and show me what you changed. If you're still stuck, we'll look at an example.",
  },
  3: {
    prompt: "hint-example",
    tokensMax: 500,
    advice:
      "Work through an example from the course, or a much smaller version of the task. Then take the same steps with yours.",
    next: "That's as far as my hints go. You can still ask me about any concept, or ask your instructor.",
  },
} as const;

const sourcesMax = 3;

/** Gives the hint that the student has reached, or declines if the instructor allows none. Ends the answer. */
export async function* giveHint(
  { work, how }: Recognized,
  message: string,
  answering: Answering | WithoutModel,
): Pieces {
  const { tools, options } = answering;
  const title = `“${asMarkdown(work.title)}”`;
  if (work.mode === "off") {
    yield* traced(tools, "hint", () => `${how}, no help allowed`, String);
    yield {
      text: `This looks like part of ${title}, which your instructor wants you to do without the tutor. I can still explain the course's concepts.`,
    };
    return yield { verdict: { outcome: "declined", offersInstructor: true, workId: work.id } };
  }
  const { level, isEarned } = yield* traced(
    tools,
    "hint",
    () => rungFor(work, message, options),
    (rung) => `${how}, level ${rung.level}`,
  );
  const task = withoutOrders(taskText(work, `${message}\n${workText(options)}`));
  const evidence = yield* findEvidence(task, tools, { courseTitle: options.courseTitle });
  // After the example, further attempts get hints about their mistakes again.
  const kind = !isEarned ? 1 : work.hintLevel >= 3 ? 2 : level;
  let hint: Piece[] | null = null;
  if (
    isEarned &&
    "model" in answering &&
    answering.switches.write &&
    evidence.retrieved.passages.length > 0
  ) {
    const compose = () => writtenHint(answering, { kind, work, task, message, evidence });
    hint = yield* unlessFailed(traced(tools, "write", compose, () => "checked before it was shown"));
  }
  hint ??= await hintFromCourse(answering, kind, evidence);
  const opening = isEarned
    ? `This looks like part of ${title}, which is graded, so I'll help with hints.`
    : `I can't give the solution to ${title}, but I can help you get there.`;
  if (kind === 1) yield { text: `${opening}\n\n` };
  yield* hint;
  yield { text: `\n\n${levels[level].next}` };
  yield {
    verdict: {
      outcome: "hint",
      offersInstructor: level === 3 || !isEarned,
      hintLevel: level,
      workId: work.id,
    },
  };
}

interface Wanted {
  readonly kind: Level;
  readonly work: GradedWork;
  readonly task: string;
  readonly message: string;
  readonly evidence: Evidence;
}

/**
 * A model can't give away or obey what it never sees. The student's words only reach it for a hint about their
 * mistake, and the example is written without the task.
 */
async function writtenHint(
  { model, tools, options }: Answering,
  { kind, work, task, message, evidence }: Wanted,
): Promise<Piece[]> {
  const passages = evidence.retrieved.passages
    .filter(({ text }) => !containsTask(text, work))
    .slice(0, sourcesMax);
  const sources = passages.map(sourceText);
  const told = kind === 3 ? "" : task;
  const attempt = kind === 2 ? `${questionText(message)}\n${workText(options)}` : "";
  const parts = [numbered("source", sources), tagged("task", told), tagged("work", attempt)];
  const context = `${told}\n${attempt}`;
  const statements = await Array.fromAsync(
    checkedReply(model, requestFor(model, { ...levels[kind], parts }), { sources, context }),
  );

  const passesRules =
    kind === 3
      ? isOtherProblem(statements, sources, work)
      : isOnlyHint(statements, [...sources, context].join("\n"));
  const hint = tagged("hint", statements.map(({ text }) => text).join("\n"));
  const review = requestFor(model, {
    prompt: "hint-review",
    parts: [tagged("task", task), hint],
    tokensMax: 20,
  });
  if (
    !passesRules ||
    (await model.chat.object({ ...review, schema: z.object({ givesAway: z.boolean() }) })).givesAway
  )
    throw new UnusableReply("The model's hint gave too much away.");

  const piecesOf = citing(passages, tools);
  const pieces: Piece[] = kind === 3 ? [{ text: "Here's a similar problem, worked out.\n\n" }] : [];
  for (const statement of statements) pieces.push(...(await piecesOf(statement)));
  return pieces;
}

/** Without a model: first where to look, then what the course says there, then its example. */
async function hintFromCourse(
  { tools, options }: WithoutModel,
  kind: Level,
  evidence: Evidence,
): Promise<Piece[]> {
  const { advice } = levels[kind];
  // Asked like this, the quotation leaves out what was already shown.
  const wanted = kind === 3 ? { ...evidence, asked: "Show another example" } : evidence;
  const { courseTitle, history } = options;
  const { text, citations } = wholeAnswer(
    await Array.fromAsync(quote(wanted, tools, { courseTitle, history })),
  );
  if (citations.length === 0) return [{ text: advice }];
  const pointer =
    kind === 1 ? " Then look for the idea that you need in this part of the course [1]." : `\n\n${text}`;
  return [...citations.map((citation) => ({ citation })), { text: advice + pointer }];
}
