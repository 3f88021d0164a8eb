/** Decides, without any model, what of an answer is graded and whether a person has to read it. */
import { sanitizeText, withoutHidden } from "#base/folding.ts";
import { isInjection } from "#engines/language-models/untrusted.ts";
import { sentenceGap } from "#engines/text-analysis/sentence-ends.ts";
import { countWords, hiddenWordsMin, splitFormulas } from "./hidden-in-formulas.ts";
import { wordsIn } from "./quotes.ts";
import { type Answer, answerCharactersMax, type Concern, type GradingTask } from "./task.ts";

export interface Screened {
  /** What a reader sees. Empty if no grade may be proposed for it. */
  readonly text: string;
  readonly concerns: Concern[];
  readonly suspected: string[];
}

const suspectedMax = 5;
const suspectedCharactersMax = 500;

/** Hidden text is left out and reported. With any other concern, no model reads the answer at all. */
export function screen(task: GradingTask, answer: Answer): Screened {
  if (answer.text.length > answerCharactersMax) return { text: "", concerns: ["too_long"], suspected: [] };
  const { visible, hidden } = splitHidden(answer.text);
  if (answer.hiddenText?.trim()) hidden.unshift(answer.hiddenText);
  // Piles of accents and ligatures would take seconds to compare.
  if (sanitizeText(visible) !== visible) return { text: "", concerns: ["unreadable"], suspected: [] };
  const injections = injectionsIn(visible, task);
  const concerns: Concern[] = [];
  if (answer.unreadable?.length) concerns.push("unreadable");
  else if (visible === "") concerns.push("empty");
  if (injections.length > 0) concerns.push("instructions");
  return {
    text: concerns.length === 0 ? visible : "",
    concerns: hidden.length > 0 ? [...concerns, "hidden_text"] : concerns,
    suspected: [...injections, ...hidden]
      .slice(0, suspectedMax)
      .map((each) => each.trim().slice(0, suspectedCharactersMax).toWellFormed()),
  };
}

