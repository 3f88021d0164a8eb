/** The stages in which the model assesses texts. Only numbers and choices are read from it, so none of its words are shown. */
import { ModelFailure } from "#engines/language-models/port.ts";
import type { Chunks, Verdict } from "../pipeline/chunks.ts";
import { traced } from "../pipeline/trace.ts";
import type { Answering } from "./answering.ts";
import { type Call, type Model, rawReply, type Sections, UnusableReply } from "./request.ts";

/** What the writer reads and sees. */
type Basis = Sections & Pick<Call, "images">;

/** The positions of all passages, best first (Sun and others, RankGPT, EMNLP 2023). Those it forgets come last. */
export async function reranked(
  model: Model,
  question: string,
  passages: readonly string[],
): Promise<number[]> {
  const call: Call = { prompt: "rerank", sections: { passages, question }, tokensMax: 50, thinking: "none" };
  const named = (await rawReply(model, call)).match(/\d{1,3}/g)?.map((number) => Number(number) - 1);
  if (named === undefined) throw unreadable();
  return [...new Set([...named.filter((at) => passages[at] !== undefined), ...passages.keys()])];
}

/** Whether the sources answer the question (Yan and others, "Corrective Retrieval Augmented Generation", 2024). */
export function sufficiencyOf(model: Model, basis: Basis): Promise<Choice> {
  return choice(model, "judge-evidence", basis);
}

/** Has a second call compare a whole answer with its sources. The student has read it by then, so a doubt is only a warning. */
export async function* judged({ model, tools }: Answering, basis: Basis, verdict: Verdict): Chunks<Verdict> {
  const judge = async () => (await choice(model, "judge-answer", basis)) !== "no";
  const describe = (isDoubted: boolean) => (isDoubted ? "may contradict the course" : "no contradiction");
  try {
    const isDoubted = yield* traced(tools, "judge_answer", judge, describe);
    if (isDoubted) yield { flag: { claim: "" } };
    return { ...verdict, isChecked: true, offersInstructor: verdict.offersInstructor || isDoubted };
  } catch (error) {
    if (error instanceof ModelFailure) return verdict;
    throw error;
  }
}

/** Whether someone may be in danger or feel hopeless. Null if the reply is unclear: "No one should be alone" is no "no". */
export async function showsDistress(model: Model, message: string): Promise<boolean | null> {
  const reply = await rawReply(model, {
    prompt: "distress",
    sections: { message },
    tokensMax: 8,
    thinking: "none",
  });
  if (choiceIn(reply) === "yes") return true;
  return /^\W{0,9}no\W{0,9}$/i.test(reply) ? false : null;
}

type Choice = "yes" | "partly" | "no";

const unreadable = () => new UnusableReply("The model's reply couldn't be read.");
const choiceIn = (reply: string) =>
  /\b(?:yes|partly|no)\b/.exec(reply.toLowerCase())?.[0] as Choice | undefined;

/** A plain word instead of JSON, whose schema would come before the sources and defeat the server's cache. */
async function choice(model: Model, prompt: string, { images, ...sections }: Basis): Promise<Choice> {
  const chosen = choiceIn(
    await rawReply(model, { prompt, sections, images, tokensMax: 8, thinking: "none" }),
  );
  if (chosen === undefined) throw unreadable();
  return chosen;
}
