/** A model without a school, for tests and the evaluation. Features get theirs from `slices/language-models/api.ts`. */
import { type Clock, systemClock } from "#base/clock.ts";
import { Breaker } from "./breaker.ts";
import { type AboutModel, chatModel } from "./chat-model.ts";
import { firstChunkMsDefault, guarded } from "./guard.ts";
import type { ChatModel } from "./port.ts";
import type { ChatServer } from "./providers.ts";
import { serverAdapter } from "./server-adapter.ts";

/** A model at a provider or on an OpenAI-compatible server, with time limits but without budgets or redaction. */
export function serverModel(
  server: ChatServer,
  {
    clock = systemClock,
    firstChunkMs = firstChunkMsDefault,
    ...about
  }: { clock?: Clock; firstChunkMs?: number } & Partial<AboutModel> = {},
): ChatModel {
  const complete = guarded(serverAdapter(server), { clock, breaker: new Breaker(clock), firstChunkMs });
  return chatModel(complete, { name: server.model, seesImages: false, ...about });
}
