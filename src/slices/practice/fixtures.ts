/** Materials with questions and flashcards, for tests. */

import { tablesOf } from "#engines/store/port.ts";
import type { Kernel } from "#kernel/kernel.ts";
import type { TestKernel } from "#kernel/testing.ts";
import { listMaterialOutline } from "#slices/materials/api.ts";
import type { PracticeTables } from "./tables.ts";

/** Gives a material a flashcard without waiting for the job that reads it. Returns the card's id. */
export async function buildCard(
  { kernel }: TestKernel,
  courseId: string,
  materialId: string,
  { id = "cell", position = 0 } = {},
): Promise<string> {
  const key = { course_id: courseId, material_id: materialId };
  const text = { prompt: "Cell", content: "The unit of life.", quote: "A cell is the unit of life." };
  await kernel.store.write(async ({ database }) => {
    const db = tablesOf<PracticeTables>(database);
    const materials = await listMaterialOutline(db, courseId);
    const revision = materials.find((each) => each.materialId === materialId)?.revision ?? 1;
    await db
      .insertInto("practice_sources")
      .values({ ...key, revision, reading_minutes: 1, edition: "" })
      .onConflict((conflict) => conflict.doNothing())
      .execute();
    await db
      .insertInto("practice_extracts")
      .values({
        ...key,
        ...text,
        id,
        term_id: id,
        status: "automatic",
        skill_id: "",
        kind: "card",
        position,
        heading: "",
        place: "",
      })
      .execute();
  });
  return id;
}

/** Keeps the cards that students already get, so that they get their questions too. `approve` calls `practice.approveTerms`. */
export async function keepQuestions(
  kernel: Pick<Kernel, "store" | "settle">,
  courseId: string,
  approve: (input: { courseId: string; termIds: string[] }) => Promise<unknown>,
): Promise<void> {
  const { value: cards } = await kernel.store.read((database) =>
    tablesOf<PracticeTables>(database)
      .selectFrom("practice_extracts")
      .select("id")
      .where((row) => row.and({ course_id: courseId, kind: "card", status: "automatic" }))
      .execute(),
  );
  await approve({ courseId, termIds: cards.map(({ id }) => id) });
  await kernel.settle();
}
