/** The limits of access tokens. The kernel checks them before any policy, so no operation can forget to. */
import type { TokenLimits } from "../declare/actor.ts";
import type { Operation } from "../declare/operation.ts";
import { type Decision, type Denial, denyForbidden, type Question, staysWithin } from "../declare/policy.ts";

/** The refusal code for limited tokens. */
export const tokenLimited = "token_limited";

/** The policy's decision, if the token's limits allow the operation at all. */
export async function decideWithinLimits(
  {
    name,
    kind,
    writes,
    policy,
    underView,
  }: Pick<Operation, "name" | "kind" | "writes" | "policy" | "underView">,
  question: Question<unknown>,
  { readOnly, areas, courseIds }: TokenLimits,
): Promise<Decision> {
  if (writes && readOnly) return deny("This access token can only read.");
  // Who is signed in and the school's name, which every program needs first.
  const isCommonKnowledge = kind === "read" && underView === "open";
  const area = name.slice(0, name.indexOf("."));
  if (areas.length > 0 && !areas.includes(area) && !isCommonKnowledge)
    return deny(`This access token doesn't work for ${area}. It works for: ${areas.join(", ")}.`);
  if (courseIds.length === 0 || isCommonKnowledge) return policy.decide(question as Question<never>);
  const decision = await policy.decide(question as Question<never>);
  return !decision.allowed || staysWithin(decision, courseIds)
    ? decision
    : deny("This access token only works for certain courses.");
}

function deny(message: string): Denial {
  return { ...denyForbidden(message), code: tokenLimited };
}
