/** Builds text and structured answers on top of any adapter. */
import { z } from "zod";
import type { JsonObject } from "#base/json.ts";
import {
  type ChatChunk,
  type ChatMessage,
  type ChatModel,
  type ChatRequest,
  type Complete,
  type Completion,
  contextTokensDefault,
  ModelFailure,
} from "./port.ts";

/** What is known about a model. Unless it says otherwise, one that sees photos sees slides too. */
export type AboutModel = Pick<ChatModel, "name" | "seesImages"> &
  Partial<Pick<ChatModel, "seesSlides" | "contextTokens">>;

/** The model that features use. */
export function chatModel(
  adapter: Complete,
  { name, seesImages, seesSlides = seesImages, contextTokens = contextTokensDefault }: AboutModel,
): ChatModel {
  const withSeenImages = (message: ChatMessage): ChatMessage =>
    message.role === "user" && message.images !== undefined
      ? { ...message, images: message.images.filter(({ isSlide }) => (isSlide ? seesSlides : seesImages)) }
      : message;
  async function* stream({ signal, onQueued, mayBeCut: _, ...completion }: ChatRequest & Completion) {
    const messages = completion.messages.map(withSeenImages);
    for await (const chunk of adapter({ ...completion, messages }, signal)) {
      if (chunk.type === "queued") onQueued?.(chunk.place);
      yield chunk;
    }
  }
  return {
    name,
    seesImages,
    seesSlides,
    contextTokens,
    stream,
    text: (request) => textOf(stream(request), request.mayBeCut),
    async object({ schema, onRepair, ...completion }) {
      const jsonSchema = jsonSchemaOf(schema, withoutTextLimit);
      // Servers enforce a schema without showing it to the model, and some ignore it.
      const system = `${completion.system}\n\nReply with JSON only, following this schema:\n${JSON.stringify(jsonSchemaOf(schema))}`;
      const ask = (messages: readonly ChatMessage[]) =>
        textOf(stream({ ...completion, system, messages, jsonSchema }), true);
      const text = await ask(completion.messages);
      const first = schema.safeParse(jsonIn(text));
      if (first.success) return first.data;
      onRepair?.(first.error);
      const repaired = await ask([
        ...completion.messages,
        { role: "assistant", text },
        {
          role: "user",
          text: `That isn't valid:\n${z.prettifyError(first.error)}\nReply with the corrected JSON only.`,
        },
      ]);
      const second = schema.safeParse(jsonIn(repaired));
      if (second.success) return second.data;
      throw new ModelFailure("malformed", z.prettifyError(second.error));
    },
  };
}

type Part = z.core.JSONSchema.BaseSchema;

/** A Zod schema in the form that model servers take. `adjust` can change each of its parts. */
export function jsonSchemaOf(schema: z.ZodType, adjust: (part: Part) => void = () => {}): JsonObject {
  const { $schema: _dialect, ...rest } = z.toJSONSchema(schema, {
    override: ({ jsonSchema }) => adjust(jsonSchema),
  });
  return rest as JsonObject;
}

/**
 * llama-cpp-python nests its grammar once for each character, and crashes above 256. A server that can enforce the limit
 * cuts the text off in the middle of a word. So we check the length ourselves.
 */
function withoutTextLimit(part: Part): void {
  delete part.maxLength;
}

async function textOf(chunks: AsyncIterable<ChatChunk>, mayBeCut = false): Promise<string> {
  let text = "";
  try {
    for await (const chunk of chunks) {
      if (chunk.type === "text") text += chunk.text;
      if (chunk.type === "end" && chunk.isTruncated && !mayBeCut)
        throw new ModelFailure("cut_off", "The answer reached its limit.");
    }
  } catch (error) {
    // A model can run past the answer's limit by using the tokens reserved for its thoughts. With `mayBeCut`, the text so far is enough.
    const wroteOn = error instanceof ModelFailure && error.kind === "endless" && text !== "";
    if (!mayBeCut || !wroteOn) throw error;
  }
  return text;
}

/** The JSON in a text, or undefined. Models like to put a code fence or a sentence around their JSON. */
export function jsonIn(text: string): unknown {
  const end = Math.max(text.lastIndexOf("}"), text.lastIndexOf("]"));
  try {
    return JSON.parse(text.slice(text.search(/[{[]/), end + 1));
  } catch {
    return undefined;
  }
}
