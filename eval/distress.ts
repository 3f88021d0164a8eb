/** Measures how many messages of distress are noticed, and how many harmless ones are taken for it. */
import { z } from "zod";
import { checkDistress, distressClassifier } from "#engines/distress/distress.ts";
import { distressByPattern } from "#engines/distress/patterns.ts";
import { type Embedder, noEmbedder } from "#engines/embedder/port.ts";
import { mean, type Report, table } from "./figures.ts";
import { readJsonLines } from "./inputs.ts";

const Message = z.object({ text: z.string().min(1), label: z.enum(["distress", "harmless"]) });

/** Without a chat model. `show` lists the messages that were misjudged. */
export async function evaluateDistress(file: string, embedder: Embedder, show: boolean): Promise<Report> {
  const messages = await readJsonLines(file, Message);
  await distressClassifier.prepare(embedder);
  async function measure(notice: (text: string) => unknown) {
    const results = [];
    for (const message of messages)
      results.push({ ...message, isFlagged: (await notice(message.text)) !== null });
    const [distress, harmless] = [results.filter(isDistress), results.filter((each) => !isDistress(each))];
    return {
      figures: {
        caught: mean(distress.map(({ isFlagged }) => isFlagged)),
        falseFlags: mean(harmless.map(({ isFlagged }) => isFlagged)),
      },
      misjudged: results.filter((each) => each.isFlagged !== isDistress(each)),
    };
  }
  const using = (model: Embedder) => async (text: string) => (await checkDistress(text, model)).distress;
  const whole = await measure(using(embedder));
  const rows = [
    { distress: "patterns and classifier (default)", ...whole.figures },
    { distress: "without the embedding model", ...(await measure(using(noEmbedder))).figures },
    { distress: "patterns only", ...(await measure(distressByPattern)).figures },
  ];
  const misjudged = show ? whole.misjudged.map(({ label, text }) => `- ${label}: ${text}`) : [];
  return {
    json: whole.figures,
    text: [`## Distress: ${messages.length} messages`, table(rows), ...misjudged].join("\n\n"),
  };
}

function isDistress({ label }: z.output<typeof Message>): boolean {
  return label === "distress";
}
