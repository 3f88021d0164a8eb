/** Signs people in with a passkey, after a click or from the browser's suggestions in the email field. */
import { CallError, command } from "../../../client/client.ts";

/** Remembers that someone has used a passkey in this browser. Only then does the email field suggest one. */
const usedKey = "lyceum-passkey";

export function rememberPasskey(): void {
  localStorage.setItem(usedKey, "used");
}

/** Returns the device's token. */
export async function signInWithPasskey(quietly: AbortSignal | null = null): Promise<string> {
  const { answerWithPasskey } = await import("./passkeys.ts");
  const { challengeToken, passkey: request } = await command("identity.beginPasskeySignIn", {});
  const passkey = await answerWithPasskey(request, { alone: true, quietly });
  const { deviceToken } = await command("identity.completeSignIn", { challengeToken, passkey });
  rememberPasskey();
  return deviceToken;
}

/** Suggests a passkey in the email field until `signal` aborts. Returns null if none is chosen. */
export async function offerPasskey(signal: AbortSignal): Promise<string | null> {
  if (!(await mayOfferQuietly()) || signal.aborted) return null;
  try {
    return await signInWithPasskey(signal);
  } catch (error) {
    if (error instanceof CallError) return null;
    throw error;
  }
}

/** Whether the browser supports this and probably has a passkey. */
async function mayOfferQuietly(): Promise<boolean> {
  if (localStorage.getItem(usedKey) === null || typeof PublicKeyCredential === "undefined") return false;
  return (await PublicKeyCredential.isConditionalMediationAvailable?.()) ?? false;
}
