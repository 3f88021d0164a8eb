/**
 * What a server takes. The libraries know that for their providers' models. Other servers, and models under another
 * name, teach it to us by what they refuse. The library for compatible servers sends every field as it's given, so a
 * gateway in front of a provider needs these too.
 */
import type { JsonObject } from "#base/json.ts";
import type { Completion, ModelFailure } from "./port.ts";

export interface Dialect {
  /** An index into `jsonForms`. */
  readonly jsonForm: number;
  readonly without: readonly Feature[];
  /** Whether thoughts use up tokens before the answer starts. */
  readonly thinks: boolean;
}

/** The ways to ask for JSON, best first. The last one relies on the prompt alone. Providers only have these two. */
export const jsonForms: readonly ((schema: JsonObject) => JsonObject | undefined)[] = [
  (schema) => ({ type: "json_schema", json_schema: { name: "answer", schema } }),
  (schema) => ({ type: "json_object", schema }),
  () => ({ type: "json_object" }),
  () => undefined,
];

/** What a request can do without, and how a refusal names it. */
const refusals = {
  stream_options: /stream_options/,
  cacheMarks: /prompt_cache_breakpoint|cache_control/,
  temperature: /temperature/,
  // The answer must keep a limit, so `max_tokens` is only dropped if the refusal names its replacement, `max_completion_tokens`.
  max_tokens: /max_tokens.*max_completion_tokens|max_completion_tokens.*max_tokens/s,
  // Groq counts the limit of the answer against the tokens that a plan allows in a minute.
  longThoughts: /tokens per minute/i,
  roomForThoughts: /max(imum)?[_ ]?(completion|output|new)?[_ ]?tokens/i,
  // Some models can think less, but not stop.
  noThinking: /reasoning|think/i,
  thinking: /reasoning|think/i,
  systemRole: /system (role|message)/i,
};
type Feature = keyof typeof refusals;

/** What to try after a refusal, or null. */
export function nextDialect(
  dialect: Dialect,
  { detail }: ModelFailure,
  completion: Completion,
): Dialect | null {
  const isUnused = (feature: Feature) =>
    dialect.without.includes(feature) ||
    ((feature === "longThoughts" || feature === "roomForThoughts") && !dialect.thinks) ||
    (feature === "noThinking" && completion.thinking !== "none");
  const refused = (Object.keys(refusals) as Feature[]).find(
    (feature) => !isUnused(feature) && refusals[feature].test(detail),
  );
  if (refused !== undefined) return { ...dialect, without: [...dialect.without, refused] };
  const hasNextForm = completion.jsonSchema !== undefined && dialect.jsonForm < jsonForms.length - 1;
  return hasNextForm ? { ...dialect, jsonForm: dialect.jsonForm + 1 } : null;
}
