/** Compares the grades that students see before and after a command. See `contributions/grade-changes.ts`. */

import type { JsonObject } from "#base/json.ts";
import { gradesWouldChange } from "#shared/final-refusal.ts";
import { type GradeChanges, gradeWatchers, type WatchedCommand } from "../contributions/grade-changes.ts";
import { Refusal } from "../declare/errors.ts";
import type { Operation } from "../declare/operation.ts";

/** The input without what the registry has added. Handlers often save all fields that they don't name. */
export function ownInput({ changesGrades }: Operation, input: JsonObject): JsonObject {
  if (changesGrades === null) return input;
  const { seenGradeChanges: _, ...own } = input;
  return own;
}

/**
 * Call it before the handler, and what it returns after it. That returns the changes to report, or refuses if the caller
 * wants to see the changes first.
 */
export async function watchGrades(
  operation: Operation,
  command: Omit<WatchedCommand, "isReported"> & {
    readonly input: JsonObject;
    readonly found: unknown;
    readonly facts: unknown;
  },
): Promise<() => Promise<GradeChanges | null>> {
  const scopeOf = operation.changesGrades ?? operation.announcesGrades;
  const [watch] = scopeOf === null ? [] : gradeWatchers.of(command.slices);
  const scope =
    watch && (await scopeOf?.({ ...command, input: ownInput(operation, command.input) } as never));
  if (!watch || !scope) return async () => null;
  const compare = await watch({ ...command, isReported: operation.changesGrades !== null }, scope);
  return async () => {
    const comparison = await compare();
    if (comparison === null) return null;
    const { changes: gradeChanges, hasSideEffects } = comparison;
    const { seenGradeChanges = gradeChanges.digest } = command.input;
    if (hasSideEffects && seenGradeChanges !== gradeChanges.digest)
      throw new Refusal(gradesWouldChange, "Nothing was saved, so no grades have changed.", {
        kind: "conflict",
        gradeChanges,
      });
    return gradeChanges;
  };
}
