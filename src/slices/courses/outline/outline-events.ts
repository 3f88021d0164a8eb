import type { GradeScope } from "#kernel/contributions/grade-changes.ts";
import type { CommandContext } from "#kernel/declare/operation.ts";
import { modulesShown, outlineChanged } from "../events.ts";
import type { CoursesTables } from "../tables.ts";
import { shownModuleIds } from "./outline.ts";

/** Sends the events after a change that can reveal modules. `shownBefore` is `shownModuleIds` from before the change. */
export async function emitOutlineChange(
  { tx, emit }: Pick<CommandContext<CoursesTables, unknown, unknown>, "tx" | "emit">,
  courseId: string,
  shownBefore: readonly string[],
): Promise<void> {
  emit(outlineChanged, { courseId });
  const moduleIds = (await shownModuleIds(tx, courseId)).filter((id) => !shownBefore.includes(id));
  if (moduleIds.length > 0) emit(modulesShown, { courseId, moduleIds });
}

/** The `changesGrades` of a command that can show or hide modules. A make-up only replaces its original while students can see it. */
export const gradesOfOutline = ({
  found,
}: {
  readonly found: { readonly courseId: string };
}): GradeScope => ({ courseId: found.courseId, onlyMakeUps: true, withTotals: true });

/** The same for editing a module or a heading. A new title or description shows and hides nothing. */
export function gradesOfPublishing(question: {
  readonly input: { readonly published?: boolean | undefined };
  readonly found: { readonly courseId: string; readonly row: { readonly published: boolean } };
}): GradeScope | null {
  const { published } = question.found.row;
  return (question.input.published ?? published) === published ? null : gradesOfOutline(question);
}
