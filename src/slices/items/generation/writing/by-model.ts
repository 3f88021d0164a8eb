/** One question from a chat model, and the checks that it must pass. Small models follow an example better than a schema. */
import { markdownToShortText, plainShortText } from "#base/short-text.ts";
import type { ChatMessage, ChatModel } from "#engines/chat/port.ts";
import { loadPrompt } from "#engines/chat/prompts.ts";
import { defused } from "#engines/chat/untrusted.ts";
import { capitalized } from "#engines/prose/statements.ts";
import { numbersIn } from "#engines/prose/support.ts";
import { negation, sharedCount, shareIn, termsOf, wordsOf } from "#engines/prose/wording.ts";
import { type Flaw, flawOf } from "./checks.ts";
import type { Excerpt } from "./excerpts.ts";
import { unmarkedOptions, visibleText } from "./model-text.ts";
import { distractorCount, optionsOf, type Question, type Writing } from "./question.ts";

const needsSource =
  /\b(?:(?:according to|based on) the (?:given |provided )?(?:text|source)|th(?:e|is) (?:passage|excerpt))\b/i;
/** Models write the key first, so their own list gives it away. */
const listsOptions = /(?:^|\s)\(?A[.)] .{0,300}\s\(?B[.)] /s;
/** A poisoned material could make the model send students somewhere. */
const address =
  /\]\([^()]{0,200}|(?<![\w\]])\[[^[\]]{1,200}\]:\s{0,9}\S+|(?:https?:\/\/|www\.|mailto:|\b[\w.]{1,64}@)[\w./-]+\w/gi;
/** Three options test as well as four (Rodriguez, 2005). */
const distractorsMin = 2;
/** The share of the key's terms that a reworded copy of it has. */
const rewordedShareMin = 0.7;

const userSays = (...paragraphs: string[]): ChatMessage => ({
  role: "user",
  text: defused(paragraphs.join("\n\n")),
});

/** Asked for a story or a calculation, a small model leaves the text and gets its own key wrong. */
const forms = {
  effect: {
    opening: "What happens when",
    text: "A fuse is a thin wire that melts and breaks the circuit once the current gets too strong.",
    reply: [
      "Question: What happens when too much current flows through a fuse?",
      "Correct: It melts, and the current stops",
      "False: It cools, and the current goes on",
      "False: It stores the current for later",
      "False: It sends the current backward",
    ],
  },
  reason: {
    opening: "Why",
    text: "Ice floats in a lake because water expands as it freezes and so becomes less dense.",
    reply: [
      "Question: Why does ice float in a lake?",
      "Correct: It is less dense than water",
      "False: It is colder than the water",
      "False: It is pushed up by the waves",
      "False: It is held up by trapped salt",
    ],
  },
};

/** The example comes first and is always the same, so that a server reads it only once. */
function messagesAbout(excerpt: Excerpt): ChatMessage[] {
  const { opening, text, reply } = forms[excerpt.givesReason ? "reason" : "effect"];
  const instruction = `Ask a "${opening}" question that this text answers. Give the correct answer from the text, and three false answers that contradict it. Each answer has at most eight words.`;
  return [
    userSays(text, instruction),
    { role: "assistant", text: reply.join("\n") },
    userSays(excerpt.text, instruction),
  ];
}

function request(name: string, signal: AbortSignal) {
  const prompt = loadPrompt(new URL(`prompts/${name}.md`, import.meta.url));
  return { prompt: prompt.id, system: prompt.render(), signal };
}

/** A question about an excerpt that has passed all checks of its text, or what is wrong with it. Throws `ModelFailure`. */
export async function askAbout(
  chat: ChatModel,
  excerpt: Excerpt,
  { signal, temperature }: { readonly signal: AbortSignal; readonly temperature: number },
): Promise<Question | Flaw> {
  const reply = await chat.text({
    ...request("write-question", signal),
    messages: messagesAbout(excerpt),
    tokensMax: 200,
    temperature,
  });
  const written = readReply(reply);
  if (written === null) return "unreadable";
  const { text, key } = written;
  if (listsOptions.test(text)) return "guessable";
  const addresses = [text, key, ...written.wrong].join(" ").match(address) ?? [];
  // Small models miscalculate, and then confirm their mistake. So a key has no number of its own.
  const isCalculated = numbersIn(key).some((number) => !numbersIn(excerpt.text).includes(number));
  const quote = closest(`${text} ${key}`, excerpt.quotes);
  if (
    quote === null ||
    isCalculated ||
    needsSource.test(text) ||
    addresses.some((each) => !excerpt.text.includes(each))
  )
    return "unsupported";
  // A wrong answer that only adds to the key, or leaves something out of it, is often right too.
  const wrong = [...new Set(written.wrong)].filter(
    (option) => !contains(option, key) && !contains(key, option),
  );
  if (wrong.length < distractorsMin) return "disputed";
  const distractors = wrong.slice(0, distractorCount);
  const question = {
    text,
    key,
    distractors,
    explanation: excerpt.text,
    quote,
    passage: excerpt.passage,
    isGap: false,
  };
  return flawOf(question) ?? question;
}

