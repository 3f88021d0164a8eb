/** Search pauses in a course while a student has closed-book work open there. */
import { type Contributors, gather } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { type ClosedBook, closedBooks, type Viewing } from "#slices/courses/api.ts";

type Asking = Viewing & { readonly slices: Contributors };

export const closedBookRefusals = { closed_book: "failed_precondition" } as const;

/** Those of the courses that are closed to the person now. */
export async function closedAmong(
  asking: Asking,
  things: Iterable<{ readonly courseId: string }>,
): Promise<ClosedBook[]> {
  const courseIds = [...new Set(Array.from(things, ({ courseId }) => courseId))];
  // Jobs that write questions or slides read as Lyceum itself, which takes no exams.
  return courseIds.length === 0 || asking.actor.kind !== "person"
    ? []
    : gather(closedBooks.of(asking.slices), (among) => among(asking, courseIds));
}

/** Refuses with the reason if the course is closed to the person now. */
export async function requireOpenBook(asking: Asking, courseId: string): Promise<void> {
  const [closed] = await closedAmong(asking, [{ courseId }]);
  if (closed !== undefined)
    throw new Refusal("closed_book", closed.message, { kind: closedBookRefusals.closed_book });
}
