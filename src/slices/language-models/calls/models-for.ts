/** The only way to a model or a web search. Consent, limits, redaction and the record are inside what it returns. */

import type { Kysely } from "kysely";
import { chatModel } from "#engines/language-models/chat-model.ts";
import { costOf } from "#engines/language-models/cost.ts";
import { type ChatModel, type Complete, ModelFailure } from "#engines/language-models/port.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { WebSearch } from "#engines/web-search/port.ts";
import { evenInView } from "#kernel/access/private-tables.ts";
import type { Services } from "#kernel/declare/services.ts";
import type { StreamContext } from "#kernel/declare/stream.ts";
import { logDisclosureOutside } from "#slices/consent/api.ts";
import { everEnrolledQuery } from "#slices/courses/api.ts";
import { displayNameOf, namesQuery, schoolDay } from "#slices/identity/api.ts";
import { isUndecided, refusingAmong, refusingIn } from "../rules/purposes.ts";
import { rulesOf } from "../rules/rules.ts";
import { million, type NoModelReason } from "../schema.ts";
import {
  aboutModel,
  chatServerOf,
  completeOn,
  type Server,
  searchServerOf,
  serverInUse,
} from "../servers/servers.ts";
import type { LanguageModelsTables } from "../tables.ts";
import { modelKey, reportedWindow, trialResults, whyUnable } from "../trials/results.ts";
import { createMeter } from "./meter.ts";
import { photosFor } from "./model-offer.ts";
import { redacted } from "./redacted.ts";
import { countPlaceholders, Redactor, withoutPlaceholders } from "./redactor.ts";
import { obstacleTo, smallCall } from "./usage.ts";

/** One call without a cache should cost at most this share of a student's budget for a month. */
const budgetShareOfCall = 0.1;

export interface ModelUse {
  readonly personId: string;
  readonly courseId: string;
  /** The feature, for the record of what was sent: `tutor`. */
  readonly purpose: string;
  /**
   * For text with other people's words. A model that obeys planted instructions doesn't get it. The record doesn't keep
   * it, because it couldn't be erased with them.
   */
  readonly quotesOthers?: boolean;
  /** If the quoted work is on photos or scans. `quoting` then sends those, and a hosted model needs each author's consent to photos. */
  readonly quotesPhotos?: boolean;
  /** For a feature that needs one ability: it gets no chat model unless that has passed the trial. */
  readonly ability?: string;
}

export interface ModelsInUse {
  readonly chat: ChatModel | null;
  readonly webSearch: WebSearch | null;
  /** Why there is no chat model. Then there is no web search either. */
  readonly reason: NoModelReason | null;
  /** What to tell the person, if the limit that was reached is their own budget. */
  readonly budgetNote?: string;
  /** What to tell the person, if only their consent to `hosted_models` is missing, and they haven't been asked for it. */
  readonly consentNote?: string;
  /** The most input that an ordinary call should have. It's the same for everyone, so that their requests can share a cache. */
  readonly affordableTokens: number;
  /** Whether the chat model has passed the trial of this ability. An untested model can do nothing. */
  can(ability: string): boolean;
  /** The people of the course who don't allow this chat model now. Their words must not be sent. */
  refusing(): Promise<ReadonlySet<string>>;
  /**
   * The chat model for requests with the work of these people. Each request checks their consent again, and fails with
   * `not_allowed` without it. A hosted one is in their log of disclosures.
   */
  quoting(authorIds: readonly string[]): ChatModel | null;
  /**
   * The chat model for a request with the person's own photo, or null if it can't get one. A hosted one needs their
   * separate consent, and is in their log of disclosures. The stream must list `logDisclosures`.
   */
  withPhotos(): Promise<ChatModel | null>;
  /**
   * Call it before requests have the person's grades, progress or dates. A hosted model is then in their log of
   * disclosures, and the record keeps no more texts, which would identify them. The stream must list `logDisclosures`.
   */
  discloseRecords(): Promise<void>;
  /** What the calls that have ended cost, in the school's currency. */
  spent(): number;
}

interface Context extends Pick<StreamContext<never, unknown>, "command" | "services" | "now"> {
  read<Result>(work: (database: Database) => Promise<Result>): Promise<Result>;
  readonly isBatch?: true;
}

const consentNote =
  "Your school's AI model runs at an outside provider, so it didn't get your words. To use it, allow hosted models on your privacy page.";

