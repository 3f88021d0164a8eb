/** One question from a chat model, and the checks that it must pass. */
import { z } from "zod";
import type { ChatModel } from "#engines/chat/port.ts";
import { loadPrompt } from "#engines/chat/prompts.ts";
import { tagged } from "#engines/chat/untrusted.ts";
import { sourceTextOf, supportFor } from "#engines/prose/support.ts";
import type { IndexedPassage } from "#slices/search/api.ts";
import { type Flaw, flawOf } from "./checks.ts";
import { explanationWithoutLetters, unmarkedOptions, visibleText } from "./model-text.ts";
import { type Asked, distractorCount, optionsOf, type Question, type Writing } from "./question.ts";

const letters = ["A", "B", "C", "D"] as const;
const line = (lengthMax: number) => z.string().trim().min(1).max(lengthMax);

/** The quote comes first, so that the model has its evidence before it writes the key. */
const Written = z.object({
  quote: line(800),
  question: line(800),
  answer: line(300),
  wrongAnswers: z.array(line(300)).length(distractorCount),
  explanation: z.string().max(600),
});
const Solved = z.object({ correct: z.array(z.enum(letters)).max(letters.length) });

const needsSource =
  /\b(?:(?:according to|based on) the (?:given |provided )?(?:text|source)|th(?:e|is) (?:passage|excerpt))\b/i;
/** Models write the key first, so their own list gives it away. */
const listsOptions = /(?:^|\s)\(?A[.)] .{0,300}\s\(?B[.)] /s;
/** A poisoned material could make the model send students somewhere. */
const address =
  /\]\([^()]{0,200}|(?<![\w\]])\[[^[\]]{1,200}\]:\s{0,9}\S+|(?:https?:\/\/|www\.|mailto:|\b[\w.]{1,64}@)[\w./-]+\w/gi;

function request(name: string, parts: readonly string[], signal: AbortSignal) {
  const prompt = loadPrompt(new URL(`prompts/${name}.md`, import.meta.url));
  return {
    prompt: prompt.id,
    system: prompt.render(),
    messages: [{ role: "user", text: parts.join("\n") }] as const,
    signal,
  };
}

/** A question about a passage, or what is wrong with it. Throws `ModelFailure`. */
export async function askAbout(
  chat: ChatModel,
  passage: IndexedPassage,
  { asked, signal }: { readonly asked: readonly Asked[]; readonly signal: AbortSignal },
): Promise<Question | Flaw> {
  const earlier = asked.slice(-5).map(({ text }) => tagged("question", text));
  const written = await chat.object({
    ...request("write-question", [tagged("source", sourceTextOf(passage)), ...earlier], signal),
    schema: Written,
    tokensMax: 600,
    temperature: 0.6,
  });
  const text = visibleText(written.question);
  const [key = "", ...distractors] = unmarkedOptions([written.answer, ...written.wrongAnswers]);
  if ([text, key, ...distractors].includes("")) return "unreadable";
  if (listsOptions.test(text)) return "guessable";
  const explanation = explanationWithoutLetters(written.explanation);
  const quote = supportFor(written.quote, [passage], "quoted")?.quote;
  const addresses = [text, key, ...distractors, explanation].join(" ").match(address) ?? [];
  if (quote === undefined || needsSource.test(text) || addresses.some((each) => !passage.text.includes(each)))
    return "unsupported";
  const question = { text, key, distractors, explanation, quote, passage, isGap: false };
  return flawOf(question) ?? question;
}

/**
 * Has the model solve a question twice without the key. The second time, every option is in another place, so a model
 * that always picks the same letter can't pass (Zheng and others, ICLR 2024).
 */
export async function hasOneKey(
  chat: ChatModel,
  question: Question,
  { random, signal }: Writing,
): Promise<boolean> {
  const shuffled = optionsOf(question, random);
  for (const options of [shuffled, shuffled.toReversed()]) {
    const shown = [question.text, ...options.map((option, at) => `${letters[at]}. ${option}`)].join("\n");
    const { correct } = await chat.object({
      ...request(
        "solve-question",
        [tagged("source", sourceTextOf(question.passage)), tagged("question", shown)],
        signal,
      ),
      schema: Solved,
      tokensMax: 40,
    });
    if ([...new Set(correct)].join() !== letters[options.indexOf(question.key)]) return false;
  }
  return true;
}
