/**
 * Runs commands on the leader, whichever node the client used. If there is no leader, the command waits. If the leader
 * is lost, the next one gets the command. Every command has an idempotency key, so it's never done twice. Commands from
 * other nodes aren't forwarded again: that node learns who the leader is and asks there.
 */
import type { Clock } from "#base/clock.ts";
import type { JsonObject, JsonValue } from "#base/json.ts";
import { NotLeader, OutcomeUnknown, Unavailable } from "#engines/errors.ts";
import type { Peers } from "#engines/peer/port.ts";
import { currentTraceparent } from "#engines/telemetry/spans.ts";
import type { Log } from "../declare/log.ts";
import type { CallAnswer, CallRequest } from "../run/call.ts";
import { type FailoverDependencies, passes, throughFailover } from "./failover.ts";
import {
  decodeCall,
  decodeOutcome,
  encodeCall,
  encodeOutcome,
  type ForwardedCall,
  forwardedKind,
  spanOfCall,
} from "./forwarded-call.ts";
import type { Leadership } from "./leadership.ts";

export interface RouterDependencies {
  readonly leadership: Leadership;
  readonly peers: Peers;
  readonly clock: Clock;
  readonly log: Log;
  /** Creates a key for a command without one. */
  readonly newKey: () => string;
  /** Whether a node is in the cluster, as far as this one knows. */
  readonly isMember: (id: string) => boolean;
  /** Runs a command on this node, which must be the leader. */
  readonly here: (call: ForwardedCall) => Promise<CallAnswer>;
}

export interface CommandRouter {
  /** Runs the command on the leader. Throws the same errors, or `Unavailable` if there was no leader in time. */
  run(call: ForwardedCall, how: Pick<FailoverDependencies, "isPatient">): Promise<CallAnswer>;
}

/** Answers commands from other nodes, and returns the way to send them. */
export function createRouter(dependencies: RouterDependencies): CommandRouter {
  const { leadership, peers, log } = dependencies;

  /**
   * If this node refuses because it has just stopped being the leader, for example with a full disk, the next leader
   * runs the command.
   */
  async function here(call: ForwardedCall): Promise<CallAnswer> {
    try {
      return await dependencies.here(call);
    } catch (error) {
      const isOurs = error instanceof Unavailable && !passes(error);
      throw isOurs && !leadership.isLeader ? new NotLeader(leadership.leaderId, { cause: error }) : error;
    }
  }

  peers.answer(forwardedKind, (body: JsonValue, from) => {
    const span = spanOfCall(body);
    let errorType: string | undefined;
    const run = async () => {
      // A connection can outlive the node's membership.
      if (!dependencies.isMember(from))
        throw new Unavailable("This node was removed from the cluster. Use another one.");
      return here(decodeCall(body, dependencies.clock.now()));
    };
    const onBug = (err: unknown) => {
      errorType = "bug";
      const { requestId = null, operation = null } = body as JsonObject;
      log("error", "a command from another node failed", { requestId, operation, from, err });
    };
    return span.run(() => encodeOutcome(run, onBug)).finally(() => span.end(errorType));
  });

  return {
    async run(call, how) {
      const failover = { ...dependencies, ...how };
      const { request } = call;
      const isNamed = request.idempotencyKey !== null;
      const keyed = isNamed ? call : withKey(call, dependencies.newKey());
      /** The leader according to the last node that was asked, which may know better. */
      let hint: string | null = null;
      const answer = await throughFailover(failover, request.signal, async (msLeft) => {
        const leader = leadership.isLeader ? leadership.selfId : (hint ?? leadership.leaderId);
        hint = null;
        if (leader === null) throw new NotLeader(null);
        try {
          return leader === leadership.selfId
            ? await here(keyed)
            : await askLeader(failover, leader, keyed, msLeft);
        } catch (error) {
          if (error instanceof NotLeader && error.leaderId !== leader) hint = error.leaderId;
          throw error;
        }
      });
      // The client didn't choose this key, so for the client this is the first answer.
      return isNamed ? answer : { ...answer, replayed: false };
    },
  };
}

/**
 * Asks `leader`, but stops when there is a new one, because a node that hangs would answer too late. A patient call has no short
 * timeout, so it stops as soon as no leader is known.
 */
async function askLeader(
  { leadership, peers, clock, isPatient }: RouterDependencies & FailoverDependencies,
  leader: string,
  call: ForwardedCall,
  timeoutMs: number,
): Promise<CallAnswer> {
  const replaced = new AbortController();
  const unsubscribe = leadership.onChange(() => {
    if ((isPatient || leadership.leaderId !== null) && leadership.leaderId !== leader) replaced.abort();
  });
  const { signal } = call.request;
  let body: JsonValue;
  try {
    body = await peers.ask(leader, forwardedKind, encodeCall(call, clock.now(), currentTraceparent()), {
      timeoutMs,
      signal: signal === undefined ? replaced.signal : AbortSignal.any([replaced.signal, signal]),
    });
  } catch (error) {
    if (replaced.signal.aborted || signal?.aborted === true || error instanceof OutcomeUnknown)
      throw new OutcomeUnknown("The connection to the leader was lost before it responded.", {
        cause: error,
      });
    // It couldn't be reached, so nothing was done, and there may be a new leader soon.
    if (error instanceof Unavailable) throw new NotLeader(null, { cause: error });
    throw error;
  } finally {
    unsubscribe();
  }
  return decodeOutcome(body);
}

function withKey(call: ForwardedCall, idempotencyKey: string): ForwardedCall {
  const request: CallRequest = { ...call.request, idempotencyKey };
  return { ...call, request };
}
