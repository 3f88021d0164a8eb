/** An AI assistant for tests: the official MCP client, which signs in with OAuth. */
import {
  Client,
  type OAuthClientProvider,
  StreamableHTTPClientTransport,
  UnauthorizedError,
} from "@modelcontextprotocol/client";
import type { JsonObject } from "#base/json.ts";

export const callbackUrl = "http://127.0.0.1:49151/callback";

type Kept<Name extends "tokens" | "clientInformation" | "discoveryState"> = Awaited<
  ReturnType<NonNullable<OAuthClientProvider[Name]>>
>;

/** `consent` plays the person in the browser. It gets the page to open, and returns the parameters of the callback. */
export async function connectAssistant(
  url: string,
  consent: (page: URL) => Promise<URLSearchParams>,
  clientMetadataUrl?: string,
) {
  const kept: {
    tokens?: Kept<"tokens">;
    client?: Kept<"clientInformation">;
    discovery?: Kept<"discoveryState">;
    verifier?: string;
    page?: URL;
  } = {};
  const authProvider: OAuthClientProvider = {
    ...(clientMetadataUrl !== undefined && { clientMetadataUrl }),
    redirectUrl: callbackUrl,
    clientMetadata: { client_name: "Helper", redirect_uris: [callbackUrl] },
    state: () => "the-state",
    clientInformation: () => kept.client,
    saveClientInformation: (client) => void Object.assign(kept, { client }),
    tokens: () => kept.tokens,
    saveTokens: (tokens) => void Object.assign(kept, { tokens }),
    discoveryState: () => kept.discovery,
    saveDiscoveryState: (discovery) => void Object.assign(kept, { discovery }),
    codeVerifier: () => kept.verifier ?? "",
    saveCodeVerifier: (verifier) => void Object.assign(kept, { verifier }),
    redirectToAuthorization: (page) => void Object.assign(kept, { page }),
  };
  const newTransport = () => new StreamableHTTPClientTransport(new URL("/mcp", url), { authProvider });
  const newClient = () => new Client({ name: "test", version: "1" });
  const first = newTransport();
  await newClient()
    .connect(first)
    .catch((error) => {
      if (!(error instanceof UnauthorizedError)) throw error;
    });
  if (kept.page === undefined) throw new Error("The server didn't ask the assistant to sign in.");
  await first.finishAuth(await consent(kept.page));
  const client = newClient();
  await client.connect(newTransport());
  async function use<Result = JsonObject>(name: string, input: JsonObject = {}): Promise<Result> {
    const { isError, content, structuredContent } = await client.callTool({ name, arguments: input });
    if (isError) throw new Error(JSON.stringify(content));
    return structuredContent as Result;
  }
  return { client, kept, use };
}
