import { z } from "zod";
import { lineField } from "#kernel/declare/line-field.ts";
import { conversationTexts, operation } from "../tables.ts";
import { ownsConversation } from "./policy.ts";
import { conversationIdField, titleLengthMax } from "./schema.ts";

/** Replaces the title, which starts as the first question. */
export const renameConversation = operation({
  name: "tutor.renameConversation",
  summary: "Renames one of your conversations with the tutor.",
  kind: "command",
  isPrivate: true,
  input: z.strictObject({
    conversationId: conversationIdField,
    title: lineField(titleLengthMax, "The new title."),
  }),
  output: z.object({}),
  policy: ownsConversation,
  async handle({ input: { conversationId, title }, tx }) {
    const change = await conversationTexts.encrypt(tx, conversationId, { title });
    await tx.updateTable("tutor_conversations").set(change).where("id", "=", conversationId).execute();
    return {};
  },
});
