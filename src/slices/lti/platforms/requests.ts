/** Requests to a platform. */
import { cleanLine } from "#base/folding.ts";
import { type Outbound, OutboundFailure } from "#engines/outbound/port.ts";
import { invalidMessage, parseJson } from "../protocol/messages.ts";

/** The JSON of a successful answer, if it has any. Otherwise throws `invalidMessage` with the reason. */
export async function askPlatform(outbound: Outbound, url: string, init: RequestInit): Promise<unknown> {
  const response = await outbound.request(url, { ...init, redirect: "manual" }).catch((error: unknown) => {
    throw error instanceof OutboundFailure ? invalidMessage(error.message) : error;
  });
  const text = await response.text();
  if (response.ok) return parseJson(text);
  const reason = parseJson(text) === undefined ? "" : `: ${cleanLine(text.slice(0, 200))}`;
  throw invalidMessage(`${new URL(url).host} answered with status ${response.status}${reason}.`);
}
