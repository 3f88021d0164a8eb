/** Who can see and change the school's prediction models. */
import { hasRole, notByToken } from "#kernel/declare/policy.ts";

export const seesPredictions = hasRole("admin");

/** A person decides which version is used, so a script's token can't. */
export const decidesOnVersions = notByToken(seesPredictions);
