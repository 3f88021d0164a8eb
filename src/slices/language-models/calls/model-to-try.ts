/** The school's chat model, for texts of our own. Nothing personal is sent, so it needs no consent and no record. */
import type { ChatModel } from "#engines/language-models/port.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Services } from "#kernel/declare/services.ts";
import { modelUnderTest } from "../servers/checks.ts";
import { serverInUse } from "../servers/servers.ts";
import type { LanguageModelsTables } from "../tables.ts";
import { modelKey, trialResults, whyUnable } from "../trials/results.ts";

/** The model and what it has passed in its test. Only for admins, because no budget limits it. */
export async function modelToTry(
  database: Database,
  services: Pick<Services, "tokens" | "languageModels">,
): Promise<{ chat: ChatModel | null; can(ability: string): boolean }> {
  const db = tablesOf<LanguageModelsTables>(database);
  const server = await serverInUse(db, services, "chat");
  if (server === null) return { chat: null, can: () => false };
  const results = await trialResults(db, modelKey(server));
  return {
    chat: modelUnderTest(services.languageModels, server),
    can: (ability) => whyUnable(results, ability) === null,
  };
}
