/** An OpenAI-compatible server that says what a test tells it to. It also answers like SearXNG and Brave Search. */
import { once } from "node:events";
import { createServer, type IncomingHttpHeaders, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import type { JsonObject, JsonValue } from "#base/json.ts";
import type { WebResult } from "../../web-search/port.ts";
import type { ChatModel } from "../port.ts";
import { serverModel } from "../server-model.ts";

export interface SeenRequest {
  readonly system: string;
  /** The text of all other messages. */
  readonly text: string;
  readonly body: JsonObject;
  readonly headers: IncomingHttpHeaders;
  /** Resolves when the answer has ended or the client has left. */
  readonly closed: Promise<unknown>;
}

export type Reply =
  | string
  | { readonly json: JsonValue }
  | { readonly toolCalls: readonly { readonly name: string; readonly input: JsonObject }[] }
  | { readonly status: number; readonly body?: string; readonly headers?: Record<string, string> }
  /** After the text: drop the connection, say nothing more, repeat it forever, or stop at the token limit. */
  | { readonly text: string; readonly end: "cut" | "hang" | "endless" | "length" };

export interface ModelServer {
  /** With `/v1`. */
  readonly url: string;
  readonly requests: SeenRequest[];
  readonly searches: { readonly query: string; readonly headers: IncomingHttpHeaders }[];
  /** Assign to these to change the answers. */
  reply: (request: SeenRequest) => Reply | Promise<Reply>;
  results: readonly WebResult[];
  /** What it answers at other paths, such as `/api/ps`. */
  pages: JsonObject;
  /** A new model on this server, which remembers no failures. */
  model(options?: Parameters<typeof serverModel>[1]): ChatModel;
  close(): Promise<void>;
}

type Message = { role: string; content: string | { text?: string }[] | null };

export async function startModelServer(reply: ModelServer["reply"] = () => "Hello."): Promise<ModelServer> {
  const http = createServer(async (request, response) => {
    const { headers } = request;
    const { pathname, searchParams } = new URL(request.url ?? "", url);
    if (pathname in server.pages) return response.end(JSON.stringify(server.pages[pathname]));
    if (pathname === "/v1/models") return response.end(JSON.stringify({ data: [{ id: "test-model" }] }));
    if (pathname.endsWith("/search")) {
      server.searches.push({ query: searchParams.get("q") ?? "", headers });
      const isBrave = pathname.endsWith("/web/search");
      const results = server.results.map(({ text, ...rest }) => ({
        ...rest,
        [isBrave ? "description" : "content"]: text,
      }));
      return response.end(JSON.stringify(isBrave ? { web: { results } } : { results }));
    }
    if (pathname !== "/v1/chat/completions") return response.writeHead(404).end();
    const body = (await json(request).catch(() => null)) as (JsonObject & { messages: Message[] }) | null;
    if (body === null) return response.destroy();
    const [system = "", ...others] = body.messages.map(({ content }: Message) =>
      Array.isArray(content) ? content.map((part) => part.text ?? "").join("") : (content ?? ""),
    );
    const seen = { system, text: others.join("\n"), body, headers, closed: once(response, "close") };
    server.requests.push(seen);
    return send(response, await server.reply(seen));
  });
  await once(http.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(http.address() as AddressInfo).port}/v1`;
  const server: ModelServer = {
    url,
    requests: [],
    searches: [],
    reply,
    results: [],
    pages: {},
    model: (options) => serverModel({ url, model: "test-model", key: null }, options),
    close: () => new Promise((resolve) => http.close(() => resolve()).closeAllConnections()),
  };
  return server;
}

async function send(response: ServerResponse, reply: Reply): Promise<unknown> {
  if (typeof reply === "object" && "status" in reply)
    return response.writeHead(reply.status, reply.headers).end(reply.body ?? "");
  response.writeHead(200, { "content-type": "text/event-stream" });
  const event = (data: JsonObject) =>
    new Promise((resolve) =>
      response.write(`data: ${JSON.stringify(data)}\n\n`, () => setImmediate(resolve)),
    );
  const say = async (text: string) => {
    for (const content of text.split(/(?<= )/)) await event({ choices: [{ delta: { content } }] });
  };
  let reason = "stop";
  if (typeof reply === "string") await say(reply);
  else if ("json" in reply) await say(JSON.stringify(reply.json));
  else if ("toolCalls" in reply) {
    const tool_calls = reply.toolCalls.map(({ name, input }, index) => ({
      index,
      id: `call-${index + 1}`,
      function: { name, arguments: JSON.stringify(input) },
    }));
    await event({ choices: [{ delta: { tool_calls } }] });
    reason = "tool_calls";
  } else {
    do await say(reply.text);
    while (reply.end === "endless" && !response.destroyed);
    if (reply.end === "cut") response.socket?.end();
    if (reply.end !== "length") return;
    reason = "length";
  }
  await event({
    choices: [{ delta: {}, finish_reason: reason }],
    usage: { prompt_tokens: 100, completion_tokens: 10 },
  });
  return response.end("data: [DONE]\n\n");
}
