import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { linkRefusals, makeLink } from "./links.ts";
import { pairingCodeHash } from "./pairing-code.ts";
import { pairsThemselves } from "./policy.ts";
import { ObserverLink, pairingAttemptsMax, pairingAttemptsWindowMs } from "./schema.ts";
import { operation } from "./tables.ts";

/** Links you to the student with this code, and uses up the code. */
export const redeemPairingCode = operation({
  name: "observers.redeemPairingCode",
  summary: "Uses a student's pairing code, so that you can see how they're doing.",
  kind: "command",
  input: z.strictObject({
    code: z
      .string()
      .min(1)
      .max(40)
      .meta({ description: "The code from the student. Case, spaces and hyphens don't matter." }),
  }),
  output: ObserverLink,
  policy: pairsThemselves,
  refusals: {
    unknown_pairing_code: "not_found",
    pairing_code_expired: "failed_precondition",
    ...linkRefusals,
  },
  examples: [{ summary: "A code from my daughter", input: { code: "K7WQH-3MXAB" } }],
  /** Slows down guessing: wrong codes are counted per person. */
  async prepare({ input, actor, now, read, services }) {
    const key = `observers.redeemPairingCode:${personOf(actor).personId}`;
    const limit = { attemptsMax: pairingAttemptsMax, windowMs: pairingAttemptsWindowMs };
    const retryAfterMs = services.limiter.wait(key, limit, now);
    if (retryAfterMs !== null)
      throw new Refusal("rate_limited", "Too many wrong pairing codes. Wait a moment, then try again.", {
        retryAfterMs,
      });
    // Counted before it is checked, so that a thousand calls at the same time don't all get through.
    services.limiter.count(key, now);
    const codeHash = pairingCodeHash(services.tokens, input.code);
    const row = await read((db) =>
      db.selectFrom("pairing_codes").select("id").where("code_hash", "=", codeHash).executeTakeFirst(),
    );
    if (row !== undefined) services.limiter.takeBack(key, now);
    return { codeHash };
  },
  async handle(context) {
    const { actor, tx, now, facts } = context;
    const { personId } = personOf(actor);
    const row = await tx
      .selectFrom("pairing_codes")
      .selectAll()
      .where("code_hash", "=", facts.codeHash)
      .executeTakeFirst();
    if (row === undefined)
      throw new Refusal(
        "unknown_pairing_code",
        "This code is wrong, was already used, or was canceled. Ask the student for a new one.",
        { kind: "not_found" },
      );
    if (row.expires_at <= now)
      throw new Refusal("pairing_code_expired", "This code has expired. Ask the student for a new one.");
    const link = await makeLink(context, {
      observerId: personId,
      studentId: row.student_id,
      origin: "pairing_code",
      by: personId,
    });
    await tx.deleteFrom("pairing_codes").where("id", "=", row.id).execute();
    return link;
  },
});
