/**
 * Sends a message to a browser through its push service (RFC 8030). Only the browser can read it (RFC 8291), and the
 * service knows that it's from this school (VAPID, RFC 8292).
 */
import { createECDH, createPrivateKey, ECDH } from "node:crypto";
import { type Outbound, OutboundFailure } from "../outbound/port.ts";

const curve = "prime256v1";
const tokenLifetimeS = 12 * 3_600;
const timeoutMs = 5_000;

/** What a browser's `PushSubscription` has. The keys are in base64url. */
export interface PushTarget {
  readonly endpoint: string;
  readonly p256dh: string;
  readonly auth: string;
}

export interface PushSender {
  readonly outbound: Outbound;
  /** 32 bytes that never change: the private key. Browsers refuse messages that are signed with another. */
  readonly secret: Uint8Array;
  /** How a push service can reach the school: an https or mailto URL. */
  readonly contact: string;
  /** Milliseconds UTC. */
  readonly now: number;
}

export interface Push {
  /** At most 3,993 bytes as UTF-8. */
  readonly content: string;
  /** How long the service keeps it for a device that is off. */
  readonly ttlS: number;
  /** Whether to deliver immediately. A phone that is saving power may delay messages that aren't urgent. */
  readonly isUrgent: boolean;
}

/** `gone`: this subscription will never work again. `failed`: it may work later. */
export type PushOutcome = "accepted" | "gone" | "failed";

/** What browsers need to subscribe, in base64url. */
export function vapidPublicKey(secret: Uint8Array): string {
  const pair = createECDH(curve);
  pair.setPrivateKey(secret);
  return pair.getPublicKey("base64url");
}

/** Whether a message can be encrypted for these keys. */
export function areKeysValid({ p256dh, auth }: Omit<PushTarget, "endpoint">): boolean {
  const point = Buffer.from(p256dh, "base64url");
  if (point.length !== 65 || Buffer.from(auth, "base64url").length !== 16) return false;
  try {
    ECDH.convertKey(point, curve);
    return true;
  } catch {
    return false;
  }
}

export async function sendPush(sender: PushSender, target: PushTarget, push: Push): Promise<PushOutcome> {
  const ece = await import("http_ece");
  const privateKey = createECDH(curve);
  privateKey.generateKeys();
  const body = ece.encrypt(Buffer.from(push.content), {
    version: "aes128gcm",
    privateKey,
    dh: target.p256dh,
    authSecret: target.auth,
  });
  const headers = {
    authorization: await vapidAuthorization(sender, new URL(target.endpoint).origin),
    "content-encoding": "aes128gcm",
    "content-type": "application/octet-stream",
    ttl: String(push.ttlS),
    urgency: push.isUrgent ? "high" : "normal",
  };
  try {
    const request = { method: "POST", headers, body: new Uint8Array(body), timeoutMs, bytesMax: 16 * 1_024 };
    const { ok, status } = await sender.outbound.request(target.endpoint, request);
    if (ok) return "accepted";
    return status === 404 || status === 410 ? "gone" : "failed";
  } catch (error) {
    if (!(error instanceof OutboundFailure)) throw error;
    // The host had a public address when the browser subscribed. If it's private now, someone is trying to reach the school's network.
    return error.kind === "private_address" ? "gone" : "failed";
  }
}

async function vapidAuthorization({ secret, contact, now }: PushSender, audience: string): Promise<string> {
  const { SignJWT } = await import("jose");
  const publicKey = vapidPublicKey(secret);
  const point = Buffer.from(publicKey, "base64url");
  const key = createPrivateKey({
    format: "jwk",
    key: {
      kty: "EC",
      crv: "P-256",
      x: point.toString("base64url", 1, 33),
      y: point.toString("base64url", 33),
      d: Buffer.from(secret).toString("base64url"),
    },
  });
  const token = await new SignJWT()
    .setProtectedHeader({ typ: "JWT", alg: "ES256" })
    .setAudience(audience)
    .setSubject(contact)
    .setExpirationTime(Math.floor(now / 1_000) + tokenLifetimeS)
    .sign(key);
  return `vapid t=${token}, k=${publicKey}`;
}
