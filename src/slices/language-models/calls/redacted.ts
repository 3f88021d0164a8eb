/** Removes names and addresses from everything that goes to a hosted model, and restores them in its answer. */
import type { ChatMessage, Complete } from "#engines/language-models/port.ts";
import { type Redactor, splitUnfinished } from "./redactor.ts";

const explanation =
  "\n\nCapitals in square brackets replace names and addresses. Copy them unchanged where you need them.";

/** `complete` only ever sees placeholders. */
export function redacted(complete: Complete, loadRedactor: () => Promise<Redactor>): Complete {
  return async function* (completion, signal) {
    const redactor = await loadRedactor();
    const messages = completion.messages.map((message) => redactMessage(redactor, message));
    // Always added, or a name in the last message would change the beginning, which providers cache.
    const system = redactor.redact(completion.system) + explanation;
    let held = "";
    for await (const chunk of complete({ ...completion, system, messages }, signal)) {
      const [finished, rest] = chunk.type === "text" ? splitUnfinished(held + chunk.text) : [held, ""];
      held = rest;
      if (finished !== "") yield { type: "text", text: redactor.restore(finished) };
      if (chunk.type === "toolCall")
        yield { ...chunk, call: { ...chunk.call, input: redactor.restore(chunk.call.input) } };
      else if (chunk.type !== "text") yield chunk;
    }
  };
}

function redactMessage(redactor: Redactor, message: ChatMessage): ChatMessage {
  const text = redactor.redact(message.text);
  if (message.role !== "assistant") return { ...message, text };
  const inStrings = (_key: string, value: unknown) =>
    typeof value === "string" ? redactor.redact(value) : value;
  const toolCalls = (message.toolCalls ?? []).map((call) => ({
    ...call,
    input: JSON.stringify(JSON.parse(call.input), inStrings),
  }));
  return { ...message, text, toolCalls };
}
