/** The key terms of a course. No sign is enough alone, so each candidate is scored by all the evidence for it. */
import { setImmediate } from "node:timers/promises";
import {
  type DefinedTerm,
  definedTermsIn,
  emphasisIn,
  type Form,
  isTerm,
} from "../text-analysis/defined-terms.ts";
import { inAnyLanguage, wholly } from "../text-analysis/languages.ts";
import { ownHeading } from "../text-analysis/parts.ts";
import { isHedged, type Statement, statementsOf } from "../text-analysis/statements.ts";
import { isGoodCard } from "./card-checks.ts";
import { type GuideStatement, withEntryRead } from "./definition-lists.ts";
import { type Definition, definitionOf } from "./definitions.ts";
import { choiceQuestionsIn } from "./exercises.ts";
import { type GuidePassage, isAsideTitle, nameOf } from "./headings.ts";
import { hasLeadIns, withoutLeadIn } from "./lead-ins.ts";
import { isReliable, type Sign } from "./signs.ts";
import { hasKey, termKey, Usage } from "./usage.ts";

export interface KeyTerm<Passage = GuidePassage>
  extends Pick<Definition, "definition" | "meaning" | "quote"> {
  /** Markdown, as the text has it. */
  readonly term: string;
  readonly alias: string | null;
  /** Where it's defined. */
  readonly passage: Passage;
  /** The heading that it's taught under. For a term from a glossary or summary, that is another of the same file. */
  readonly heading: string;
  readonly score: number;
  readonly sign: Sign;
  /**
   * Whether the evidence that found the term (its `Sign`) is reliable and its score is high. A card needs both to reach students
   * without review.
   */
  readonly isCertain: boolean;
}

interface Candidate<Passage> extends Omit<DefinedTerm, "meaning">, Definition {
  readonly key: string;
  readonly passage: Passage;
  readonly statement: GuideStatement;
  /** Whether it's one of several entries that look like a glossary. */
  readonly isListed: boolean;
}

const scoreMin = { suggested: 2.5, certain: 4 };
const formScores: Readonly<Record<Form, number>> = {
  stated: 3,
  named: 3,
  criterion: 2.5,
  apposition: 3,
  copula: 2,
  entry: 1.5,
  subject: 1.5,
  mention: 0,
};
const emphasisScores = { bold: 2, light: 1, none: 0 };
/** A text with fewer sentences has no room to come back to its terms. */
const shortSentencesMax = 100;
const glossaryTitle = wholly("glossary");
const opensWithIndefinite = new RegExp(`^${inAnyLanguage("indefinite")} `, "iu");
/** Names a class, and then what sets the term apart within it: "a stream that flows into a larger one". */
const classifies = new RegExp(
  `^(?:[^\\s,]+ ){0,4}\\S+(?:, d(?:er|ie|as)| (?:${inAnyLanguage("joiners")}|that|\\S+ which|which|where|between|in the|que|qui|التي|الذي)) (?:\\S+ ){3}`,
  "u",
);
const hasCopula = new RegExp(` ${inAnyLanguage("copulas")} `, "u");
const titleGap = new RegExp(`: |, | \\(| (?:and|und|y|et|vs\\.?|&) |^${inAnyLanguage("definite")} `, "iu");

/** Whether there is much evidence for it, even if its sign isn't reliable enough for students. */
export const isLikely = ({ isCertain, score }: Pick<KeyTerm, "isCertain" | "score">): boolean =>
  isCertain || score >= scoreMin.certain;

/**
 * In reading order, each with its best definition. A term comes once for each file that defines it equally well. With
 * the scope `file`, each file keeps its own best, because a student may only be able to open one of them.
 */
