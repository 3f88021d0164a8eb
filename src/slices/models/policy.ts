/** Who can see and change the school's models. */
import { allowIf, hasRole, notByToken, signedInPolicy } from "#kernel/declare/policy.ts";

export const seesModels = hasRole("admin");

/** With a stolen token, someone could have all future questions sent to their own server. */
export const managesModels = notByToken(seesModels);

export const ownsConsent = signedInPolicy("is a person, for themselves", ({ actor }) =>
  allowIf(actor.kind === "person", "Only people have this choice."),
);
