/** What a page can offer someone before they ask. Only the call itself finds out whether the server is up. */

import type { Kysely } from "kysely";
import { costOf } from "#engines/language-models/cost.ts";
import type { Usage } from "#engines/language-models/port.ts";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import { evenInView } from "#kernel/access/private-tables.ts";
import type { Services } from "#kernel/declare/services.ts";
import { hasConsent } from "#slices/consent/api.ts";
import { schoolDay } from "#slices/identity/api.ts";
import { hostedPhotos, isUndecided } from "../rules/purposes.ts";
import { covers, rulesOf } from "../rules/rules.ts";
import { million } from "../schema.ts";
import type { Server } from "../servers/servers.ts";
import { chatModelInUse } from "../servers/servers.ts";
import type { LanguageModelsTables } from "../tables.ts";
import { modelKey, trialResults, whyUnable } from "../trials/results.ts";
import { obstacleTo, smallCall } from "./usage.ts";

/** Whether this model may get a person's own photo. */
export async function photosFor(
  database: Database,
  chat: Server,
  personId: string,
): Promise<"yes" | "needs_consent" | "no"> {
  if (!chat.seesImages) return "no";
  return !chat.isHosted || (await hasConsent(database, hostedPhotos, personId)) ? "yes" : "needs_consent";
}

interface Asked extends Readonly<Record<"personId" | "courseId" | "ability", string>> {
  /** The name of the chat model in this node's settings. */
  readonly defaultModel: string | null;
  readonly now: number;
  /** For the work of a job. */
  readonly isBatch?: true;
}

/** The `defaultModel` for `modelOffer`, in a command's `prepare`. A read has it in its context. */
export const defaultModelOf = ({ languageModels }: Pick<Services, "languageModels">) =>
  languageModels.defaultName;

/** Null if there is no model with this ability that the person may use. `host` is null if their work stays in the school. */
export async function modelOffer(database: Database, asked: Asked) {
  const db = tablesOf<LanguageModelsTables>(evenInView(database));
  const chat = await usableModel(db, asked);
  return chat && { host: hostOf(chat), photos: await photosFor(db, chat, asked.personId) };
}

/** Whether the person would get an offer, if they answered the question about hosted models with yes. */
export async function offerNeedsConsent(database: Database, asked: Asked): Promise<boolean> {
  const db = tablesOf<LanguageModelsTables>(evenInView(database));
  const chat = await chatModelInUse(db, asked.defaultModel);
  if (!chat?.isHosted || !covers((await rulesOf(db)).consent, true)) return false;
  const isAble = whyUnable(await trialResults(db, modelKey(chat)), asked.ability) === null;
  return isAble && isUndecided(db, asked.personId);
}

/**
 * Like `modelOffer`, for a job that sends pictures, plus what `usage` would cost in the school's currency. The default model from
 * a node's settings can't see pictures.
 */
export async function jobOffer(
  database: Database,
  { usage, ...asked }: Omit<Asked, "defaultModel"> & { readonly usage: Usage },
) {
  const db = tablesOf<LanguageModelsTables>(evenInView(database));
  const chat = await usableModel(db, { ...asked, defaultModel: null, isBatch: true });
  if (chat === null) return null;
  const { currency } = await rulesOf(db);
  return { host: hostOf(chat), seesImages: chat.seesImages, cost: costOf(chat, usage) / million, currency };
}

const hostOf = ({ isHosted, url }: Server) => (isHosted ? new URL(url).hostname : null);

async function usableModel(
  db: Kysely<LanguageModelsTables>,
  { personId, courseId, ability, defaultModel, now, isBatch }: Asked,
): Promise<Server | null> {
  const chat = await chatModelInUse(db, defaultModel);
  if (chat === null) return null;
  const charge = {
    ...(isBatch && { isBatch }),
    person: personId,
    course: courseId,
    day: await schoolDay(db, now),
    answers: 1,
    cost: costOf(chat, smallCall),
  };
  const obstacle =
    (await obstacleTo(db, charge, chat.isHosted)) ??
    whyUnable(await trialResults(db, modelKey(chat)), ability);
  return obstacle === null ? chat : null;
}
