/**
 * The new node's side of joining. It asks at an address of its token and only shows the secret to the right cluster.
 */
import { X509Certificate } from "node:crypto";
import type { ClientHttp2Session } from "node:http2";
import { create } from "@bufbuild/protobuf";
import type { Clock } from "#base/clock.ts";
import { hangUp } from "#base/net/hang-up.ts";
import { Unavailable } from "#engines/errors.ts";
import { messageVersion } from "#raft/message.ts";
import { clientOn, sentenceOf, wasNotTaken } from "../client.ts";
import { DialFailed, dial, openTls } from "../dial.ts";
import { JoinRequestSchema, type JoinAnswer as WireAnswer } from "../generated/raft.ts";
import { type JoinAnswer, type JoinRefusalCode, JoinRefused, type JoinRequest } from "../port.ts";
import { fingerprintOf, identityOf, isForRequest, validityProblem } from "./certificates.ts";
import type { JoinToken } from "./join-token.ts";

const attemptMs = 5_000;
const answerMs = 30_000;

/**
 * Asks the token's cluster to let this node in, trying its addresses in order. Rejects with `JoinRefused` if the
 * cluster refuses or is the wrong one, and with `Unavailable` if no node could answer. Repeating the request is then
 * harmless.
 */
export async function askToJoin(options: {
  readonly token: JoinToken;
  readonly request: Omit<JoinRequest, "token">;
  readonly clock: Clock;
}): Promise<JoinAnswer> {
  const { token } = options;
  const failures: string[] = [];
  let mismatch: JoinRefused | null = null;
  for (const address of token.addresses) {
    try {
      return await joinAt(address, options);
    } catch (error) {
      // The address may belong to another cluster by now. The next one may still be right.
      if (error instanceof JoinRefused && error.code === "authority_mismatch") mismatch ??= error;
      else if (error instanceof JoinRefused) throw error;
      failures.push(sentenceOf(error));
    }
  }
  if (mismatch !== null) throw mismatch;
  throw new Unavailable(
    `no node of the cluster accepted this one: ${failures.join("; ")}. Check that those nodes are running and that this machine can reach their peer ports, then try again with the same token`,
  );
}

async function joinAt(
  address: string,
  { token, request, clock }: Parameters<typeof askToJoin>[0],
): Promise<JoinAnswer> {
  const authority = await authorityAt(address, token, clock);
  const problem = validityProblem(new X509Certificate(authority), clock.now(), "the cluster's authority");
  if (problem !== null) throw new JoinRefused("clock_wrong", problem);
  // From here on, TLS checks that the pinned authority certified the node that answers.
  const session = await dial({ address, authority, own: null, expected: null, clock, timeoutMs: attemptMs });
  try {
    return await checkedAnswer(await answerOf(session, token, request), { authority, request, clock });
  } finally {
    hangUp(session);
  }
}

/** The authority's certificate from the node at `address`. It must be the one that the token pins. */
async function authorityAt(address: string, token: JoinToken, clock: Clock): Promise<string> {
  const shown = await shownAuthority(address, clock);
  if (shown === undefined || fingerprintOf(shown) !== token.fingerprint)
    throw new JoinRefused(
      "authority_mismatch",
      `${address} doesn't belong to this token's cluster, so the token's secret wasn't sent: the address now belongs to another cluster, the token is for an older one, or someone is intercepting the connection`,
    );
  return new X509Certificate(shown).toString();
}

/** The fingerprint of the authority that the node at `address` claims to have. Null if no node of a cluster answers. */
export async function fingerprintAt(address: string, clock: Clock): Promise<string | null> {
  try {
    const shown = await shownAuthority(address, clock);
    return shown === undefined ? null : fingerprintOf(shown);
  } catch (error) {
    if (error instanceof DialFailed) return null;
    throw error;
  }
}

async function shownAuthority(address: string, clock: Clock): Promise<Buffer | undefined> {
  const socket = await openTls({}, { address, clock, timeoutMs: attemptMs });
  const shown = socket.getPeerCertificate(true).issuerCertificate?.raw;
  socket.on("error", () => {
    // Not needed any longer.
  });
  socket.end();
  return shown;
}

async function answerOf(
  session: ClientHttp2Session,
  token: JoinToken,
  request: Omit<JoinRequest, "token">,
): Promise<WireAnswer> {
  const { certificateRequest, name, peerAddress, httpUrl, grpcAddress, schemaKnown } = request;
  const response = await clientOn(session)
    .join(
      create(JoinRequestSchema, {
        protocolVersion: messageVersion,
        secret: token.secret,
        certificateRequest,
        name,
        peerAddress,
        schemaKnown,
        ...(httpUrl === null ? {} : { httpUrl }),
        ...(grpcAddress === null ? {} : { grpcAddress }),
      }),
      { timeoutMs: answerMs },
    )
    .catch((cause: unknown) => {
      if (wasNotTaken(cause)) throw new JoinRefused("invalid_request", sentenceOf(cause));
      throw new DialFailed(sentenceOf(cause), true);
    });
  const { outcome } = response;
  if (outcome.case === "refusal")
    throw new JoinRefused(outcome.value.code as JoinRefusalCode, outcome.value.message);
  if (outcome.case !== "answer") throw new DialFailed("the cluster's response can't be read", true);
  return outcome.value;
}

/** Checks that the certificate is from the pinned authority, for our own key, and names what the answer says. */
async function checkedAnswer(
  answer: WireAnswer,
  {
    authority,
    request,
    clock,
  }: {
    readonly authority: string;
    readonly request: Omit<JoinRequest, "token">;
    readonly clock: Clock;
  },
): Promise<JoinAnswer> {
  const { nodeId, clusterId, certificate, masterKey, members } = answer;
  const issued = new X509Certificate(certificate);
  const identity = identityOf(issued);
  if (
    fingerprintOf(answer.authority) !== fingerprintOf(authority) ||
    !issued.verify(new X509Certificate(authority).publicKey) ||
    identity?.nodeId !== nodeId ||
    identity.clusterId !== clusterId
  )
    throw new JoinRefused("invalid_answer", "the cluster responded with a certificate that isn't its own");
  if (!(await isForRequest(issued, request.certificateRequest)))
    throw new JoinRefused(
      "invalid_answer",
      "the cluster responded with a certificate for another node's key: create a new token and join again",
    );
  const problem = validityProblem(issued, clock.now(), "the new certificate");
  if (problem !== null) throw new JoinRefused("clock_wrong", problem);
  return {
    nodeId,
    clusterId,
    certificate,
    authority,
    masterKey,
    members: members.map(({ id, peerAddress }) => ({ id, peerAddress })),
  };
}
