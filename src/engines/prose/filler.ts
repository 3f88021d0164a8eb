/** Objectives and exercises sound just like students' questions, so they match best, and explain nothing. */
import type { Part } from "./parts.ts";

const fillerHeading =
  /^[\d. ]{0,9}(?:(?:learning )?objectives|learning (?:goals|outcomes)|exercises|exercise \d[\d.]{0,5}|(?:review|practice) (?:questions|problems)|references|(?:table of )?contents|further reading)$/i;
const announcesGoals = /\b(?:you|students) (?:should|will) be able to\b/i;
const setsTask =
  /^(?:(?:given|using|then|next|in) ?[^.]{0,120}, )?(?:(?:write|implement|complete|improve|modify|update|rewrite|edit|fix|run) (?:an?|the|this|two) (?:\S{1,20} ){0,2}(?:program|functions?|class|code|script|essay)\b|(?:create|define) an? (?:\S{1,20} ){0,2}(?:program|function|class)(?:,| that| called| named))|\b(?:your task|(?:the|your) (?:program|output|answer) should)\b/i;
const pointsElsewhere =
  /\b(?:the following questions?|questions below)\b|^(?:in )?this (?:chapter|section|lecture|unit)\b|^(?:consider|given) the (?:following|code|example)|^(?:for each|which) of the following|^(?:please )?refer to\b/i;

/** The parts of a passage that are only quoted if there is nothing else. */
export function fillerIn(parts: readonly Part[], heading: string): Set<Part> {
  if (fillerHeading.test(heading.split(" › ").at(-1) ?? "")) return new Set(parts);
  const filler = parts.filter(
    ({ kind, text, markdown, block }, at) =>
      kind !== "code" &&
      (pointsElsewhere.test(text) ||
        // A question in the middle of a paragraph is answered right away.
        (text.endsWith("?") && (kind === "item" || parts[at + 1]?.block !== block)) ||
        // Code from a table cell has lost its line breaks.
        markdown.includes("```")),
  );
  const goals = parts.findIndex(({ text }) => announcesGoals.test(text));
  if (goals >= 0) {
    const end = parts.findIndex(({ kind }, at) => at > goals && kind !== "item");
    const start = parts.findIndex(({ block }) => block === parts[goals]?.block);
    filler.push(...parts.slice(start, end < 0 ? undefined : end));
  }
  const task = parts.findIndex(({ kind, text }) => kind !== "code" && setsTask.test(text));
  if (task >= 0) {
    // A few sentences before a task set its scene, unless they introduce a term.
    const before = parts.slice(0, task);
    const explains = before.length > 4 || before.some(({ markdown }) => markdown.includes("**"));
    filler.push(...parts.slice(explains ? task : 0));
  }
  return new Set(filler);
}
