/** The program that runs a GGUF chat model, one call after the other. */
import type { ChatHistoryItem, GbnfJsonObjectSchema, LlamaChat } from "node-llama-cpp";
import type { JsonObject } from "#base/json.ts";
import type { Completion } from "../port.ts";
import type { Relayed } from "../relay.ts";
import { loadChat } from "./load-chat.ts";

export interface ChatCall {
  readonly id: number;
  /** Null stops the call. */
  readonly completion: Completion | null;
}

export interface ChatAnswer {
  readonly id: number;
  readonly chunk: Relayed;
}

const [modelPath = "", threads, adapterPath = ""] = process.argv.slice(2);
const open = new Map<number, AbortController>();
let loaded: LlamaChat | null = null;
let queue = Promise.resolve();

process.on("message", ({ id, completion }: ChatCall) => {
  if (completion === null) return open.get(id)?.abort();
  const controller = new AbortController();
  open.set(id, controller);
  const send = (chunk: Relayed) => void process.send?.({ id, chunk } satisfies ChatAnswer);
  queue = queue.then(async () => {
    try {
      loaded ??= await loadChat({ modelPath, adapterPath, threads: Number(threads) });
      await answer(loaded, completion, controller.signal, send);
    } catch (error) {
      send({
        type: "failure",
        kind: loaded === null ? "down" : "rejected",
        detail: error instanceof Error ? error.message : String(error),
      });
    }
    open.delete(id);
  });
});

async function answer(
  chat: LlamaChat,
  completion: Completion,
  signal: AbortSignal,
  send: (chunk: Relayed) => void,
) {
  signal.throwIfAborted();
  const { tokensMax, temperature = 0, tools = [], jsonSchema } = completion;
  const functions = Object.fromEntries(
    tools.map(({ name, description, input }) => [name, { description, params: gbnf(input) }]),
  );
  const grammar = jsonSchema && (await chat.model.llama.createGrammarForJsonSchema(gbnf(jsonSchema)));
  // Refuse a prompt that is too long. The library would silently drop its beginning, and no one could tell that a grade was for
  // half an essay.
  const prompt = [completion.system, ...completion.messages.map(({ text }) => text)].join("\n");
  if (chat.model.tokenize(prompt).length + tokensMax > chat.sequence.contextSize)
    return send({ type: "failure", kind: "too_long", detail: "" });
  const before = chat.sequence.tokenMeter.getState();
  const { functionCalls = [], metadata } = await chat.generateResponse<typeof functions>(
    historyOf(completion),
    {
      ...(grammar === undefined ? { functions } : { grammar }),
      maxTokens: tokensMax,
      temperature,
      // No repeat penalty, as on model servers. It would make the model avoid the very terms and code that it should repeat.
      repeatPenalty: false,
      signal,
      // Without a graphics card, thinking first takes minutes.
      budgets: { thoughtTokens: 0 },
      onResponseChunk: ({ type, text }) => send({ type: type === "segment" ? "thought" : "text", text }),
    },
  );
  for (const [at, { functionName: name, params }] of functionCalls.entries()) {
    const id = `call-${completion.messages.length}-${at}`;
    send({ type: "toolCall", call: { id, name, input: JSON.stringify(params) } });
  }
  const used = chat.sequence.tokenMeter.diff(before);
  const usage = { inputTokens: used.usedInputTokens, outputTokens: used.usedOutputTokens };
  send({ type: "end", isTruncated: metadata.stopReason === "maxTokens", usage });
}

/** The library's grammars know `oneOf`, where Zod writes `anyOf`. */
function gbnf(schema: JsonObject): GbnfJsonObjectSchema {
  return JSON.parse(JSON.stringify(schema).replaceAll('"anyOf":', '"oneOf":'));
}

/** Converts the messages to the library's chat history, in which a tool's result is stored with its call. */
function historyOf({ system, messages }: Completion): ChatHistoryItem[] {
  const turns = messages.flatMap((message): ChatHistoryItem[] => {
    if (message.role === "tool") return [];
    if (message.role === "user") return [{ type: "user", text: message.text }];
    const calls = (message.toolCalls ?? []).map(({ id, name, input }) => ({
      type: "functionCall" as const,
      name,
      params: JSON.parse(input),
      result: messages.find((each) => each.role === "tool" && each.callId === id)?.text,
    }));
    return [{ type: "model", response: [message.text, ...calls] }];
  });
  if (turns.at(-1)?.type !== "model") turns.push({ type: "model", response: [] });
  return [{ type: "system", text: system }, ...turns];
}
