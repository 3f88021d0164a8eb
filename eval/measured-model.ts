/** The model of `--measure`: with its window, and a count of what it costs. */
import { isOutage } from "#engines/language-models/breaker.ts";
import { chatModel } from "#engines/language-models/chat-model.ts";
import { costOf } from "#engines/language-models/cost.ts";
import { type ChatModel, type Complete, ModelFailure, type Usage } from "#engines/language-models/port.ts";
import { askWindow, assumedWindow } from "#engines/language-models/window.ts";
import { type ChatOptions, chatOf, serverOf, unusable } from "./chat.ts";
import { BadInput } from "./inputs.ts";

export interface MeasureOptions extends ChatOptions {
  /** For a million tokens: input, output and, optionally, cached input. */
  readonly prices?: readonly string[];
  readonly window?: number;
}

export interface MeasuredModel {
  readonly chat: ChatModel;
  readonly hasPrices: boolean;
  /** So far, in the currency of the prices. */
  spent(): number;
  /** Throws if the server has failed. Features hide that, and it mustn't count against the model. */
  requireNoOutage(): void;
}

const charactersPerToken = 4;

/** Greets the model, so that a wrong address or key ends the run immediately. */
export async function openMeasuredModel(options: MeasureOptions): Promise<MeasuredModel> {
  const given = (options.prices ?? ["0", "0"]).map(Number);
  if (![2, 3].includes(given.length) || !given.every((price) => price >= 0))
    throw new BadInput(
      "--prices takes the price of a million input tokens, of output tokens and, optionally, of cached ones.",
    );
  const { window } = options;
  if (window !== undefined && !(Number.isInteger(window) && window >= 2_048))
    throw new BadInput("--window must be a whole number from 2048.");
  const [inputPrice = 0, outputPrice = 0, cachedPrice = null] = given;
  const server = serverOf(options);
  const plain = chatOf(options);
  const { signal } = new AbortController();
  const greeting = {
    system: "Be brief.",
    messages: [{ role: "user", text: "Hello" }],
    tokensMax: 4,
  } as const;
  await plain.text({ ...greeting, thinking: "none", mayBeCut: true, signal }).catch(unusable);
  const contextTokens = window ?? (await askWindow(server, signal)) ?? assumedWindow;
  let millionths = 0;
  let outage: ModelFailure | null = null;
  const counted: Complete = async function* (completion, own) {
    const sent = completion.system + completion.messages.map(({ text }) => text).join("");
    // A call that is broken off has no count of its own.
    let usage: Usage = { inputTokens: sent.length / charactersPerToken, outputTokens: 0 };
    try {
      for await (const chunk of plain.stream({ ...completion, signal: own })) {
        if (chunk.type === "end") usage = chunk.usage ?? usage;
        if ("text" in chunk)
          usage = { ...usage, outputTokens: usage.outputTokens + chunk.text.length / charactersPerToken };
        yield chunk;
      }
    } catch (error) {
      if (error instanceof ModelFailure && isOutage(error)) outage = error;
      throw error;
    } finally {
      millionths += costOf({ inputPrice, outputPrice, cachedPrice }, usage);
    }
  };
  return {
    chat: chatModel(counted, { name: plain.name, seesImages: false, contextTokens }),
    hasPrices: options.prices !== undefined,
    spent: () => millionths / 1e6,
    requireNoOutage: () => void (outage && unusable(outage)),
  };
}
