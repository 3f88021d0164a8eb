/** The tutoring server's gRPC service. It stores nothing but model files, and only answers callers that have its token. */
import { once } from "node:events";
import { createSecureServer, createServer, type Http2Session } from "node:http2";
import type { AddressInfo } from "node:net";
import { Code } from "@connectrpc/connect";
import { connectNodeAdapter } from "@connectrpc/connect-node";
import { CallResponse } from "#base/net/call-response.ts";
import { hasToken } from "../../bearer-token.ts";
import { ModelFilesService, TutoringService } from "../../peer/generated/tutor.ts";
import { continueTrace } from "../../telemetry/spans.ts";
import type { ModelHost } from "../host.ts";
import { relayed } from "../relay.ts";
import { decodeRequest, decodeTarget, encodeChunk, messageBytesMax } from "./codec.ts";
import { modelFilesService } from "./files.ts";

type Tls = { readonly cert: string; readonly key: string };

export interface TutoringServer {
  readonly port: number;
  setCertificate(tls: Tls): void;
  /** Also ends answers that are still being written. The school's tutor then quotes passages of the materials instead. */
  close(): Promise<void>;
}

/** How long a connection may be idle before it times out. It's longer than a school waits for an answer's first word. */
const silentMsMax = 180_000;

/** Offers the models of `models` over gRPC. */
export async function startTutoringServer(
  models: ModelHost,
  { host, port, token, tls }: { host: string; port: number; token: string; tls: Tls | null },
): Promise<TutoringServer> {
  const answer = connectNodeAdapter({
    connect: false,
    grpcWeb: false,
    readMaxBytes: messageBytesMax,
    routes: (router) =>
      router.service(ModelFilesService, modelFilesService(models.files)).service(TutoringService, {
        async *complete(request, { signal, requestHeader }) {
          const traceparent = requestHeader.get("traceparent") ?? undefined;
          const span = continueTrace("TutoringService/Complete", { kind: "server", traceparent });
          try {
            for await (const chunk of relayed(models.complete(...decodeRequest(request), signal)))
              yield encodeChunk(chunk);
          } finally {
            span.end();
          }
        },
        findServers: async (_request, { signal }) => ({ servers: (await models.find(signal)) ?? [] }),
        getWindow: async (request, { signal }) => ({
          tokens: (await models.window(decodeTarget(request), signal)) ?? undefined,
        }),
        getFingerprint: async () => ({ fingerprint: (await models.fingerprint()) ?? undefined }),
      }),
  });
  const admit: typeof answer = (request, response) => {
    if (hasToken(request.headers, token)) return answer(request, response);
    response.writeHead(200, {
      "content-type": "application/grpc",
      "grpc-status": Code.Unauthenticated,
      "grpc-message": "Use the same tutor-token on both servers.",
    });
    response.end();
  };
  const options = { Http2ServerResponse: CallResponse };
  const secure = tls === null ? null : createSecureServer({ ...tls, ...options }, admit);
  const server = secure ?? createServer(options, admit);
  const sessions = new Set<Http2Session>();
  server.setTimeout(silentMsMax);
  server.on("session", (session: Http2Session) => {
    sessions.add(session);
    session.on("close", () => sessions.delete(session));
  });
  await once(server.listen(port, host), "listening");
  return {
    port: (server.address() as AddressInfo).port,
    setCertificate: (next) => secure?.setSecureContext(next),
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        for (const session of sessions) session.destroy();
      }),
  };
}