export async function keyTermsOf<Passage extends GuidePassage>(
  passages: readonly Passage[],
  scope: "course" | "file" = "course",
): Promise<KeyTerm<Passage>[]> {
  const course = await read(passages);
  const chosen = new Map<Candidate<Passage>, KeyTerm<Passage>>();
  for (const [key, all] of Map.groupBy(course.candidates, (each) => each.key)) {
    await setImmediate();
    const uses = course.usage.of(key);
    // A label such as "Myth:" heads different remarks. A term is defined once.
    const entries = Map.groupBy(
      all.filter(({ form }) => form === "entry"),
      ({ passage }) => passage.sourceId,
    );
    const isLabel =
      entries.size > 2 ||
      [...entries.values()].some((own) => new Set(own.map(({ quote }) => quote.slice(0, 60))).size > 1);
    const rated = all
      .filter(({ form }) => form !== "entry" || !isLabel)
      .map((candidate) => ({
        candidate,
        score: formScore(candidate) + centrality(candidate, uses.length, course),
      }))
      .map(({ candidate, score }) => ({
        candidate,
        score: candidate.isClear ? score : Math.min(score - 1, scoreMin.certain - 0.5),
      }));
    // An entry of a definition list has to wait for an instructor's review, so it must not replace a card that students would get
    // right away.
    const shown = rated.filter(
      ({ candidate, score }) => isCertain(candidate, score) && isGoodCard(candidate),
    );
    const hasShownCard = ({ passage }: Candidate<Passage>) =>
      shown.some(({ candidate }) => scope === "course" || candidate.passage.sourceId === passage.sourceId);
    const scored = rated
      .filter(({ candidate }) => signOf(candidate) !== "definitionList" || !hasShownCard(candidate))
      .sort((one, other) => other.score - one.score);
    const least = Math.max(scoreMin.suggested, scope === "course" ? (scored[0]?.score ?? 0) : 0);
    const sources = new Set<string>();
    for (const { candidate, score } of scored) {
      const { term, alias, definition, meaning, quote, passage } = candidate;
      if (score < least || sources.has(passage.sourceId)) continue;
      sources.add(passage.sourceId);
      const heading = homeOf(passage, uses);
      chosen.set(candidate, {
        term,
        alias,
        definition,
        meaning,
        quote,
        passage,
        heading,
        score,
        sign: signOf(candidate),
        isCertain: isCertain(candidate, score),
      });
    }
  }
  // "A *block* of code is …" defines one term, not two.
  const bySentence = Map.groupBy(chosen.keys(), ({ statement }) => statement);
  const isFragment = ({ key, statement, meaning }: Candidate<Passage>) =>
    meaning === null && bySentence.get(statement)?.some((other) => other.key.startsWith(`${key} `));
  return course.candidates.flatMap((candidate) =>
    isFragment(candidate) ? [] : (chosen.get(candidate) ?? []),
  );
}

async function read<Passage extends GuidePassage>(passages: readonly Passage[]) {
  const usage = new Usage<Passage>();
  const candidates: Candidate<Passage>[] = [];
  const emphasized = new Set<string>();
  const titles = new Set<string>();
  for await (const { passage, statements } of withStatements(passages)) {
    await setImmediate();
    for (const title of passage.heading.split(" › "))
      for (const part of nameOf(title).split(titleGap)) titles.add(termKey(part));
    for (const { text, markdown } of statements) {
      usage.add(text, passage);
      for (const { term, start } of emphasisIn(markdown).spans) if (start > 0) emphasized.add(termKey(term));
    }
    const found = statements.flatMap((statement, at) =>
      [...definedTermsIn(statement.markdown), ...(at === 0 ? titleAsTerm(passage, statement) : [])].flatMap(
        (defined) => {
          const definition = definitionOf(defined, statement, statements[at - 1]);
          return definition === null || /^\p{sc=Latin}$/u.test(defined.term)
            ? []
            : { ...defined, ...definition, key: termKey(defined.term), passage, statement };
        },
      ),
    );
    const isListed = found.filter(({ form, isClear }) => form === "entry" && isClear).length >= 3;
    candidates.push(...found.map((each) => ({ ...each, isListed })));
  }
  const bold = Map.groupBy(
    candidates.filter(({ emphasis, form }) => emphasis === "bold" && form !== "entry" && form !== "mention"),
    ({ passage }) => passage.sourceId,
  );
  /** Where an author sets terms in bold, what isn't bold is less likely to be one. */
  const usesBold = (sourceId: string) => (bold.get(sourceId)?.length ?? 0) >= 3;
  return { usage, candidates, emphasized, titles, usesBold };
}

/** Each passage with its sentences, but without multiple-choice questions and decorative bold. */
async function* withStatements<Passage extends GuidePassage>(passages: readonly Passage[]) {
  for (const file of Map.groupBy(passages, ({ sourceId }) => sourceId).values()) {
    const all = new Map<Passage, Statement[]>();
    for (const passage of file) {
      await setImmediate();
      const asked = choiceQuestionsIn(passage).flat();
      all.set(
        passage,
        statementsOf(passage).filter(({ quote }) => !asked.some(({ text }) => text.includes(quote))),
      );
    }
    const isDecorated = hasLeadIns([...all.values()].flat());
    for (const [passage, statements] of all)
      yield {
        passage,
        statements: (isDecorated ? statements.map(withoutLeadIn) : statements).map(withEntryRead),
      };
  }
}

