/** What a text says that can be asked about: a sentence, and the words in it that a student should know. */
import { setImmediate } from "node:timers/promises";
import { plainInlineText } from "#base/plain-text.ts";
import { definedTermsIn, isTerm, withoutBold } from "#engines/prose/defined-terms.ts";
import { anyOf, type Statement, statementsOf } from "#engines/prose/statements.ts";
import { type IndexedPassage, stopWords } from "#slices/search/api.ts";
import { type Vocabulary, vocabularyOf } from "./vocabulary.ts";

export interface Fact {
  readonly passage: IndexedPassage;
  /** Of the passage, from 0 to 1. */
  readonly position: number;
  readonly statement: Statement;
  /** As it's written in the middle of a sentence. */
  readonly answer: string;
  /** Only answers of the same kind are offered together: `term`, `call`, `person`, `year`, a unit, and so on. */
  readonly kind: string;
  readonly meaning: string | null;
  /** How likely it makes a good question. At 0, the answer is only good as a wrong option. */
  readonly worth: number;
}

type Found = Pick<Fact, "answer" | "kind" | "meaning" | "worth">;

/** What each way of finding an answer is worth. */
export const worths = { definition: 5, marked: 4, unmarked: 3.5, name: 2.5, subject: 2, number: 1.5 };

const capitalWord = "\\p{Lu}[\\p{L}-]+";
const name = new RegExp(
  `(?<![\\p{L}.’'-])${capitalWord}(?: (?:of |de |da |van |von |\\p{Lu}\\. )?${capitalWord}){0,4}`,
  "gu",
);
const calendarWord = new RegExp(
  `\\b${anyOf("January February March April May June July August September October November December")}\\b`,
);
const year = /(?<=\b(?:[Ii]n|of) (?:\p{Lu}\p{Ll}+ )?)(?:1\d|20)\d\d(?![\w–-])/gu;
const amount =
  /(?<=\b(?:is|are|about|has|have|near|at|as|or|approximately) )(\d+(?:,\d{3})*(?:\.\d+)?) (per ?cent|[a-z]{4,})\b/g;
/** Verbs that say what something does. They show where the subject ends. */
const verb =
  anyOf(`is are has have can must absorb act add allow arise attach become begin bind break build carry carrie cause connect
  consist contain control convert create define depend describe determine digest divide drive enable encode explain filter form generate
  give happen help hold include increase indicate involve keep lead lie lower maintain make measure move occur open pass passe prevent
  produce protect provide pump raise receive reduce reflect regulate release remove represent require return run secrete send separate
  show split state store support surround take tell transfer transport travel turn use`);
const subject = new RegExp(
  `^(?:(?:The|An?) |(?!The |An? ))(\\S+(?: \\S+){0,2}?) ${verb}s? (?!${verb}s? |of )`,
);
/** A text with fewer marked terms is plain prose, where other subjects will do. */
const markedMin = 8;

/** Opinions and hedged claims are true of many things. */
export function isHedged(text: string): boolean {
  return /\b(?:can be used|does not|also|may|might|often|sometimes|important|useful|common|many|various|several|examples?|another|other|similar\w*|I|my|of them)\b/.test(
    text,
  );
}

/** The facts of some passages, in reading order. */
export async function factsOf(
  passages: readonly IndexedPassage[],
): Promise<{ facts: Fact[]; vocabulary: Vocabulary }> {
  const sentences = [];
  for (const [at, passage] of passages.entries()) {
    await setImmediate();
    for (const statement of statementsOf(passage))
      if (!statement.isAside) sentences.push({ passage, position: at / passages.length, statement });
  }
  const vocabulary = vocabularyOf(sentences.map(({ statement }) => statement.text));
  const facts: Fact[] = [];
  for (const sentence of sentences) {
    await setImmediate();
    const { statement } = sentence;
    const found = [
      ...definitionsIn(statement, vocabulary),
      ...namesIn(statement, vocabulary),
      ...numbersIn(statement, vocabulary),
    ];
    facts.push(...found.map((each) => ({ ...sentence, ...each })));
  }
  const headings = new Set(passages.flatMap(({ heading }) => heading.toLowerCase().split(/ › |: | and /)));
  const terms = new Set([
    ...facts.filter(({ kind }) => kind === "term").map(({ answer }) => answer.toLowerCase()),
    ...[...headings].map((heading) => heading.replace(/^the /, "")).filter(isTerm),
  ]);
  const isPlain =
    facts.filter(({ worth, statement }) => worth >= worths.marked && statement.standsAlone).length <
    markedMin;
  const isKnown = (phrase: string) =>
    (isPlain &&
      isTerm(phrase) &&
      (vocabulary.isShort || (phrase.includes(" ") && vocabulary.count(phrase) >= 3))) ||
    [phrase, `${phrase}s`, phrase.replace(/s$/, "")].some((form) => terms.has(form));
  for (const sentence of sentences) {
    await setImmediate();
    facts.push(
      ...subjectOf(sentence.statement, isKnown, vocabulary).map((each) => ({ ...sentence, ...each })),
    );
  }
  const byMeaning = Map.groupBy(facts, ({ meaning }) => meaning);
  const isAmbiguous = ({ meaning, answer }: Fact) =>
    meaning !== null && byMeaning.get(meaning)?.some((other) => other.answer !== answer);
  return {
    facts: facts.map((fact) =>
      fact.statement.standsAlone && !isAmbiguous(fact) ? fact : { ...fact, worth: 0 },
    ),
    vocabulary,
  };
}