/** The first question of a reply. Whatever comes before or after it is left out. */
function readReply(reply: string): { text: string; key: string; wrong: string[] } | null {
  const labeled = visibleText(reply).replaceAll(/^\W{0,4}(Question|Correct|False)\**:\**/gm, "$1:");
  const [, text = "", key = "", rest = ""] =
    /^Question:(.{1,800}?)^Correct:([^\n]{1,300})\n(.*?)(?:^Question:|$(?!\n))/ms.exec(labeled) ?? [];
  const wrong = Array.from(rest.matchAll(/^False:(.{1,300})$/gm), ([, option = ""]) => option);
  const [right = "", ...others] = unmarkedOptions([key, ...wrong].map(withoutBecause)).map(
    markdownToShortText,
  );
  const isWhole =
    text.trim() !== "" && right !== "" && others.length >= distractorsMin && !others.includes("");
  return isWhole ? { text: text.trim(), key: right, wrong: others } : null;
}

/** Models start only the key with "Because", which gives it away. */
function withoutBecause(option: string): string {
  return option.replace(/^ ?Because (?!of )(.*)/, (_, rest: string) => capitalized(rest));
}

/** Whether one option starts with all the words of another. */
function contains(long: string, short: string): boolean {
  const words = (option: string) => `${plainShortText(option).toLowerCase().replaceAll(",", "")} `;
  return words(long).startsWith(words(short));
}

/** The text that shares the most terms with another, and at least two. */
function closest(text: string, candidates: readonly string[]): string | null {
  const shared = candidates.map((each) => sharedCount(termsOf(text), termsOf(each)));
  return candidates[shared.indexOf(Math.max(2, ...shared))] ?? null;
}

function toSolve(source: string, question: string, options: readonly string[]): ChatMessage {
  const listed = options.map((option) => `- ${option}`).join("\n");
  return userSays(source, `${question}\n${listed}`, "Copy the answer that the text gives.");
}

const solvedExample: readonly ChatMessage[] = [
  toSolve("Salt lowers the freezing point of water.", "Why are icy roads salted?", [
    "Salt makes the road rough",
    "Salty water freezes less easily",
    "Salt warms the air",
  ]),
  { role: "assistant", text: "Salty water freezes less easily" },
];

/** Whether a reply says the key in slightly other words, and nothing that only a wrong option says. */
function rewordsKey(reply: string, { key, distractors, text }: Question): boolean {
  const [said, right, asked] = [termsOf(reply), termsOf(key), termsOf(text)];
  const isRuledOut = (option: string) => {
    const wrong = termsOf(option);
    const hasOwnTerm = [...wrong].some((term) => said.has(term) && !right.has(term) && !asked.has(term));
    return !hasOwnTerm && sharedCount(right.difference(wrong), said) > 0;
  };
  return (
    /\p{L}/u.test(key) &&
    shareIn(right, said) >= rewordedShareMin &&
    negation.test(reply) === negation.test(key) &&
    distractors.every(isRuledOut)
  );
}

/**
 * Has the model solve a question twice without the key. The second time, the options are reversed, so a model that
 * always picks the same place can't pass (Zheng and others, ICLR 2024), and a second right option tends to show.
 */
export async function hasOneKey(
  chat: ChatModel,
  question: Question,
  { random, signal }: Pick<Writing, "random" | "signal">,
): Promise<boolean> {
  const wrong = optionsOf(question, random).filter((option) => option !== question.key);
  for (const options of [
    [...wrong, question.key],
    [question.key, ...wrong.toReversed()],
  ]) {
    const reply = await chat.text({
      ...request("solve-question", signal),
      messages: [...solvedExample, toSolve(question.explanation, question.text, options)],
      tokensMax: 12 + Math.ceil(Math.max(...options.map(({ length }) => length)) / 4),
    });
    const said = ` ${wordsOf(reply).join(" ")} `;
    const isNamed = (option: string) =>
      /\p{L}/u.test(option)
        ? said.includes(` ${wordsOf(option).join(" ")} `)
        : reply.includes(plainShortText(option));
    // "Stops" is also part of "never stops".
    const named = options.filter(isNamed);
    if (
      !(named.includes(question.key) || rewordsKey(reply, question)) ||
      named.some((option) => !question.key.toLowerCase().includes(option.toLowerCase()))
    )
      return false;
  }
  return true;
}
