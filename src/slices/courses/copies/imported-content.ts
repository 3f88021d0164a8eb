/** Like a copy, an import writes rows without events. Search and skills then look at the whole course again. */
import type { Step } from "#kernel/declare/step.ts";
import { contentImported } from "../events.ts";

/** Call it once, when an import has added everything. */
export function announceImportedContent({ emit }: Pick<Step<never>, "emit">, courseId: string): void {
  emit(contentImported, { courseId });
}
