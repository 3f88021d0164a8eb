/** For the demo school, benchmarks and tests, which can't wait for updates to become due. */
import { tablesOf } from "#engines/store/port.ts";
import type { Kernel } from "#kernel/kernel.ts";
import type { SkillsTables } from "../tables.ts";
import { requestUpdate } from "./requests.ts";

/** Derives the skills of a course, then recomputes its class. */
export async function updateSkillsNow(
  kernel: Pick<Kernel, "store" | "settle">,
  courseId: string,
): Promise<void> {
  // The search index must have the materials first.
  await kernel.settle();
  for (const kind of ["skills", "class"] as const) {
    await kernel.store.write(({ database }) =>
      requestUpdate(tablesOf<SkillsTables>(database), { courseId, kind, dueAt: 0 }),
    );
    // The first time starts the job, and the second waits for it.
    await kernel.settle();
    await kernel.settle();
  }
}
