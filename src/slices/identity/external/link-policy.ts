import { allowIf, both, isAdministration, isPerson, type Policy } from "#kernel/declare/policy.ts";
import { signedInThemselves } from "../policy.ts";

/** You for your own linked accounts, and admins for everyone's. */
export const managesLinks: Policy<{ readonly personId?: string | undefined }> = {
  claim: "is that person or an admin, not using an access token",
  async decide(question) {
    const themselves = await signedInThemselves.decide(question);
    if (!themselves.allowed) return themselves;
    const { actor, input } = question;
    const isOwn = input.personId === undefined || isPerson(actor, input.personId);
    return both(themselves, allowIf(isOwn || isAdministration(actor), "Only admins can do this for others."));
  },
};
