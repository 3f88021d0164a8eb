/** The school's servers: checked as an admin enters them, and opened for use. */
import type { Kysely } from "kysely";
import { z } from "zod";
import {
  chatUrl,
  embeddingsUrl,
  isPrivateUrl,
  looksHosted,
  serverUrl,
  transcriptionUrl,
} from "#engines/language-models/addresses.ts";
import type { AboutModel } from "#engines/language-models/chat-model.ts";
import { firstChunkMsDefault } from "#engines/language-models/guard.ts";
import type { ChatTarget, StoredModel } from "#engines/language-models/host.ts";
import type { Models } from "#engines/language-models/models.ts";
import { type Complete, contextTokensDefault } from "#engines/language-models/port.ts";
import { assumedWindow } from "#engines/language-models/window.ts";
import { type SearchServer, searchProviders } from "#engines/web-search/search.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import type { Services, TokenSealer } from "#kernel/declare/services.ts";
import { fileInUse } from "../files/files.ts";
import { rulesOf } from "../rules/rules.ts";
import {
  type ModelRules,
  type ModelServer,
  type ModelWindow,
  type ServerInput,
  type ServerKind,
  waitSecondsMax,
} from "../schema.ts";
import type { LanguageModelsTables, ModelServersTable } from "../tables.ts";
import { modelKey, seesPictures, trialResults, whyUnable } from "../trials/results.ts";
import { noPrices, pricesOf } from "./prices.ts";
import { openKey } from "./sealed-key.ts";

/** A server with its key. `url` is empty for a downloaded model, and for the default model from the node's settings. */
export interface Server extends Omit<ModelServer, "hasKey"> {
  readonly key: string | null;
  /** Only for a downloaded model. */
  readonly stored?: StoredModel;
}

const providerField = z.enum(searchProviders);
const urlByKind = {
  chat: chatUrl,
  search: serverUrl,
  embedding: embeddingsUrl,
  transcription: transcriptionUrl,
};

/** The saved row of this kind. */
export function savedServer(
  db: Kysely<LanguageModelsTables>,
  kind: ServerKind,
): Promise<ModelServersTable | undefined> {
  return db.selectFrom("language_model_servers").selectAll().where("kind", "=", kind).executeTakeFirst();
}

/** What admins see of a row. */
export function shownServer(row: ModelServersTable): ModelServer {
  return {
    kind: row.kind,
    url: row.url,
    name: row.name,
    hasKey: row.sealed_key !== null,
    isHosted: row.is_hosted,
    seesImages: row.sees_images,
    waitSeconds: row.wait_seconds,
    inputPrice: row.input_price,
    outputPrice: row.output_price,
    cachedPrice: row.cached_price,
    contextTokens: row.context_tokens,
  };
}

/** A model that has failed to see a picture gets none, because its server may refuse the whole request. */
async function usableServer(db: Kysely<LanguageModelsTables>, row: ModelServersTable): Promise<ModelServer> {
  const server = shownServer(row);
  if (row.kind !== "chat" || !row.sees_images) return server;
  const results = await trialResults(db, modelKey(server));
  return { ...server, seesImages: whyUnable(results, seesPictures) !== "failed_test" };
}

/** The saved server with its key, or else the downloaded or the default model, or null. */
export async function serverInUse(
  db: Kysely<LanguageModelsTables>,
  { tokens, languageModels: models }: Pick<Services, "tokens" | "languageModels">,
  kind: ServerKind,
): Promise<Server | null> {
  const row = await savedServer(db, kind);
  if (row !== undefined)
    return { ...(await usableServer(db, row)), key: openKey(tokens, row.url, row.sealed_key) };
  return kind === "chat" ? chatModelInUse(db, models.defaultName) : null;
}

/** The school's chat model, without its key. `defaultName` is the model in the node's settings. */
export async function chatModelInUse(
  db: Kysely<LanguageModelsTables>,
  defaultName: string | null,
): Promise<Server | null> {
  const row = await savedServer(db, "chat");
  if (row !== undefined) return { ...(await usableServer(db, row)), key: null };
  const used = await fileInUse(db, "chat");
  if (used === null) return defaultName === null ? null : ownModel(defaultName);
  const stored = { file: used.model.sha256, adapter: used.adapter?.sha256 ?? null };
  // The first call after a pause also loads the model, on half of the cores.
  return { ...ownModel(used.model.label), waitSeconds: waitSecondsMax, stored };
}