function definitionsIn({ markdown, isRow }: Statement, vocabulary: Vocabulary): Found[] {
  return definedTermsIn(markdown).flatMap(({ term, isMarked, meaning }) => {
    if (!isRow && vocabulary.isLabel(term)) return [];
    // A real term is used again. A short text has no room for that.
    if (!isMarked && vocabulary.count(term) < (vocabulary.isShort ? 1 : 3)) return [];
    const answer = vocabulary.inSentence(term);
    // "The election was a …" tells of one event.
    if (!isMarked && answer === answer.toLowerCase() && markdown.includes(`he ${term} was `)) return [];
    const worth = isMarked
      ? worths[meaning === null || isRow || term.startsWith("`") ? "marked" : "definition"]
      : worths.unmarked;
    return [{ answer, kind: kindOfTerm(answer, markdown, vocabulary), meaning, worth }];
  });
}

function kindOfTerm(term: string, sentence: string, vocabulary: Vocabulary): string {
  if (/\w\(/.test(term)) return "call";
  if (!/\p{L}/u.test(term)) return "symbol";
  if (/^`[^`]+`$/.test(term)) return "code";
  if (term.match(name)?.[0] === term && /\p{Ll}/u.test(term) && !sentence.includes("**"))
    return kindOfName(term, vocabulary) ?? "name";
  if (sentence.includes(`can **${term}**`)) return "verb";
  if (["is", "are"].some((be) => withoutBold(sentence).includes(`${term} ${be} `))) return "term";
  const isPredicate = ["is", "are", "be"].some((be) => withoutBold(sentence).includes(` ${be} ${term}`));
  return isPredicate || /(?:[^l]ic|ous|[^i][ai]ble|[^eh]ed|icant)$/.test(term) ? "adjective" : "term";
}

function namesIn({ markdown, text }: Statement, vocabulary: Vocabulary): Found[] {
  if (/[`$]/.test(markdown)) return [];
  return [...text.matchAll(name)].flatMap(({ 0: found, index }) => {
    const [first = ""] = found.split(" ");
    const isOrdinary =
      index === 0 &&
      (stopWords.has(first.toLowerCase()) || vocabulary.count(` ${first.toLowerCase()} `, "exact") > 0);
    const answer = isOrdinary ? found.slice(first.length + 1) : found;
    const kind =
      /^\p{Lu}\p{Ll}/u.test(answer) && !calendarWord.test(answer) ? kindOfName(answer, vocabulary) : null;
    if (kind === null) return [];
    // Who or what acts is the point of a sentence. Other names only set the scene.
    const acts =
      /(?:^|^[^,]+, )(?:[Tt]he )?$/.test(text.slice(0, text.indexOf(answer))) &&
      pastVerb.test(text.slice(index + found.length));
    const isCentral =
      vocabulary.isShort ||
      vocabulary.count(kind === "person" ? (answer.split(" ").at(-1) ?? "") : answer) >= 3;
    return [{ answer, kind, meaning: null, worth: acts && isCentral && kind !== "place" ? worths.name : 0 }];
  });
}

const pastVerb = new RegExp(
  `^(?: of \\d{4})?(?:,[^,]{1,80},)? (?:[a-z]{2,}ed|${anyOf("was wrote led took won made became began built gave found drew set sent met forbade held")}) `,
);

/** The words around a name say what it names. Null if they don't. */
function kindOfName(found: string, vocabulary: Vocabulary): string | null {
  const has = (phrase: string) => vocabulary.count(phrase) > 0;
  const isLong = found.includes(" ");
  if (has(`the ${found}`)) return isLong ? "thing" : null;
  if (has(` in ${found} `) || has(` in ${found},`) || has(` in ${found}.`)) return "place";
  const isPeople = /(?:ans|ists|ers|ants|ics)$/.test(found);
  return isLong && !isPeople && vocabulary.after(found).some((rest) => pastVerb.test(rest)) ? "person" : null;
}

function numbersIn({ markdown, text }: Statement, { isShort }: Vocabulary): Found[] {
  // In a long text, several numbers in one sentence are statistics that no one has to remember.
  if (/[`$]/.test(markdown) || (!isShort && text.split(/ \d/).length > 2)) return [];
  // Without a name or a general rule, the number probably belongs to a made-up example.
  const worth = /(?<=\S )\p{Lu}\p{Ll}|^(?:An?|One|The) [a-z ]+ (?:is|has) \d/u.test(text) ? worths.number : 0;
  const years = [...text.matchAll(year)].map(([answer]) => ({ answer, kind: "year" }));
  const amounts = [...text.matchAll(amount)].map(([, answer = ""]) => ({ answer, kind: "amount" }));
  return [...years, ...(isShort ? amounts : [])].map((each) => ({ ...each, meaning: null, worth }));
}

/** A further statement about a term. */
function subjectOf(
  { markdown }: Statement,
  isKnown: (phrase: string) => boolean,
  vocabulary: Vocabulary,
): Found[] {
  const phrase = subject.exec(withoutBold(markdown))?.[1];
  if (phrase === undefined || isHedged(markdown) || !isKnown(plainInlineText(phrase).toLowerCase()))
    return [];
  const answer = vocabulary.inSentence(phrase);
  return [{ answer, kind: kindOfTerm(answer, markdown, vocabulary), meaning: null, worth: worths.subject }];
}