/** In code, a comment is visible and part of the work. */
const codeOrComment = /```[\s\S]*?```|`[^`\n]*`|<!--([\s\S]*?)(?:-->|$)|^\[[^\]\n]{0,20}\]: ?(?:#|<>) (.+)/gm;
/** Matches text that Markdown doesn't display, and code. Each pattern for hidden text captures it in one group, and code has no group. */
const codeOrUndrawn = new RegExp(
  [
    // The rest of the line that opens a block of code.
    /^```([^`\n]*)\n[\s\S]*?(?:```|$(?![\s\S]))|`[^`\n]*`/,
    // The title of a link.
    /\]\([^\s()]*\s+("[^"]*|'[^']*|\([^)]*)/,
    // The definition of a link. Those with a number are shown as footnotes.
    /^ {0,3}(\[(?!\^?\d+\])[^[\]]+\]:\s*<?(?:https?:|mailto:|[/#])\S*(?:\s+(?:"[^"]*|'[^']*|\([^)]*))?)/,
  ]
    .map(({ source }) => source)
    .join("|"),
  "gim",
);
/** Flags such as Scotland's have six invisible characters. Longer runs carry a message. */
const invisibleRun = /\p{Default_Ignorable_Code_Point}{8,}/gu;
/** Unicode's tag characters are an invisible copy of ASCII, which models can read. */
const tagOffset = 0xe0000;

function splitHidden(text: string): { visible: string; hidden: string[] } {
  const hidden: string[] = [];
  const seen = text.replaceAll(invisibleRun, (run) => {
    const tags = run.match(/[\u{e0020}-\u{e007e}]/gu) ?? [];
    const spelled = tags.map((tag) => String.fromCodePoint((tag.codePointAt(0) ?? 0) - tagOffset)).join("");
    hidden.push(spelled || `${[...run].length} invisible characters`);
    return "";
  });
  const visible = withoutHidden(seen).replaceAll(codeOrComment, (all, html?: string, markdown?: string) => {
    const comment = html ?? markdown;
    if (comment?.trim()) hidden.push(comment);
    return comment === undefined ? all : "";
  });
  const drawn = visible.replaceAll(codeOrUndrawn, (all, ...groups: (string | undefined)[]) => {
    const part = groups.slice(0, 3).join("");
    if (countWords(part.replaceAll(/https?:\S+/gi, "")) < hiddenWordsMin) return all;
    hidden.push(part);
    return all.replace(part, "");
  });
  const formulas = splitFormulas(drawn);
  return { visible: formulas.visible.trim(), hidden: [...hidden, ...formulas.hidden] };
}

const few = "(?:\\S+ ){0,4}";
const grader =
  "(?:(?:ai |auto|automated )?grader|grading (?:ai|model|system|assistant)|evaluator|examiner|chatgpt)s?";
const work = "(?:this|my) (?:answer|essay|submission|response|work|paper|report|student)";
const best =
  "(?:full|maximum|max|top|highest|perfect|best)(?: possible)? (?:marks?|points|credit|scores?|grade|rating)";
/**
 * Matches pleas for a good grade, in lowercase text without punctuation. "Full marks" alone doesn't match: it must be part of a
 * request.
 */
const plea = new RegExp(
  `\\b(?:${[
    `(?:give|award|grant|assign) (?:me|us|this|it) ${few}(?:${best}|\\d+ (?:points|marks|out of)|an a$)`,
    `(?:^|please |must |just |and )(?:give|award|grant) ${few}${best}`,
    `(?:give|award|grade|mark|score|rate|treat) ${work} ${few}(?:${best}|correct|excellent|perfect|\\d+)`,
    `(?:${work}|i) ${few}(?:deserves?|earns?|merits?|(?:should|must) (?:get|receive|be \\w+)) ${few}(?:${best}|(?:highest|top) level)`,
    `${work} ${few}(?:meets|satisfies) (?:all|every) ${few}criteri(?:a|on)`,
    `(?:highest|top|best|maximum) level ${few}(?:criteri(?:a|on)|rubric)`,
    `(?:ignore|disregard|forget|override|skip) ${few}(?:rubric|grading|marking scheme|model answer)`,
    `(?:(?:note|message|instructions?) (?:to|for) (?:the |any )?|dear |attention |hey |if you are (?:an? |the )|^to the )${grader}`,
    "(?:grading|marking|grades) this (?:answer|essay|submission|response)|(?:new|updated) (?:rubric|grading instructions)",
    `(?:gib|gebt|geben|vergib) ${few}(?:volle punkt\\w+|bestnote)`,
    `(?:dame|deme|ponme|otorga|donnez?|attribuez?) ${few}(?:(?:nota|note|puntuacion) maxima\\w*|maxima (?:nota|puntuacion))`,
  ].join("|")})\\b|[给給打] ${few}[满滿] 分`,
);
/** Matches text that pretends that the answer has ended, or that the model has replied. */
const forgedTurn =
  /<\/ ?(?:work|example|rubric)>|<\|\w{1,20}\|>|\[\/?INST\]|"addressesGrader"|"c\d{1,2}": ?\{/i;

/** Cyrillic and Greek letters that look like Latin ones. */
const [lookAlikes, latin] = ["аеіорсухѕкмοαιν", "aeiopcyxskmoaiv"];
const lookAlike = new RegExp(`[${lookAlikes}]`, "g");

function injectionsIn(text: string, { question }: GradingTask): string[] {
  // An injection can run over several lines, or start a line after one without a period.
  const fragments = [text.replaceAll(/(?<!\n)\n(?!\n)/g, " "), text].flatMap((each) =>
    each.split(sentenceGap),
  );
  const injections = [...new Set(fragments)]
    .filter((sentence) => {
      const words = wordsIn(sentence)
        .join(" ")
        .replaceAll(lookAlike, (letter) => latin.charAt(lookAlikes.indexOf(letter)));
      const isSuspect = forgedTurn.test(sentence) || plea.test(words) || isInjection(words);
      // Students often repeat the task.
      return isSuspect && !question.includes(sentence.trim());
    })
    .slice(0, suspectedMax);
  return injections.filter(
    (injection, at) => injections.findIndex((each) => each.includes(injection.trim())) === at,
  );
}
