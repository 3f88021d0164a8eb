/** MCP over Streamable HTTP, on the port of the HTTP transport. */

import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { z } from "zod";
import { assistantOf } from "#kernel/declare/actor.ts";
import { mcpMetadataPath, mcpPath } from "#kernel/declare/endpoint.ts";
import { Refusal, toFailure } from "#kernel/declare/errors.ts";
import type { Kernel } from "#kernel/kernel.ts";
import type { InputLimits } from "#kernel/run/input-limits.ts";
import type { ToolServerDependencies } from "../mcp/tool-server.ts";
import { originOf } from "./origin.ts";
import { clientLeft } from "./send-stream.ts";
import type { SessionCookies } from "./session-cookie.ts";

/** The SDK validates a tool's input before its policy is asked, so a message must be cheap to validate. */
const inputLimits: InputLimits = { bytesMax: 256 * 1024, depthMax: 16, valuesMax: 3_000 };

/** Matches the MCP requests whose responses can take minutes. */
const LongRequest = z.object({ method: z.enum(["tools/call", "subscriptions/listen"]) });

interface McpDependencies {
  readonly kernel: Kernel;
  readonly cookies: SessionCookies;
  readonly version: string;
  readonly publicUrl: () => string;
  readonly onFailure: (request: FastifyRequest, cause: unknown) => void;
}

/** Adds the endpoint. Cookies don't count here, so no other site can use it through someone's browser. */
export function addMcp(app: FastifyInstance, dependencies: McpDependencies): void {
  const { kernel, cookies, version } = dependencies;
  async function authenticate(request: FastifyRequest) {
    const { token, fromCookie } = cookies.credentialsOf(request);
    const actor = await kernel.authenticate(fromCookie ? null : token);
    if (actor.kind !== "person")
      throw new Refusal("unauthenticated", "Send an access token in the header Authorization: Bearer TOKEN.");
    return { actor, token };
  }
  const config = { inputLimits, screenBody: authenticate };
  async function onSend(_request: FastifyRequest, reply: FastifyReply) {
    const metadata = `${dependencies.publicUrl()}${mcpMetadataPath}`;
    if (reply.statusCode === 401)
      reply.header("www-authenticate", `Bearer realm="lyceum", resource_metadata="${metadata}"`);
  }
  const options = { compress: false, bodyLimit: inputLimits.bytesMax, config, onSend } as const;
  app.post(mcpPath, options, async (request, reply) => {
    const { actor, token } = await authenticate(request);
    // A batch would count as one request for the rate limit. MCP dropped batches in its version 2025-06-18.
    if (Array.isArray(request.body)) throw new Refusal("invalid_input", "Send one message per request.");
    const { createMcpHandler } = await import("@modelcontextprotocol/server");
    const { createToolServer } = await import("../mcp/tool-server.ts");
    const left = clientLeft(reply);
    const tools = {
      registry: kernel.registry,
      version,
      publicUrl: dependencies.publicUrl(),
      courseIds: actor.limits?.courseIds ?? [],
      isAssistant: assistantOf(actor) !== undefined,
      run: runner(dependencies, { request, token, left }),
    };
    // The tools never change, so there is nothing to keep a connection open for.
    const handler = createMcpHandler(() => createToolServer(tools), { maxSubscriptions: 0 });
    const headers = Object.entries(request.headers).map(([name, value]): [string, string] => [
      name,
      String(value),
    ]);
    const asked = new Request(new URL(mcpPath, tools.publicUrl), { method: "POST", headers, signal: left });
    const response = await kernel.inShareOf(actor, async () => {
      const begun = await handler.fetch(asked, { parsedBody: request.body });
      // The SDK can keep working after it returns the headers, so wait for the body to count that work toward the caller's share.
      // Long requests aren't awaited: a tool's operation is counted separately.
      if (!LongRequest.safeParse(request.body).success) await begun.clone().arrayBuffer();
      return begun;
    });
    return reply.send(response);
  });
}

function runner(
  { kernel, onFailure }: McpDependencies,
  { request, token, left }: { request: FastifyRequest; token: string | null; left: AbortSignal },
): ToolServerDependencies["run"] {
  return async (operation, input, signal) => {
    const call = {
      operation: operation.name,
      input,
      token,
      idempotencyKey: null,
      atLeast: null,
      requestId: request.id,
      origin: originOf(request),
      signal: AbortSignal.any([signal, left]),
    };
    try {
      if (operation.kind !== "stream") return (await kernel.call(call)).output;
      return await Array.fromAsync((await kernel.stream(call)).chunks);
    } catch (cause) {
      const { kind, code, message } = toFailure(cause);
      onFailure(request, cause);
      throw new Error(`${message} (${kind === "bug" ? request.id : code})`);
    }
  };
}
