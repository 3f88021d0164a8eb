/** What a client sends with its message: the session, the request's id and key, and how recent the answer must be. */
import type { Store } from "#engines/store/port.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import type { CallAnswer, CallRequest } from "#kernel/run/call.ts";
import { positionOf, positionText } from "#kernel/run/position.ts";

const positionMetadata = "lyceum-position";
const consistencyMetadata = "lyceum-consistency";
const requestIdPattern = /^[A-Za-z0-9._-]{1,100}$/;
const agentLengthMax = 200;

/** Everything in a call request except the operation and its input. */
export type CallFrame = Omit<CallRequest, "operation" | "input">;

/** Reads metadata by lower-case name. Null if it's missing. */
export interface MetadataReader {
  get(name: string): string | null;
}

export function callFrame(
  headers: MetadataReader,
  caller: { readonly address: string | null; readonly requestId: string },
  store: Pick<Store, "history">,
): CallFrame {
  return {
    token: bearerToken(headers.get("authorization")),
    idempotencyKey: headers.get("idempotency-key"),
    atLeast: position(headers.get(positionMetadata), store),
    strong: isStrong(headers.get(consistencyMetadata)),
    requestId: caller.requestId,
    origin: {
      transport: "grpc",
      address: caller.address,
      agent: headers.get("user-agent")?.slice(0, agentLengthMax) ?? null,
    },
  };
}

/** The client's own request id, if it's valid. */
export function givenRequestId(headers: MetadataReader): string | null {
  const given = headers.get("x-request-id");
  return given !== null && requestIdPattern.test(given) ? given : null;
}

/** The metadata of a response. */
export function answerMetadata(
  { position, replayed }: Omit<CallAnswer, "output">,
  store: Pick<Store, "history">,
): Readonly<Record<string, string>> {
  const told = { [positionMetadata]: positionText(position, store) };
  return replayed ? { ...told, "idempotency-replayed": "true" } : told;
}

function bearerToken(header: string | null): string | null {
  if (header === null) return null;
  const token = /^Bearer ([^\s]+)$/i.exec(header)?.[1];
  if (token === undefined)
    throw new Refusal(
      "unauthenticated",
      "The metadata `authorization` must be `Bearer <token>`, with the token from signing in.",
    );
  return token;
}

function position(text: string | null, store: Pick<Store, "history">): number | null {
  if (text === null) return null;
  try {
    return positionOf(text, store);
  } catch {
    throw invalidField(
      positionMetadata,
      "This metadata must be a position from an earlier response. Leave it out to read the latest data on this node.",
    );
  }
}

/** Whether a read must include everything that any node has confirmed. */
function isStrong(text: string | null): boolean {
  if (text === null) return false;
  if (text === "strong") return true;
  throw invalidField(
    consistencyMetadata,
    "This metadata can only be `strong`. Leave it out to read the data on this node.",
  );
}
