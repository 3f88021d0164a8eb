/** The words of a course that a small model would mishear, such as "tuple" or "modulo". */
import { setImmediate as nextTurn } from "node:timers/promises";
import { markedTermsIn } from "#engines/text-analysis/defined-terms.ts";
import { editionOf } from "#kernel/declare/indexed-source.ts";
import type { JobRun } from "#kernel/declare/job.ts";
import type { MaterialsTable, MaterialsTables } from "../tables.ts";
import { termsLengthMax } from "./schema.ts";

const materialsMax = 20;
const passagesMax = 100;

/**
 * As many terms as fit into the model's prompt: the instructor's own, then those that the materials around the recording
 * introduce, nearest first. Drafts are left out, because a model can write down a term that no one said.
 */
export async function courseTerms(
  { read, services }: Pick<JobRun<MaterialsTables, unknown>, "read" | "services">,
  recording: MaterialsTable,
  own: string,
): Promise<string> {
  const materials = await read((db) =>
    db
      .selectFrom("materials")
      .select(["id", "title", "description", "revision", "sha256", "module_id", "place"])
      .where("course_id", "=", recording.course_id)
      .where("id", "!=", recording.id)
      .where("published", "=", true)
      .where("removed_at", "is", null)
      .execute(),
  );
  type Placed = Pick<MaterialsTable, "module_id" | "place">;
  const isElsewhere = (each: Placed) => Number(each.module_id !== recording.module_id);
  const distance = (each: Placed) => Math.abs(each.place - recording.place);
  const nearest = materials
    .sort((one, other) => isElsewhere(one) - isElsewhere(other) || distance(one) - distance(other))
    .slice(0, materialsMax);
  const terms = new Map<string, string>();
  const joined = () => [...terms.values()].join(", ");
  const add = (term: string) => {
    if (term !== "" && !terms.has(term.toLowerCase()) && joined().length + term.length < termsLengthMax)
      terms.set(term.toLowerCase(), term);
  };
  for (const term of own.split(/[,\n]/)) add(term.trim());
  for (const { id, title, description, revision, sha256 } of nearest) {
    const versions = [sha256, editionOf(title, description, revision)];
    const source = { kind: "material", sourceId: id, versions };
    for (const { markdown, body } of await services.textIndex.entries(source, {
      offset: 0,
      limit: passagesMax,
    })) {
      for (const term of markedTermsIn(markdown ?? body)) add(term);
      await nextTurn();
    }
  }
  // Whisper copies the style of its prompt, and would leave out periods.
  return terms.size === 0 ? "" : `${joined()}.`;
}
