/** Checks a caller before anything else from it is read. */
import { create } from "@bufbuild/protobuf";
import { Code, ConnectError } from "@connectrpc/connect";
import type { NodeId } from "#raft/configuration.ts";
import { messageVersion } from "#raft/message.ts";
import { type Caller, CallerSchema, type Hello, HelloSchema } from "../generated/raft.ts";
import type { NodeIdentity } from "./certificates.ts";

/** Who the certificate of a connection proves to be at the other end. */
export type CallerIdentity =
  | { readonly kind: "node"; readonly identity: NodeIdentity; readonly from: string }
  /** No certificate, or one that can't be trusted, and why. */
  | {
      readonly kind: "stranger";
      readonly hasCertificate: boolean;
      readonly reason: string;
      readonly from: string;
    };

/** Writes a sentence for admins to the node's log. */
export type PeerLog = (
  level: "info" | "warn" | "error",
  message: string,
  fields?: Readonly<Record<string, string | number | boolean | null>>,
) => void;

export interface SelfFacts {
  readonly clusterId: string;
  readonly nodeId: NodeId;
  readonly instanceId: string;
}

export function callerOf(self: SelfFacts): Caller {
  return create(CallerSchema, { protocolVersion: messageVersion, ...self });
}

export function helloOf(
  self: SelfFacts,
  facts: { readonly schemaKnown: number; readonly version: string },
): Hello {
  return create(HelloSchema, { caller: callerOf(self), ...facts });
}

/** Returns the calling node's id. If something is wrong, throws what both sides log. */
export function checkCaller(options: {
  readonly caller: Caller | undefined;
  readonly connection: CallerIdentity;
  readonly self: SelfFacts;
}): { readonly nodeId: NodeId; readonly instanceId: string } {
  const { caller, connection, self } = options;
  if (connection.kind === "stranger") throw refusal(Code.Unauthenticated, connection.reason);
  if (caller === undefined) throw refusal(Code.InvalidArgument, "the call doesn't say who it's from");
  const { nodeId, clusterId } = connection.identity;
  if (caller.protocolVersion > messageVersion)
    throw refusal(
      Code.FailedPrecondition,
      `node ${nodeId} uses version ${caller.protocolVersion} of the cluster protocol, but node ${self.nodeId} only supports up to ${messageVersion}: upgrade ${self.nodeId} first`,
    );
  if (caller.clusterId !== self.clusterId || clusterId !== self.clusterId)
    throw refusal(
      Code.FailedPrecondition,
      `node ${nodeId} belongs to cluster ${caller.clusterId}, and node ${self.nodeId} to cluster ${self.clusterId}: one of them has the wrong address for the other, or was started with another cluster's data`,
    );
  if (caller.nodeId !== nodeId)
    throw refusal(
      Code.PermissionDenied,
      `a caller claims to be node ${caller.nodeId}, but its certificate is for ${nodeId}: it was started with another node's certificate`,
    );
  if (nodeId === self.nodeId)
    throw refusal(
      Code.AlreadyExists,
      `another process also claims to be node ${nodeId}: a data folder was copied, or a peer address points back to this node; stop one of them`,
    );
  return { nodeId, instanceId: caller.instanceId };
}

export function refusal(code: Code, message: string): ConnectError {
  return new ConnectError(message, code);
}

/** Explains OpenSSL's code for an untrusted certificate in a sentence. */
export function distrustSentence(code: string, whose: string): string {
  switch (code) {
    case "CERT_HAS_EXPIRED":
      return `by this machine's clock, the certificate of ${whose} has expired: correct the clocks, or let the node join again with a new token`;
    case "CERT_NOT_YET_VALID":
      return `by this machine's clock, the certificate of ${whose} isn't valid yet: correct the clocks`;
    case "SELF_SIGNED_CERT_IN_CHAIN":
    case "DEPTH_ZERO_SELF_SIGNED_CERT":
    case "UNABLE_TO_GET_ISSUER_CERT":
    case "UNABLE_TO_GET_ISSUER_CERT_LOCALLY":
    case "UNABLE_TO_VERIFY_LEAF_SIGNATURE":
    case "CERT_SIGNATURE_FAILURE":
    case "INVALID_CA":
      return `the certificate of ${whose} belongs to another cluster`;
    default:
      return `the certificate of ${whose} was rejected (${code})`;
  }
}
