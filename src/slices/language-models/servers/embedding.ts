/** The embedding model that an admin has chosen instead of the built-in one: a downloaded file, or a server. */
import { unknownModel } from "#engines/embedder/built-in.ts";
import { connectToServer } from "#engines/embedder/server.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import type { TokenSealer } from "#kernel/declare/services.ts";
import { fileInUse } from "../files/files.ts";
import type { LanguageModelsTables } from "../tables.ts";
import { openKey } from "./sealed-key.ts";
import { type Server, savedServer } from "./servers.ts";

export type EmbeddingChoice =
  | { readonly url: string; readonly model: string; readonly key: string | null }
  | { readonly sha256: string; readonly title: string; readonly fileName: string };

/** Null if nothing is chosen, so that each node uses the model in its settings. */
export async function chosenEmbedding(
  database: Database,
  tokens: TokenSealer,
): Promise<EmbeddingChoice | null> {
  const db = tablesOf<LanguageModelsTables>(database);
  const server = await savedServer(db, "embedding");
  if (server !== undefined)
    return { url: server.url, model: server.name, key: openKey(tokens, server.url, server.sealed_key) };
  const used = await fileInUse(db, "embedding");
  return used && { sha256: used.model.sha256, title: used.model.label, fileName: used.model.path };
}

/** Refuses a server that returns no vector, because every node would fall back to searching by words. */
export async function requireEmbeddings({ url, name, key, isHosted }: Server): Promise<void> {
  // Hosted servers are refused. An embedding model sees every question and every graded answer, with no way to ask each person or
  // to leave out names.
  if (isHosted)
    throw invalidField(
      "url",
      "An embedding server reads all course texts and everything that students ask. Confirm that your school runs this one or has a contract for it.",
    );
  const outcome = await connectToServer({ ...unknownModel, url, model: name, key }).call({ text: "A test." });
  if ("problem" in outcome) throw invalidField("url", outcome.problem);
}
