/** Who can see and change the school's models. */
import { hasRole, notByToken } from "#kernel/declare/policy.ts";

export const seesModels = hasRole("admin");

/** With a stolen token, someone could have all future questions sent to their own server. */
export const managesModels = notByToken(seesModels);
