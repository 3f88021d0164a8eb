/** What this feature adds to shared pages. */
import type { Feature } from "../../shared/feature.ts";

export const feature: Feature = {
  tabs: { chat: { path: "/chat", place: "discuss", order: 20, shownTo: "participants" } },
  pages: { chatSettings: { path: "/chat-settings", shownTo: "admins" } },
  things: { chat_room: { icon: "chat", searchOrder: 55, beforeId: "/chat/" } },
  notifications: {
    chat_mention: { icon: "chat", role: "anybody" },
    chat_direct_message: { icon: "chat", role: "anybody" },
  },
  copyChoices: { chat: { order: 70, isDefault: true } },
};
