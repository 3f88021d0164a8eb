/** Another server on this machine, for tests of what calls it. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";

export interface TestServer extends AsyncDisposable {
  /** `http://127.0.0.1:<port>`. */
  readonly origin: string;
}

/** Serves `answer` on a free port. */
export async function serveForTest(
  answer: (request: Request) => Response | Promise<Response>,
): Promise<TestServer> {
  const server = createServer(async (message, reply) => {
    const body = await buffer(message);
    const response = await answer(
      new Request(`http://${message.headers.host}${message.url}`, {
        method: message.method ?? "GET",
        headers: message.headers as Record<string, string>,
        body: body.length === 0 ? null : body,
      }),
    );
    reply.writeHead(response.status, Object.fromEntries(response.headers));
    reply.end(Buffer.from(await response.arrayBuffer()));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    origin: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    async [Symbol.asyncDispose]() {
      server.closeAllConnections();
      await once(server.close(), "close");
    },
  };
}
