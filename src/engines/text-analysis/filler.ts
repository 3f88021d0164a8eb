/** What isn't content. Objectives, exercises and captions sound just like students' questions, and explain nothing. */
import { cellsOf } from "#shared/text/markdown-blocks.ts";
import { inAnyLanguage, wholly } from "./languages.ts";
import { blocksOf, ownHeading, type Part } from "./parts.ts";

const goalsHeading = wholly("objectives");
const fillerHeading = wholly("exercises");
const trueOrFalse = inAnyLanguage("trueOrFalse");
const asksIfTrue = new RegExp(`^${trueOrFalse} ?[:.—]|${trueOrFalse} ?[?؟]`, "iu");
const numberedGoal = /^\W{0,4}LO ?\d{1,2}[.:]\W{0,2} /;
/** "< Previous | Contents | Next >", the settings at the top of a Markdown file, or an address on its own. */
const navigation =
  /^[<«←] ?\S[^|]{0,120}\||\|[^|]{1,120}[>»→]$|^--- \w{1,20}: |^https?:\/\/\S*(?: \S*[/=]\S*)*$/;
const announcesGoals = /\b(?:you|students) (?:should|will) be able to\b/i;
const setsTask =
  /^(?:(?:given|using|then|next|in) ?[^.]{0,120}, )?(?:(?:write|implement|complete|improve|modify|update|rewrite|edit|fix|run) (?:an?|the|this|two) (?:\S{1,20} ){0,2}(?:program|functions?|class|code|script|essay)\b|(?:create|define) an? (?:\S{1,20} ){0,2}(?:program|function|class)(?:,| that| called| named))|^given [^.]{1,120}, (?:print|write|find|create|calculate) |\b(?:your task|(?:the|your) (?:program|output|answer) should)\b/i;
const pointsElsewhere =
  /\b(?:the following questions?|questions? below)\b|^(?:in )?this (?:chapter|section|lecture|unit)\b|^(?:consider|given) the (?:following|code|example)|^(?:for each|which) of the following|^(?:please )?refer to\b/i;
const credit =
  /(?:^|\()(?:(?:photo|image) )?(?:credits?|sources?)(?: \S{1,12})?: |©|\bCC(?:[ -]BY|0)\b|\ball rights reserved\b/i;
/** "Figure 3.2 A cell" names a figure. "Figure 3.2 shows a cell" is a sentence about it. Only captions have a credit. */
const caption =
  /^(?:Figure|Fig\.|Figura|Abbildung|Abb\.|Table|Tabla|Tabelle|Tableau) ?(?:\d[\d.-]{0,8}:?|:) \P{Ll}|\([Cc]redit\b/u;

/** The captions of figures and tables. They belong with their figure, but answer nothing alone. */
export function captionsIn(parts: readonly Part[]): Part[] {
  const blocks = blocksOf(parts);
  return blocks
    .filter((block) => block[0]?.kind === "sentence" && caption.test(block.map(({ text }) => text).join(" ")))
    .flat()
    .filter(({ text }) => !credit.test(text));
}

/**
 * The rows of tables of example data: cases that are numbered from 0 or 1, with several variables, and with no column that
 * names them. They can illustrate a text, but no one looks up a fact in them.
 */
export function exampleDataIn(parts: readonly Part[]): Part[] {
  return blocksOf(parts.filter(({ kind }) => kind === "row"))
    .filter(isExampleData)
    .flat();
}

function isExampleData(table: readonly Part[]): boolean {
  const rows = table.map(({ markdown }) => cellsOf(markdown).map((cell) => cell.trim()));
  const [numbers = [], ...variables] = (rows[0] ?? []).map((_, at) => rows.map((cells) => cells[at] ?? ""));
  const hasNames = (cells: readonly string[]) =>
    cells.some((cell) => /\p{L}/u.test(cell)) && new Set(cells).size === cells.length;
  const isValue = (cell: string) => !/\p{L} \p{L}/u.test(cell);
  return (
    ["0,1,2", "1,2,3"].includes(numbers.slice(0, 3).join()) &&
    variables.length >= 3 &&
    variables.every((cells) => cells.every(isValue) && !hasNames(cells))
  );
}

/** The parts of a passage that are never an answer. */
export function fillerIn(parts: readonly Part[], heading: string): Set<Part> {
  if ([goalsHeading, fillerHeading].some((each) => each.test(ownHeading(heading)))) return new Set(parts);
  const filler = parts.filter(
    ({ kind, text, markdown, block }, at) =>
      kind !== "code" &&
      (pointsElsewhere.test(text) ||
        (kind === "sentence" && navigation.test(text)) ||
        (kind !== "figure" && credit.test(text)) ||
        // A question in the middle of a paragraph is answered right away.
        (text.endsWith("?") && (kind === "item" || parts[at + 1]?.block !== block)) ||
        // Code from a table cell has lost its line breaks.
        markdown.includes("```")),
  );
  filler.push(
    ...announcedGoals(parts),
    ...captionsIn(parts),
    ...trueOrFalseClaims(parts),
    ...exampleDataIn(parts),
  );
  const task = parts.findIndex(({ kind, text }) => kind !== "code" && setsTask.test(text));
  if (task >= 0) {
    // A few sentences before a task set its scene, unless they introduce a term.
    const before = parts.slice(0, task);
    const explains = before.length > 4 || before.some(({ markdown }) => markdown.includes("**"));
    filler.push(...parts.slice(explains ? task : 0));
  }
  return new Set(filler);
}

/** The learning objectives that a passage lists, in Markdown. */
export function objectivesIn(parts: readonly Part[], heading: string): string[] {
  const numbered = parts.flatMap(({ text }, at) =>
    numberedGoal.test(`${text} `)
      ? `${text} `.replace(numberedGoal, "").trim() || (parts[at + 1]?.text ?? [])
      : [],
  );
  if (numbered.length > 0) return numbered;
  return (goalsHeading.test(ownHeading(heading)) ? parts : announcedGoals(parts))
    .filter(({ kind }) => kind === "item")
    .map(({ markdown }) => markdown.replace(/^\S+\s+/, ""));
}

/** The paragraph or list of a true-or-false exercise. If the question stands alone, its claims follow it. */
function trueOrFalseClaims(parts: readonly Part[]): Part[] {
  const blocks = blocksOf(parts);
  return blocks.flatMap((block, at) => {
    if (!block.some(({ kind, text }) => kind !== "code" && asksIfTrue.test(text))) return [];
    const isAlone = block.length === 1 && /[:?؟]$/.test(block[0]?.text ?? "");
    return blocks.slice(at, at + (isAlone ? 2 : 1)).flat();
  });
}

/** The paragraph that announces objectives, and the list after it. */
function announcedGoals(parts: readonly Part[]): Part[] {
  const goals = parts.findIndex(({ text }) => announcesGoals.test(text));
  if (goals < 0) return [];
  const end = parts.findIndex(({ kind }, at) => at > goals && kind !== "item");
  const start = parts.findIndex(({ block }) => block === parts[goals]?.block);
  return parts.slice(start, end < 0 ? undefined : end);
}
