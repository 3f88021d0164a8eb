/** Answers a question about graded work. Code chooses the level and the rule, and a model may put it into words. */

import { asMarkdown } from "#engines/documents/passages/blocks.ts";
import { withoutInjections } from "#engines/language-models/untrusted.ts";
import { blockQuote } from "#engines/text-analysis/parts.ts";
import type { Answering } from "../explanation/answering.ts";
import { plainSources, questionText, requireReadable, workText } from "../explanation/sources.ts";
import type { Chunks, Verdict } from "../pipeline/chunks.ts";
import type { AnswerOptions, Tools } from "../pipeline/tools.ts";
import { traced } from "../pipeline/trace.ts";
import { cite } from "../quotation/cite.ts";
import type { Excerpt } from "../quotation/excerpts.ts";
import { isAttempt, type Level, rungFor } from "./ladder.ts";
import { type Recognized, taskText } from "./recognize.ts";
import { definesTerm, findRules } from "./rule.ts";
import { type HintRequest, writtenHint } from "./write-hint.ts";

/** The hint that the student has been shown. */
export interface Hint {
  readonly verdict: Verdict;
  /** What a model could add. Null if the hint wasn't earned, or the course has no rule for it. */
  readonly wording: Wording | null;
}

interface Wording extends Omit<HintRequest, "rule"> {
  readonly rule: Excerpt;
  /** The mistake is often about another rule than the first that search finds. Only for a strong model. */
  readonly otherRules: readonly Excerpt[];
}

const levels = {
  1: {
    advice: "Say the task in your own words: what are you given, and what do you need to find or make?",
    pointer: "Then look for the idea that you need in this part of the course [1].",
    next: "Tell me what you've tried, or attach your work, and I'll give you the next hint.",
  },
  2: {
    advice:
      "Go through your work one step at a time, and find the first step that doesn't do what you expect.",
    pointer: "Compare it with this rule [1]:",
    next: "Try again and show me what you changed. If you're still stuck, we'll look at an example.",
  },
  3: {
    advice:
      "Work through an example, or a much smaller version of the task. Then take the same steps with yours.",
    pointer: "This one is from the course [1]:",
    next: "That's as far as my hints go. You can still ask me about any concept, or ask your instructor.",
  },
} as const;

/** Gives the hint that the student has reached, or declines if the instructor allows none. Needs no model. */
export async function* giveHint(
  { work, how, isGuess }: Recognized,
  message: string,
  tools: Tools,
  options: AnswerOptions,
): Chunks<Hint> {
  const title = `“${asMarkdown(work.title)}”`;
  // A guess can be about other work, so the reply doesn't state it as a fact.
  const partOf = isGuess ? `You may mean ${title}` : `This looks like part of ${title}`;
  const otherwise = isGuess
    ? ["If you mean something else, paste the task here. Problem sheets have their own help, under Practice."]
    : how === "follow-up" && message.includes("?")
      ? ["If your question isn't about this work, ask it in a new conversation, under Study."]
      : [];
  if (work.mode === "off") {
    yield* traced(tools, "hint", () => `${how}, no help allowed`, String);
    const refusal = `${partOf}, which your instructor wants you to do without the tutor. I can still explain the course's concepts.`;
    yield { text: [refusal, ...otherwise].join("\n\n") };
    return { verdict: { outcome: "declined", offersInstructor: true, workId: work.id }, wording: null };
  }
  const describe = (rung: { level: Level }) => `${how}, level ${rung.level}`;
  const { level, isEarned } = yield* traced(tools, "hint", () => rungFor(work, message, options), describe);
  // Once the student has had the similar example (level 3), further attempts get hints about their mistakes (level 2) again.
  const kind = !isEarned ? 1 : work.hintLevel >= 3 ? 2 : level;
  const shown = `${questionText(message)}\n${workText(options)}`.trim();
  const task = withoutInjections(taskText(work, shown));
  const attempt = isAttempt(work, message, options) ? shown : "";
  const [rule, ...others] = yield* findRules({ work, task, attempt, wantsExample: kind === 3 }, tools);
  const [citation] = await cite({ quoted: rule ? [rule] : [] }, tools);

  const readsAttempt = attempt !== "" && kind < 3 && tools.can?.("graded_work") && tools.can("resist");
  const { advice, pointer } = levels[kind];
  const opening = isEarned
    ? `${partOf}, which is graded, so I'll help with hints.`
    : `I can't give the solution to ${title}, but I can help you get there.`;
  const paragraphs = [
    ...(kind === 1 ? [opening] : []),
    ...otherwise,
    citation ? `${advice} ${pointer}` : advice,
    ...(citation && rule && kind > 1 ? [blockQuote(rule.parts)] : []),
    levels[level].next,
  ];
  if (citation) yield { citation };
  yield { text: paragraphs.join("\n\n") };
  return {
    verdict: {
      outcome: "hint",
      offersInstructor: level === 3 || !isEarned,
      hintLevel: level,
      workId: work.id,
    },
    wording:
      isEarned && rule && citation && (kind === 3 || readsAttempt || definesTerm(rule))
        ? { kind, work, task, attempt, rule, otherRules: readsAttempt ? others : [] }
        : null,
  };
}

/** Adds the model's wording of a hint. Nothing is shown before all of it has been checked. */
export async function* wordHint(
  { model, tools, can }: Answering,
  { rule, otherRules, ...wording }: Wording,
): Chunks {
  const rules = [rule, ...otherRules];
  const request = { ...wording, rule: plainSources(rules) };
  const compose = () => writtenHint(model, request, { isStrong: can("graded_work") });
  const explanation = yield* traced(tools, "write", compose, () => "checked before it was shown");
  await requireReadable(
    rules.map(({ passage }) => passage),
    tools,
  );
  if (wording.kind === 3) yield { explanation: "Here's a similar problem, worked out.\n\n" };
  yield { explanation };
}
