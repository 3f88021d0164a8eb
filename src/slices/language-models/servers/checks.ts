/** The questions of "Test this model". */
import { z } from "zod";
import type { Clock } from "#base/clock.ts";
import { isOutage } from "#engines/language-models/breaker.ts";
import { chatModel, jsonSchemaOf } from "#engines/language-models/chat-model.ts";
import type { Models } from "#engines/language-models/models.ts";
import {
  type ChatImage,
  type ChatModel,
  type ChatRequest,
  ModelFailure,
} from "#engines/language-models/port.ts";
import { aboutTestedModel, chatServerOf, type Server } from "./servers.ts";

export const abilities = ["json", "tools", "images"] as const;

const yellowSquare: ChatImage = {
  mediaType: "image/png",
  base64:
    "iVBORw0KGgoAAAANSUhEUgAAAEAAAABAAQMAAACQp+OdAAAAA1BMVEX//wCKxvRFAAAAD0lEQVR42mNgGAWjgHwAAAJAAAHgTR1EAAAAAElFTkSuQmCC",
};

/** A model that is called even if it has just failed. */
export function modelUnderTest(models: Models, server: Server): ChatModel {
  const target = chatServerOf(server);
  models.forgetFailures(target);
  return chatModel(models.chat(target, server.waitSeconds * 1_000), aboutTestedModel(server, null));
}

/** Times a short answer. Throws `ModelFailure`. */
export async function measureSpeed(model: ChatModel, clock: Clock, signal: AbortSignal) {
  const startedAt = clock.monotonic();
  const times: number[] = [];
  let sample = "";
  for await (const chunk of model.stream(question("Why is the sky blue? Answer in two sentences.", signal))) {
    if (chunk.type !== "text") continue;
    times.push(clock.monotonic());
    sample += chunk.text;
  }
  const [firstAt = startedAt] = times;
  // Some servers send the whole answer in one piece.
  const writingMs = clock.monotonic() - (times.length > 1 ? firstAt : startedAt);
  const wordsPerSecond = (1_000 * sample.split(/\s+/).length) / Math.max(1, writingMs);
  return {
    firstWordMs: Math.round(firstAt - startedAt),
    wordsPerSecond: Number(wordsPerSecond.toPrecision(2)),
    sample,
  };
}

/** Throws if the server fails, because that says nothing about the model. */
export async function hasAbility(
  model: ChatModel,
  ability: (typeof abilities)[number],
  signal: AbortSignal,
): Promise<boolean> {
  const schema = z.object({ city: z.string() });
  try {
    switch (ability) {
      case "json":
        return /paris/i.test(
          (await model.object({ ...question("What is the capital of France?", signal), schema })).city,
        );
      case "tools": {
        const tools = [
          { name: "get_weather", description: "The weather in a city.", input: jsonSchemaOf(schema) },
        ];
        const chunks = await Array.fromAsync(
          model.stream({ ...question("Get the weather in Paris.", signal), tools }),
        );
        return chunks.some((chunk) => chunk.type === "toolCall");
      }
      case "images":
        return /yellow/i.test(
          await model.text(question("What color is this image? One word.", signal, [yellowSquare])),
        );
    }
  } catch (error) {
    if (!(error instanceof ModelFailure) || isOutage(error)) throw error;
    return false;
  }
}

function question(text: string, signal: AbortSignal, images: readonly ChatImage[] = []): ChatRequest {
  return {
    system: "Be brief.",
    messages: [{ role: "user", text, images }],
    tokensMax: 80,
    mayBeCut: true,
    signal,
  };
}
