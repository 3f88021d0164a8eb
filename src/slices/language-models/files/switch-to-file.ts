/** Switches the school to a model file. */
import type { ModelKind } from "../schema.ts";
import { type TestStep, testIfNeeded } from "../trials/tests.ts";
import { stopUsingFiles } from "./files.ts";

/** The file replaces whatever model of its kind the school used. A chat model is then tested. */
export async function switchToFile(step: TestStep, id: string, kind: ModelKind): Promise<void> {
  const { tx } = step;
  await stopUsingFiles(tx, kind);
  await tx.updateTable("language_model_files").set({ is_used: true }).where("id", "=", id).execute();
  if (kind !== "reranker") await tx.deleteFrom("language_model_servers").where("kind", "=", kind).execute();
  if (kind === "chat") await testIfNeeded(step);
}
