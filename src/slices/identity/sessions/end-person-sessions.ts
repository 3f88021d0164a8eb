import { z } from "zod";
import { denyNotFound, hasRole, refusalOfDecision } from "#kernel/declare/policy.ts";
import { revokeAccessTokensOf } from "../access-tokens/access-tokens.ts";
import { demandSignInForAdmins } from "../access-tokens/admins-by-token.ts";
import { findPerson } from "../people/people.ts";
import { idField } from "../schema.ts";
import { operation } from "../tables.ts";
import { revokeSessionsOf } from "./sessions.ts";

/** Signs a person out everywhere. They can sign in again. */
export const endPersonSessions = operation({
  name: "identity.endPersonSessions",
  summary: "Signs a person out everywhere and revokes their access tokens.",
  kind: "command",
  input: z.strictObject({ personId: idField }),
  output: z.object({ sessionsEnded: z.int(), accessTokensEnded: z.int() }).meta({ id: "EndedSessions" }),
  policy: hasRole("admin"),
  async handle(context) {
    const { input, tx, actor } = context;
    const person = await findPerson(tx, input.personId);
    if (person === null) throw refusalOfDecision(denyNotFound("person"));
    demandSignInForAdmins(actor, person.roles);
    return {
      sessionsEnded: await revokeSessionsOf(context, input.personId, null),
      accessTokensEnded: await revokeAccessTokensOf(context, input.personId),
    };
  },
});
