/** Connects the workers of all nodes to the dispatcher on the leader. */
import { z } from "zod";
import { NotLeader, Unavailable } from "#engines/errors.ts";
import type { Peers } from "#engines/peer/port.ts";
import type { Leadership } from "../cluster/leadership.ts";
import { FinalFailure } from "../declare/job.ts";
import type { Log } from "../declare/log.ts";
import { type Dispatch, JobAnswer, JobRequest } from "./messages.ts";

const questionKind = "jobs";
/** Short enough to try the next leader several times within a lease. */
const timeoutMs = 5_000;

const Reply = z.union([JobAnswer, z.object({ error: z.string(), isFinal: z.boolean() })]);

interface RemoteOptions {
  readonly peers: Peers;
  readonly cluster: { view(): { readonly nodes: readonly { readonly id: string }[] } } | null;
  readonly leadership: Pick<Leadership, "selfId" | "leaderId">;
  readonly log: Log;
}

/** Answers other nodes' job requests with `here`. Returns a function that sends a request to the current leader. */
export function dispatchOnLeader(
  here: Dispatch,
  { peers, cluster, leadership, log }: RemoteOptions,
): Dispatch {
  peers.answer(questionKind, async (body, from) => {
    // A connection can outlive the node's membership.
    if (!cluster?.view().nodes.some(({ id }) => id === from))
      throw new Unavailable("This node was removed from the cluster.");
    try {
      return await here(JobRequest.parse(body));
    } catch (err) {
      // An error thrown here reaches the other node as `Unavailable`, so it sends the request again. That wouldn't help a job
      // that has a bug, so other errors are returned in the reply.
      if (err instanceof Unavailable) throw err;
      log("warn", "a job from another node couldn't be saved", { from, err });
      const error = err instanceof Error ? err.message : String(err);
      return { error, isFinal: err instanceof FinalFailure } satisfies z.input<typeof Reply>;
    }
  });

  return async (request) => {
    const { leaderId, selfId } = leadership;
    if (leaderId === selfId) return here(request);
    if (leaderId === null) throw new NotLeader(null);
    const reply = Reply.parse(await peers.ask(leaderId, questionKind, request, { timeoutMs }));
    if ("error" in reply) throw reply.isFinal ? new FinalFailure(reply.error) : new Error(reply.error);
    return reply;
  };
}
