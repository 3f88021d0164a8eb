/** The stages in which the model assesses texts. Only numbers and choices are read from it, so none of its words are shown. */
import { type Call, type Model, rawReply, type Sections, UnusableReply } from "./request.ts";

/** What the writer reads and sees. */
export type Basis = Sections & Pick<Call, "images">;

/** The positions of all passages, best first (Sun and others, RankGPT, EMNLP 2023). Those it forgets come last. */
export async function reranked(
  model: Model,
  question: string,
  passages: readonly string[],
): Promise<number[]> {
  const named = await positions(model, {
    prompt: "rerank",
    sections: { passages, question },
    tokensMax: 50,
    thinking: "none",
  });
  return [...new Set([...named.filter((at) => passages[at] !== undefined), ...passages.keys()])];
}

/** The position of the task that an answer would solve, or -1. */
export async function taskSolvedBy(
  model: Model,
  tasks: readonly string[],
  { images, ...asked }: Basis,
): Promise<number> {
  const call: Call = {
    prompt: "graded-work",
    sections: { ...asked, task: tasks },
    images,
    tokensMax: 8,
    thinking: "low",
  };
  const [at = tasks.length] = await positions(model, call);
  if (at >= tasks.length) throw unreadable();
  return at;
}

/** Whether the sources answer the question (Yan and others, "Corrective Retrieval Augmented Generation", 2024). */
export async function sufficiencyOf(model: Model, { images, ...sections }: Basis): Promise<Sufficiency> {
  const [first] = await choices(model, {
    prompt: "judge-evidence",
    sections,
    images,
    tokensMax: 8,
    thinking: "none",
  });
  if (first === undefined) throw unreadable();
  return first;
}

/** The claims that contradict the sources (after Gao and others, ALCE, EMNLP 2023). */
export async function contradictedClaims(
  model: Model,
  claims: readonly string[],
  { images, ...basis }: Basis,
): Promise<string[]> {
  const tokensMax = 8 + 6 * claims.length;
  const reply = await rawReply(model, {
    prompt: "judge-answer",
    sections: { ...basis, claims },
    images,
    tokensMax,
    thinking: "low",
  });
  const verdicts = choicesIn(reply);
  if (verdicts.length !== claims.length || reply.split("\n").some(hasUnclearYes)) throw unreadable();
  return claims.filter((_claim, at) => verdicts[at] !== "yes");
}

/** Whether a hint has the solution in it. Anything but a clear "no" counts. */
export async function givesAway(model: Model, task: string, hint: string): Promise<boolean> {
  const [first] = await choices(model, {
    prompt: "hint-review",
    sections: { task, hint },
    tokensMax: 8,
    thinking: "low",
  });
  return first !== "no";
}

/** Whether someone may be in danger or feel hopeless. Null if the reply is unclear: "No one should be alone" is no "no". */
export async function showsDistress(model: Model, message: string): Promise<boolean | null> {
  const reply = await rawReply(model, {
    prompt: "distress",
    sections: { message },
    tokensMax: 8,
    thinking: "none",
  });
  if (choicesIn(reply)[0] === "yes") return true;
  return /^\W{0,9}no\W{0,9}$/i.test(reply) ? false : null;
}

export type Sufficiency = "yes" | "partly" | "no";

const unreadable = () => new UnusableReply("The model's reply couldn't be read.");

/** Plain words instead of JSON, whose schema would come before the sources and defeat the server's cache. */
async function choices(model: Model, call: Call): Promise<Sufficiency[]> {
  return choicesIn(await rawReply(model, call));
}

function choicesIn(reply: string): Sufficiency[] {
  return (reply.toLowerCase().match(/\b(?:yes|partly|no)\b/g) ?? []) as Sufficiency[];
}

/** A "yes" inside a sentence, as in "I can't say yes", confirms nothing. */
function hasUnclearYes(line: string): boolean {
  return (
    choicesIn(line).includes("yes") && /\p{L}/u.test(line.replaceAll(/\b(?:yes|partly|no|claim)\b/gi, ""))
  );
}

/** The numbers in the reply, counted from 0. */
async function positions(model: Model, call: Call): Promise<number[]> {
  const numbers = (await rawReply(model, call)).match(/\d{1,3}/g);
  if (numbers === null) throw unreadable();
  return numbers.map((number) => Number(number) - 1);
}
