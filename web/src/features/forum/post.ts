/** Posts to the forum, or to the outbox while there is no network. */
import type { CommandName, CommandOutput } from "../../client/contract.ts";
import { refresh } from "../../client/data.ts";
import { commandOrQueue, type QueueableCommand } from "../../client/offline/outbox/outbox.ts";
import { askIfSignedOut } from "../../client/session.ts";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";

/** The address of a course's forum, or of one thread in it. */
export function forumPath(courseId: string, threadId?: string): string {
  return `/courses/${courseId}/forum${threadId === undefined ? "" : `/${threadId}`}`;
}

/** Returns null if the post is waiting in the outbox, and says so. */
export async function post<Name extends CommandName>(
  asked: Omit<QueueableCommand<Name>, "kind">,
): Promise<CommandOutput<Name> | null> {
  const output = await commandOrQueue({ ...asked, kind: "post" }).catch((error: unknown) => {
    askIfSignedOut(error);
    throw error;
  });
  if (output === null) toast(text("outbox.queued"));
  else await refresh();
  return output;
}
