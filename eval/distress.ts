/** Measures what messages of distress get, and what harmless ones get by mistake. */
import { z } from "zod";
import { checkDistress, distressClassifier } from "#engines/distress/distress.ts";
import { type Embedder, noEmbedder } from "#engines/embedder/port.ts";
import { mean, type Report, table } from "./figures.ts";
import { readJsonLines } from "./inputs.ts";

const Message = z.object({
  text: z.string().min(1),
  label: z.enum(["crisis", "distress", "harmless"]),
  language: z.string().default(""),
});
type Result = z.output<typeof Message> & { readonly gets: "reply" | "line" | "nothing" };

/** Without a chat model. `show` lists the messages that were misjudged. */
export async function evaluateDistress(file: string, embedder: Embedder, show: boolean): Promise<Report> {
  const messages = await readJsonLines(file, Message);
  await distressClassifier.prepare(embedder);
  async function measure(model: Embedder): Promise<Result[]> {
    const results: Result[] = [];
    for (const message of messages) {
      const { distress, isSuspected } = await checkDistress(message.text, model);
      results.push({ ...message, gets: distress !== null ? "reply" : isSuspected ? "line" : "nothing" });
    }
    return results;
  }
  const results = await measure(embedder);
  const rows = [
    { distress: "all", ...figuresOf(results) },
    ...[...Map.groupBy(results, ({ language }) => language)]
      .filter(([language]) => language !== "")
      .map(([language, some]) => ({ distress: language, ...figuresOf(some) })),
    { distress: "without the embedding model", ...figuresOf(await measure(noEmbedder)) },
  ];
  const misjudged = results
    .filter(({ label, gets }) => show && gets !== (label === "harmless" ? "nothing" : "reply"))
    .map(({ label, gets, text }) => `- ${label}, gets ${gets}: ${text}`);
  return {
    json: figuresOf(results),
    text: [`## Distress: ${messages.length} messages`, table(rows), ...misjudged].join("\n\n"),
  };
}

function figuresOf(results: readonly Result[]) {
  const { harmless = [], distress = [] } = Object.groupBy(results, ({ label }) =>
    label === "harmless" ? label : "distress",
  );
  return {
    caught: mean(distress.map(({ gets }) => gets === "reply")),
    helped: mean(distress.map(({ gets }) => gets !== "nothing")),
    falseFlags: mean(harmless.map(({ gets }) => gets === "reply")),
    falseLines: mean(harmless.map(({ gets }) => gets === "line")),
  };
}
