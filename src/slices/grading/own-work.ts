import { Refusal } from "#kernel/declare/errors.ts";

/** Refuses a grader whose own work it is. That can happen when a student becomes an assistant. */
export function requireNotOwn(
  { student_id }: { readonly student_id: string | null },
  graderId: string,
): void {
  if (student_id === graderId) throw new Refusal("forbidden", "You can't grade your own work.");
}