function ownModel(name: string): Server {
  return {
    kind: "chat",
    url: "",
    name,
    key: null,
    isHosted: false,
    seesImages: false,
    waitSeconds: defaultWaitSeconds(false),
    ...noPrices,
    contextTokens: null,
  };
}

/** Checks what an admin has entered, and fills in what they left out. */
export async function enteredServer(
  db: Kysely<LanguageModelsTables>,
  tokens: TokenSealer,
  { apiKey, ...input }: ServerInput,
): Promise<Server & { readonly lacksPrices: boolean }> {
  const isSearch = input.kind === "search";
  const url = urlByKind[input.kind](input.url);
  if (url === null)
    throw invalidField(
      "url",
      "Enter an address that starts with https:// or http://, without a password, ? or #.",
    );
  if (url.startsWith("http:") && !isPrivateUrl(url))
    throw invalidField("url", "Use https:// for a server outside your private network.");
  if (isSearch && !providerField.safeParse(input.name).success)
    throw invalidField("name", `Choose ${searchProviders.join(" or ")}.`);
  const sealed = (await savedServer(db, input.kind))?.sealed_key ?? null;
  const key = apiKey === undefined ? openKey(tokens, url, sealed) : apiKey || null;
  // Even the school's own SearXNG passes questions on.
  const isHosted = isSearch || (input.isHosted ?? looksHosted(url, input.name));
  const waitSeconds = input.waitSeconds ?? defaultWaitSeconds(isHosted);
  const server = { ...input, url, key, isHosted, waitSeconds };
  const prices = await pricesOf(server, (await rulesOf(db)).currency);
  const { contextTokens = null } = input;
  return { ...server, ...(prices ?? noPrices), contextTokens, lacksPrices: prices === null };
}

/** `reported` is the window that the model's server has named. */
export function windowOf(server: Server, reported: number | null): z.output<typeof ModelWindow> {
  if (server.contextTokens !== null) return { tokens: server.contextTokens, source: "admin" };
  if (reported !== null) return { tokens: reported, source: "server" };
  return { tokens: server.stored ? contextTokensDefault : assumedWindow, source: "assumed" };
}

/** What features know about a chat model. */
export function aboutModel(server: Server, reported: number | null): Required<AboutModel> {
  return {
    name: server.name,
    // A name or a face can't be removed from a photo.
    seesImages: server.seesImages && !server.isHosted,
    seesSlides: server.seesImages,
    contextTokens: windowOf(server, reported).tokens,
  };
}

/** Tests only send our own pictures, so they find out whether a model sees even while pictures are off. */
export function aboutTestedModel(server: Server, reported: number | null): Required<AboutModel> {
  const sees = server.url !== "";
  return { ...aboutModel(server, reported), seesImages: sees, seesSlides: sees };
}

/** The school's own server may have to load the model first, and may have no graphics card. */
function defaultWaitSeconds(isHosted: boolean): number {
  return ((isHosted ? 1 : 2) * firstChunkMsDefault) / 1_000;
}

/** The server as the chat engine takes it. */
export function chatServerOf({ url, name, key, stored }: Server): ChatTarget {
  return url === "" ? (stored ?? null) : { url, model: name, key };
}

/** Hosted servers take many calls. This only keeps a rush from hitting the provider's rate limit. */
const hostedParallelMax = 64;

/** Calls the chat model through its queue, without consent, limits or redaction. */
export function completeOn(
  models: Models,
  server: Server,
  { id, isBatch, rules }: { id: string; isBatch: boolean; rules: ModelRules },
): Complete {
  const complete = models.chat(chatServerOf(server), server.waitSeconds * 1_000);
  const caller = { id, isBatch, parallelMax: server.isHosted ? hostedParallelMax : rules.parallelCalls };
  return (completion, signal) => complete({ ...completion, caller }, signal);
}

/** The server as the search engine takes it. */
export function searchServerOf({ url, name, key }: Server): SearchServer {
  return { provider: providerField.parse(name), url, key };
}
