/** For tests of features that read materials. */
import { tablesOf } from "#engines/store/port.ts";
import type { Kernel } from "#kernel/kernel.ts";
import type { MaterialsTables } from "./tables.ts";

/** Marks a page as having students' words, without a live class. */
export async function markAsClassNotes({ store }: Pick<Kernel, "store">, materialId: string): Promise<void> {
  await store.write(({ database }) =>
    tablesOf<MaterialsTables>(database)
      .updateTable("materials")
      .set({ quotes_students: true })
      .where("id", "=", materialId)
      .execute(),
  );
}
