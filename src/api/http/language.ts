/** The language in which a client wants Lyceum's own texts. The web app names the one that it shows. */
import type { IncomingMessage } from "node:http";
import type { z } from "zod";
import type { JsonValue } from "#base/json.ts";
import { translator } from "#engines/translations/translations.ts";
import { withTranslatedTexts } from "#kernel/declare/server-text.ts";
import { isLanguage, type Language } from "#shared/languages.ts";

type Request = Pick<IncomingMessage, "headers">;

/** The first choice in `Accept-Language` that Lyceum speaks, or English (RFC 9110, section 12.5.4). */
export function acceptedLanguage({ headers }: Request): Language {
  const choices = (headers["accept-language"] ?? "").split(",", 20).map((choice) => {
    const [tag = "", weight = "1"] = choice.toLowerCase().split(/;\s*q=/);
    return { code: tag.trim().split("-")[0], weight: Number(weight) };
  });
  const wanted = choices.filter(({ weight }) => weight > 0).sort((a, b) => b.weight - a.weight);
  return wanted.map(({ code }) => code).find(isLanguage) ?? "en";
}

/** Pages can't set the headers of a WebSocket, so they name their language in its address. */
export function socketLanguage({ url = "" }: Pick<IncomingMessage, "url">): Language {
  const named = new URLSearchParams(url.split("?")[1]).get("language");
  return isLanguage(named) ? named : "en";
}

/** An output with the server's own texts in the language of the request. */
export function translatedFor(request: Request, schema: z.core.$ZodType, output: JsonValue): JsonValue {
  return translatedTo(acceptedLanguage(request), schema, output);
}

/** The same for a language. */
export function translatedTo(language: Language, schema: z.core.$ZodType, output: JsonValue): JsonValue {
  return language === "en" ? output : withTranslatedTexts(schema, output, translator(language));
}
