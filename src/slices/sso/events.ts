/** Events about single sign-on. They contain ids only. */
import { eventType } from "#kernel/declare/event.ts";

export const providerAdded = eventType<{ providerId: string }>("identity_provider.added");
export const providerUpdated = eventType<{ providerId: string }>("identity_provider.updated");
export const providerRemoved = eventType<{ providerId: string }>("identity_provider.removed");
