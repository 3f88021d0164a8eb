/** A slice with one command. Nothing but its idempotency key keeps a payment from being made twice. */
import { z } from "zod";
import { integer, text } from "#kernel/declare/column.ts";
import { eventType } from "#kernel/declare/event.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { table } from "#kernel/declare/table.ts";
import { withoutHistory } from "#kernel/schema/difference.ts";

const operation = operationFor<{ payments: { id: string; number: number } }>();
const paymentMade = eventType<{ number: number }>("payment.made");

const pay = operation({
  name: "payments.pay",
  summary: "Makes a payment.",
  kind: "command",
  input: z.strictObject({ number: z.int() }),
  output: z.object({ id: z.string() }),
  policy: hasRole("admin"),
  async handle({ input: { number }, tx, newId, emit }) {
    const id = newId();
    await tx.insertInto("payments").values({ id, number }).execute();
    emit(paymentMade, { number });
    return { id };
  },
});

const findPayment = operation({
  name: "payments.findPayment",
  summary: "Says whether a payment was made.",
  kind: "read",
  input: z.strictObject({ id: z.string() }),
  output: z.object({ isMade: z.boolean() }),
  policy: hasRole("admin"),
  async handle({ input, db }) {
    const row = await db.selectFrom("payments").select("id").where("id", "=", input.id).executeTakeFirst();
    return { isMade: row !== undefined };
  },
});

export const paymentsSlice: Slice = {
  name: "payments",
  grpcService: "PaymentsService",
  summary: "Payments.",
  operations: [pay, findPayment],
  ...withoutHistory("payments", {
    payments: table({ columns: { id: text, number: integer }, key: ["id"], personal: [] }),
  }),
};
