/** Events about the cluster. */
import { eventType } from "#kernel/declare/event.ts";

/** A machine was admitted. It catches up and then takes part. */
export const nodeJoined = eventType<{ nodeId: string }>("node.joined");
/** A node was permanently removed. */
export const nodeRemoved = eventType<{ nodeId: string }>("node.removed");
