/** The addresses of model servers, and whether they are inside the school. */
import { BlockList, isIP } from "node:net";

/** Loopback, RFC 1918, RFC 6598 (used by VPNs) and RFC 4193. */
const privateNetworks = new BlockList();
privateNetworks.addSubnet("127.0.0.0", 8);
privateNetworks.addSubnet("10.0.0.0", 8);
privateNetworks.addSubnet("172.16.0.0", 12);
privateNetworks.addSubnet("192.168.0.0", 16);
privateNetworks.addSubnet("100.64.0.0", 10);
privateNetworks.addSubnet("fc00::", 7, "ipv6");
privateNetworks.addAddress("::1", "ipv6");

/** The address without a slash at the end. Null unless it's http or https, with no place to hide a secret. */
export function serverUrl(text: string): string | null {
  const url = URL.parse(text.trim());
  if (url === null || !/^https?:$/.test(url.protocol) || url.href !== url.origin + url.pathname) return null;
  return url.href.replace(/\/$/, "");
}

/** The base of the chat API. People often leave out `/v1`, or paste the whole endpoint. */
export function chatUrl(text: string): string | null {
  const url = serverUrl(text);
  if (url === null) return null;
  return url === new URL(url).origin ? `${url}/v1` : url.replace(/\/chat\/completions$/, "");
}

/** The same for an embedding server. */
export function embeddingsUrl(text: string): string | null {
  return chatUrl(text)?.replace(/\/embeddings$/, "") ?? null;
}

/** The same for a transcription server. */
export function transcriptionUrl(text: string): string | null {
  return chatUrl(text)?.replace(/\/audio\/transcriptions$/, "") ?? null;
}

/** Whether the address is on this machine or in a private network. */
export function isPrivateUrl(url: string): boolean {
  const host = new URL(url).hostname.replace(/^\[|\]$/g, "");
  const version = isIP(host);
  if (version !== 0) return privateNetworks.check(host, version === 6 ? "ipv6" : "ipv4");
  return !host.includes(".") || /\.(local|localhost|internal|lan|home\.arpa)$/.test(host);
}

/** Whether text probably leaves the school. A local Ollama forwards its `cloud` models to its makers. */
export function looksHosted(url: string, model: string): boolean {
  return !isPrivateUrl(url) || /[:-]cloud$/.test(model);
}
