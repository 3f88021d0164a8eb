/** The only way to the transcription server, with the same consent, budgets and record as for the chat model. */

import { hourMs } from "#base/time-units.ts";
import { counted } from "#engines/language-models/observed.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Transcribe } from "#engines/transcription/port.ts";
import { transcribe } from "#engines/transcription/transcribe.ts";
import type { Services } from "#kernel/declare/services.ts";
import { schoolDay } from "#slices/identity/api.ts";
import { consentOf } from "../rules/purposes.ts";
import { covers, rulesOf } from "../rules/rules.ts";
import { million } from "../schema.ts";
import { savedServer, serverInUse } from "../servers/servers.ts";
import type { LanguageModelsTables } from "../tables.ts";
import { createMeter } from "./meter.ts";
import { type ModelUse, namesAround } from "./models-for.ts";
import { countPlaceholders, Redactor, withoutPlaceholders } from "./redactor.ts";

/** Where a person's recordings would be transcribed: at the `school`, by a `hosted` server, or why nowhere. */
export async function transcriptionOffer(
  database: Database,
  personId: string,
): Promise<"school" | "hosted" | "not_set_up" | "refused"> {
  const db = tablesOf<LanguageModelsTables>(database);
  const server = await savedServer(db, "transcription");
  if (server === undefined) return "not_set_up";
  const isHosted = server.is_hosted;
  const consents = [(await rulesOf(db)).consent, await consentOf(db, personId, true)];
  if (!consents.every((consent) => covers(consent, isHosted))) return "refused";
  return isHosted ? "hosted" : "school";
}

interface Run {
  readonly read: <Result>(work: (database: Database) => Promise<Result>) => Promise<Result>;
  readonly services: Services;
  readonly now: number;
}

/**
 * For one part of a recording. Null if there is no server, or a hosted one that the person didn't agree to. A call fails
 * with `not_allowed` if consent or budgets forbid it. Names are removed from the terms, but can't be from the sound.
 */
export async function transcriberForJob(
  { read, services, now }: Run,
  use: Pick<ModelUse, "personId" | "courseId"> & { readonly allowsHosted: boolean },
): Promise<Transcribe | null> {
  const plan = await read(async (database) => {
    const db = tablesOf<LanguageModelsTables>(database);
    const server = await serverInUse(db, services, "transcription");
    if (server === null || (server.isHosted && !use.allowsHosted)) return null;
    const isRefused = (await transcriptionOffer(db, use.personId)) === "refused";
    const names = server.isHosted ? await namesAround(db, use) : null;
    return isRefused ? null : { server, names, rules: await rulesOf(db), day: await schoolDay(db, now) };
  });
  if (plan === null) return null;
  const { server, names, rules, day } = plan;
  const account = { person: use.personId, course: use.courseId, day, isBatch: true };
  const meter = createMeter({
    command: services.command,
    account,
    purpose: "captions",
    keepsText: () => rules.keepsText,
  });
  return async (request, signal) => {
    const hidden = names === null ? request.terms : new Redactor(names).redact(request.terms);
    const terms = names === null ? hidden : withoutPlaceholders(hidden);
    const { durationMs } = request.sound;
    await meter.begin(server, {
      prompt: `${Math.round(durationMs / 1_000)} s of sound`,
      text: terms,
      removed: countPlaceholders(hidden),
      cost: Math.ceil((server.inputPrice * million * durationMs) / hourMs),
    });
    return counted("transcription", signal, transcribe(server, { ...request, terms }, signal));
  };
}