/** The models for one answer. Nothing is counted until one is called. The stream must list `modelCommands`. */
export async function modelsFor(context: Context, use: ModelUse): Promise<ModelsInUse> {
  // Budgets apply to locked sessions too.
  const plan = await context.read((database) =>
    planFor(tablesOf<LanguageModelsTables>(evenInView(database)), context, use),
  );
  const isHosted = typeof plan === "string" || plan.chat.isHosted;
  const refusing = () =>
    context.read((database) => refusingIn(database, use.courseId, isHosted, use.quotesPhotos));
  if (typeof plan === "string")
    return {
      chat: null,
      webSearch: null,
      reason: plan === "own_budget" ? "limit_reached" : plan === "undecided" ? "student_refused" : plan,
      ...(plan === "undecided" && { consentNote }),
      ...(plan === "own_budget" && { budgetNote: new ModelFailure(plan).message }),
      affordableTokens: 0,
      can: () => false,
      refusing,
      quoting: () => null,
      withPhotos: async () => null,
      discloseRecords: async () => {},
      spent: () => 0,
    };
  const { chat, about, search, account, rules, results } = plan;
  let hasRecords = false;
  const keepsText = () => rules.keepsText && !use.quotesOthers && !hasRecords;
  const models = context.services.languageModels;
  const meter = createMeter({ command: context.command, account, purpose: use.purpose, keepsText });
  let redactor: Promise<Redactor> | null = null;
  const loadRedactor = () => {
    redactor ??= context.read((database) => namesAround(database, use)).then((names) => new Redactor(names));
    return redactor;
  };
  const searchOn =
    (server: Server): WebSearch =>
    async (query, signal) => {
      if (models.isDown(searchServerOf(server))) throw new ModelFailure("down");
      const hidden = (await loadRedactor()).redact(query);
      const text = withoutPlaceholders(hidden);
      if (text === "") return [];
      await meter.begin(server, { prompt: "", text, removed: countPlaceholders(hidden), cost: 0 });
      return models.search(searchServerOf(server))(text, signal);
    };
  const caller = context.isBatch ? { id: use.courseId, isBatch: true } : { id: use.personId, isBatch: false };
  const send = completeOn(models, chat, { ...caller, rules });
  const modelOf = (complete: Complete, seesImages = about.seesImages) =>
    chatModel(chat.isHosted ? redacted(complete, loadRedactor) : complete, { ...about, seesImages });
  async function disclose(
    kind: "grading_model" | "photo_model" | "tutor_records",
    personIds: readonly string[],
  ) {
    if (chat.isHosted)
      await logDisclosureOutside(context, { kind, personIds, recipient: new URL(chat.url).host });
  }
  function quoting(personIds: readonly string[]): ChatModel {
    const logged = meter.metered(chat, async function* (completion, signal) {
      await disclose("grading_model", personIds);
      if (completion.messages.some((message) => message.role === "user" && message.images?.length))
        await disclose("photo_model", personIds);
      yield* send(completion, signal);
    });
    const checked: Complete = async function* (completion, signal) {
      const withdrawn = await context.read((database) =>
        refusingAmong(database, personIds, chat.isHosted, use.quotesPhotos),
      );
      if (withdrawn.size > 0) throw new ModelFailure("not_allowed");
      yield* logged(completion, signal);
    };
    return modelOf(checked, use.quotesPhotos ? chat.seesImages : about.seesImages);
  }
  async function withPhotos(): Promise<ChatModel | null> {
    const isAllowed = async () =>
      (await context.read((database) => photosFor(database, chat, use.personId))) === "yes";
    if (!(await isAllowed())) return null;
    const logged = meter.metered(chat, async function* (completion, signal) {
      if (!(await isAllowed())) throw new ModelFailure("not_allowed");
      await disclose("photo_model", [use.personId]);
      yield* send(completion, signal);
    });
    return modelOf(logged, true);
  }

  return {
    chat: modelOf(meter.metered(chat, send)),
    withPhotos,
    discloseRecords() {
      hasRecords = true;
      return disclose("tutor_records", [use.personId]);
    },
    webSearch: search === null ? null : searchOn(search),
    reason: null,
    affordableTokens:
      chat.inputPrice > 0 ? (budgetShareOfCall * rules.studentBudget * million) / chat.inputPrice : Infinity,
    can: (ability) => whyUnable(results, ability) === null,
    refusing,
    quoting,
    spent: () => meter.spent() / million,
  };
}

/**
 * The chat model for a job in `lanes.inference`. `personId` is the person whose words are sent: their consent counts,
 * and the record is erased with them. The course pays.
 */
export function modelsForJob(
  { read, services, now }: Pick<Context, "read" | "now"> & { readonly services: Services },
  use: ModelUse,
): Promise<Omit<ModelsInUse, "webSearch">> {
  return modelsFor({ read, services, now, command: services.command, isBatch: true }, use);
}

/** A first look, to say why there is no model. `beginCall` decides for each call. */
async function planFor(
  db: Kysely<LanguageModelsTables>,
  { services, now, isBatch }: Context,
  { personId, courseId, ability, quotesOthers }: ModelUse,
) {
  const chat = await serverInUse(db, services, "chat");
  if (chat === null) return "not_set_up";
  const account = {
    person: personId,
    course: courseId,
    day: await schoolDay(db, now),
    ...(isBatch && { isBatch }),
  };
  const charge = { ...account, answers: 1, cost: costOf(chat, smallCall) };
  const obstacle = await obstacleTo(db, charge, chat.isHosted);
  const results = await trialResults(db, modelKey(chat));
  const unable = whyUnable(results, ability) ?? (quotesOthers ? whyUnable(results, "resist") : null);
  if (obstacle === "student_refused" && unable === null && (await isUndecided(db, personId)))
    return "undecided";
  if (obstacle !== null) return obstacle;
  if (unable !== null) return unable;
  if (services.languageModels.isDown(chatServerOf(chat))) return "down";
  const search = await serverInUse(db, services, "search");
  const maySearch = search !== null && (await obstacleTo(db, charge, search.isHosted)) === null;
  const about = aboutModel(chat, await reportedWindow(db, modelKey(chat)));
  return { chat, about, search: maySearch ? search : null, account, results, rules: await rulesOf(db) };
}

/** The names of the person and of everyone who is or was in the course. */
export async function namesAround(
  database: Database,
  { personId, courseId }: Pick<ModelUse, "personId" | "courseId">,
): Promise<string[]> {
  const people = namesQuery(database).clearSelect().select(["name", "sort_name"]);
  const rows = await people
    .where("id", "in", everEnrolledQuery(database, courseId))
    .unionAll(people.where("id", "=", personId))
    .execute();
  return rows.flatMap(({ name, sort_name }) => [...new Set([name, displayNameOf(sort_name ?? name)])]);
}
