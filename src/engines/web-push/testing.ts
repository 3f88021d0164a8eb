/** A push service and a device that has subscribed to it. Messages are decrypted by a library that the server doesn't use. */
import { createECDH, hkdfSync, randomBytes } from "node:crypto";
import { decrypt, encodings } from "@apeleghq/rfc8188";
import type { PushMessage } from "#shared/push-message.ts";
import { serveForTest } from "../outbound/testing.ts";

export async function startPushService() {
  const pair = createECDH("prime256v1");
  const publicKey = pair.generateKeys();
  const secret = randomBytes(16);
  /** RFC 8291, section 3.3. The key id is the sender's public key. */
  function keyingMaterial(keyId: ArrayBufferLike): ArrayBuffer {
    const senderKey = Buffer.from(keyId);
    const info = Buffer.concat([Buffer.from("WebPush: info\0"), publicKey, senderKey]);
    return hkdfSync("sha256", pair.computeSecret(senderKey), secret, info, 32);
  }

  const service = {
    /** What it answers. It only keeps messages while this is 201. */
    status: 201,
    received: [] as { readonly message: PushMessage; readonly headers: Headers }[],
    onMessage: (_message: PushMessage) => {},
  };
  const server = await serveForTest(async (request) => {
    if (service.status === 201 && request.body !== null) {
      const content = decrypt(encodings.aes128gcm, request.body, keyingMaterial);
      const chunks = (await Array.fromAsync(content)).map((chunk) => Buffer.from(chunk));
      const message = JSON.parse(Buffer.concat(chunks).toString()) as PushMessage;
      service.received.push({ message, headers: request.headers });
      service.onMessage(message);
    }
    return new Response(null, { status: service.status });
  });
  return Object.assign(service, server, {
    subscription: {
      endpoint: `${server.origin}/device`,
      p256dh: publicKey.toString("base64url"),
      auth: secret.toString("base64url"),
    },
  });
}
