/** The school's rule for direct messages. */
import { z } from "zod";
import { hasRole } from "#kernel/declare/policy.ts";
import { ChatSettings, DirectMessages } from "../schema.ts";
import { operation } from "../tables.ts";
import { directMessagesRule } from "./writing.ts";

export const getChatSettings = operation({
  name: "chat.getChatSettings",
  summary: "Returns who can send direct messages.",
  kind: "read",
  input: z.strictObject({}),
  output: ChatSettings,
  policy: hasRole("admin"),
  handle: async ({ db }) => ({ directMessages: await directMessagesRule(db) }),
});

/** Conversations that the new rule forbids can still be read. */
export const updateChatSettings = operation({
  name: "chat.updateChatSettings",
  summary: "Sets who can send direct messages.",
  kind: "command",
  input: z.strictObject({ directMessages: DirectMessages }),
  output: ChatSettings,
  policy: hasRole("admin"),
  async handle({ input, tx }) {
    const rule = { direct_messages: input.directMessages };
    await tx
      .insertInto("chat_settings")
      .values({ id: "school", ...rule })
      .onConflict((conflict) => conflict.column("id").doUpdateSet(rule))
      .execute();
    return input;
  },
});
