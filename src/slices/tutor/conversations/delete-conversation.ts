import { z } from "zod";
import { operation } from "../tables.ts";
import { dropConversation } from "./conversations.ts";
import { deletesConversation } from "./policy.ts";
import { conversationIdField } from "./schema.ts";

/** Deletes a conversation permanently. Its questions also disappear from what instructors see. */
export const deleteConversation = operation({
  name: "tutor.deleteConversation",
  summary: "Deletes one of your conversations with the tutor, with its files.",
  kind: "command",
  isPrivate: true,
  input: z.strictObject({ conversationId: conversationIdField }),
  output: z.object({}),
  policy: deletesConversation,
  async handle(context) {
    await dropConversation(context, context.input.conversationId);
    return {};
  },
});