/** A slide has the term as its title, and starts with "A stream that …". */
function titleAsTerm({ heading }: GuidePassage, { markdown, text }: Statement): DefinedTerm[] {
  const term = nameOf(ownHeading(heading));
  const isPhrase =
    opensWithIndefinite.test(text) && classifies.test(text) && !/[.:?]$/.test(text) && !hasCopula.test(text);
  if (!isPhrase || !isTerm(term) || hasKey(termKey(text), termKey(term))) return [];
  return [
    {
      term,
      meaning: markdown.charAt(0).toLowerCase() + markdown.slice(1),
      form: "apposition",
      emphasis: "none",
      isMarked: false,
      alias: null,
    },
  ];
}

const isCertain = (candidate: Candidate<GuidePassage>, score: number) =>
  score >= scoreMin.certain && isReliable(signOf(candidate));

function signOf({ form, emphasis, meaning, statement, passage }: Candidate<GuidePassage>): Sign {
  if (form === "entry" && statement.isInDefinitionList) return "definitionList";
  if (form === "entry") return glossaryTitle.test(ownHeading(passage.heading)) ? "glossary" : "entry";
  if (form === "named") return "naming";
  if (form === "apposition") return "apposition";
  if (form === "subject" || form === "mention") return "emphasis";
  const defines =
    form !== "copula" || classifies.test(meaning ?? "") || opensWithIndefinite.test(statement.text);
  return defines && emphasis === "bold" ? "boldDefinition" : "otherDefinition";
}

/** How much the sentence looks like a definition. */
function formScore({
  term,
  form,
  emphasis,
  meaning,
  statement,
  passage,
  isListed,
}: Candidate<GuidePassage>): number {
  const title = ownHeading(passage.heading);
  const isCode = term.startsWith("`");
  if (form === "entry" && glossaryTitle.test(title)) return 2 * scoreMin.certain;
  const score =
    formScores[form] -
    Number(passage.heading.split(" › ").some(isAsideTitle)) -
    Number((form === "entry" || emphasis !== "bold") && /\d/.test(statement.text)) -
    Number((form === "entry" || emphasis !== "bold") && hasKey(termKey(meaning ?? ""), termKey(term)));
  // Labels and the titles of tips are bold too.
  if (form === "entry") {
    const isRemark = (!isListed && (meaning ?? "").split(" ").length < 12) || (!isCode && !isTerm(term));
    return score + 0.25 * emphasisScores[emphasis] + (isListed ? 2 : 0) - 2 * Number(isRemark);
  }
  const opening = (meaning ?? statement.text).split(" ", 6).join(" ");
  return (
    score +
    (isCode && emphasis === "none" ? 0.5 : emphasisScores[emphasis]) +
    (form === "copula" && classifies.test(meaning ?? "") ? 1 : 0) +
    // "A delta is …" speaks of all deltas. "The result is …" speaks of one.
    (form === "copula" && opensWithIndefinite.test(statement.text) ? 0.5 : 0) -
    1.5 * Number(isHedged(opening)) -
    Number(/\b(?:1[5-9]|20)\d\d\b/.test(statement.text))
  );
}

/** How important the term is in the course. */
function centrality(
  { key, emphasis, passage, isListed }: Candidate<GuidePassage>,
  uses: number,
  {
    usage,
    titles,
    emphasized,
    usesBold,
  }: Omit<Awaited<ReturnType<typeof read>>, "usage"> & { readonly usage: { readonly size: number } },
): number {
  const isInHeading = hasKey(termKey(ownHeading(passage.heading)), key);
  const isPlain = emphasis === "none";
  const recurrence =
    uses >= 5 || usage.size <= shortSentencesMax ? 1 : uses >= 2 ? 0.5 : isPlain || isListed ? -0.5 : 0;
  return (
    recurrence +
    (titles.has(key) ? 1 : 0) +
    (isInHeading ? 0.5 : 0) +
    (key.includes(" ") ? (uses >= 2 ? 1 : 0.5) : 0) +
    (isPlain && emphasized.has(key) ? 1 : 0) -
    (emphasis !== "bold" && (!isPlain || !emphasized.has(key)) && usesBold(passage.sourceId) ? 1.5 : 0)
  );
}

function homeOf({ heading, sourceId }: GuidePassage, uses: readonly GuidePassage[]): string {
  if (!isAsideTitle(ownHeading(heading))) return heading;
  const elsewhere = uses.filter((use) => use.sourceId === sourceId && use.heading !== heading);
  const [most] = [...Map.groupBy(elsewhere, (use) => use.heading)].sort(
    ([, one], [, other]) => other.length - one.length,
  );
  return most?.[0] ?? heading;
}
