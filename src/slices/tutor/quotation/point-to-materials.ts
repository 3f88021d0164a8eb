/** Only a chat model can write a summary or a plan. Without one, the tutor says so, and names the materials to read. */
import { termsOf } from "#engines/text-analysis/wording.ts";
import { translatable } from "#shared/languages.ts";
import type { Chunks, Verdict } from "../pipeline/chunks.ts";
import type { AnswerOptions, Message, OutlineEntry, Tools } from "../pipeline/tools.ts";
import { summaryHeading } from "./choose.ts";
import { cite } from "./cite.ts";
import { currentMaterial, passagesMax } from "./context.ts";
import { wholeExcerpt } from "./excerpts.ts";
import { wholeMaterial } from "./follow-up.ts";
import { gate } from "./gate.ts";
import { reply } from "./nothing-found.ts";
import { materialsNamedIn, tokensOf } from "./place-names.ts";
import { onlyFinds } from "./quote.ts";

const materialsMax = 6;

/** Null, without a reply, if the message asks for the summary of a topic that search finds. */
export async function* pointToMaterials(
  message: Message,
  tools: Tools,
  options: AnswerOptions,
): Chunks<Verdict | null> {
  const { wish, topic } = message;
  const meant = materialsMeant(message, await tools.outline(), options);
  const isTopic = meant.length === 0 && wish === "summary" && topic !== "" && !/\d/.test(topic);
  if (isTopic && gate(await tools.retrieve(topic, passagesMax), topic) === "answer") return null;
  const starts = await Array.fromAsync(meant.slice(0, materialsMax), async ({ materialId }) => {
    const all = (await wholeMaterial(materialId, tools)).filter(({ text }) => text.trim() !== "");
    return [...all.filter(({ heading }) => summaryHeading.test(heading)), ...all].slice(0, 1);
  });
  tools.noteSources?.(starts.flat());
  const citations = await cite({ quoted: starts.flat().flatMap(wholeExcerpt) }, tools);
  yield { text: `${onlyFinds}\n\n` };
  if (wish === "plan") yield { link: { label: translatable("Calendar"), path: "/calendar" } };
  const [first] = citations;
  if (first === undefined) {
    const next = "Name a topic or a material, and I'll show you where to read about it.";
    return yield* reply("asked_back", next, await tools.topics());
  }
  yield { text: "Here is where to start reading:" };
  for (const citation of citations) yield { citation };
  return { outcome: "closest", offersInstructor: false, searchedFor: first.title };
}

/** By a number or a title, or else by a part of a title. "Summarize this" means the current material. */
function materialsMeant(
  { text, wish, topic }: Message,
  outline: readonly OutlineEntry[],
  options: AnswerOptions,
): OutlineEntry[] {
  const named = materialsNamedIn(tokensOf(text), outline);
  if (named.length > 0 || wish === "plan" || /\d/.test(topic)) return named;
  const wanted = termsOf(topic);
  if (wanted.size === 0) return currentMaterial(outline, options);
  return outline.filter(({ title, within }) =>
    [title, ...within].some((each) => wanted.isSubsetOf(termsOf(each))),
  );
}
