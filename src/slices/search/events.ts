/** Events about the index, for all nodes. */
import { eventType } from "#kernel/declare/event.ts";

/** An admin wants to rebuild the index, on one node or all of them. */
export const indexRebuildAsked = eventType<{ nodeId: string | null }>("search_index.rebuild_asked");
