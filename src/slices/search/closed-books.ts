/** Search, chat and the forum pause in a course while a student has closed-book work open there. */
import type { Contributors } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { both, denyForbidden, type Policy } from "#kernel/declare/policy.ts";
import { closedAmong, type InCourse, studies, type Viewing } from "#slices/courses/api.ts";

type Asking = Viewing & { readonly slices: Contributors };

export const closedBookRefusals = { closed_book: "failed_precondition" } as const;

/** Refuses with the reason if the course is closed to the person now. */
export async function requireOpenBook(asking: Asking, courseId: string): Promise<void> {
  const [closed] = await closedAmong(asking, [{ courseId }]);
  if (closed !== undefined)
    throw new Refusal("closed_book", closed.message, { kind: closedBookRefusals.closed_book });
}

/**
 * Allows what `policy` allows, unless the course is closed to the person now. For places where students meet. It's a
 * policy, so that topics end and open pages drop what they show. `staysOpen` names the exceptions.
 */
export function unlessClosedBook<Input, Found extends InCourse>(
  policy: Policy<Input, Found>,
  staysOpen: (found: Found, input: Input) => boolean = () => false,
): Policy<Input, Found> {
  return {
    claim: policy.claim,
    async decide(question) {
      const { database, actor, now, input, slices = [] } = question;
      const decision = await policy.decide(question);
      if (!decision.allowed || !studies(decision.found.access) || staysOpen(decision.found, input))
        return decision;
      const [closed] = await closedAmong({ database, actor, now, slices }, [decision.found]);
      if (closed === undefined) return decision;
      const message = `${closed.message} You can still ask your instructors a private question in the forum.`;
      return both(decision, { ...denyForbidden(message), code: "closed_book" });
    },
  };
}
