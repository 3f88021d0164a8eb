/** The school's side of a tutoring server. */
import { Code, ConnectError, createClient } from "@connectrpc/connect";
import { createGrpcTransport, Http2SessionManager } from "@connectrpc/connect-node";
import { ModelFilesService, TutoringService } from "../../peer/generated/tutor.ts";
import { currentTraceparent } from "../../telemetry/spans.ts";
import type { ModelHost } from "../host.ts";
import { ModelFailure } from "../port.ts";
import { decodeChunk, encodeRequest, encodeTarget, messageBytesMax } from "./codec.ts";
import { remoteFiles } from "./files.ts";

/** Each call on a failed connection gets the error itself. */
function ignoreError(): void {}

/**
 * If a call comes just as a connection fails, the library stops listening before the connection emits its error. That
 * would end this process.
 */
class SessionManager extends Http2SessionManager {
  override async request(...call: Parameters<Http2SessionManager["request"]>) {
    const stream = await super.request(...call);
    stream.session?.off("error", ignoreError).on("error", ignoreError);
    return stream;
  }
}

/** Connects with the first call, and again after a failure. */
export function remoteHost({ url, token }: { readonly url: string; readonly token: string }): ModelHost {
  // Pings find a machine that vanished without closing the connection.
  const sessionManager = new SessionManager(url, { pingIntervalMs: 5_000, pingTimeoutMs: 5_000 });
  const transport = createGrpcTransport({ baseUrl: url, sessionManager, readMaxBytes: messageBytesMax });
  const client = createClient(TutoringService, transport);
  const headers = { authorization: `Bearer ${token}` };
  return {
    async *complete(target, completion, signal) {
      const traceparent = currentTraceparent();
      const options = { headers: { ...headers, ...(traceparent !== undefined && { traceparent }) }, signal };
      try {
        for await (const chunk of client.complete(encodeRequest(target, completion), options))
          yield decodeChunk(chunk);
      } catch (error) {
        if (error instanceof ModelFailure) throw error;
        const { code, rawMessage } = ConnectError.from(error);
        const detail = `Tutoring server: ${rawMessage}`;
        if (code === Code.Unauthenticated) throw new ModelFailure("unauthorized", detail);
        throw new ModelFailure(code === Code.ResourceExhausted ? "rejected" : "down", detail);
      }
    },
    find: (signal) =>
      client.findServers({}, { headers, signal, timeoutMs: 10_000 }).then(
        ({ servers }) => servers,
        () => null,
      ),
    fingerprint: () =>
      client.getFingerprint({}, { headers, timeoutMs: 10_000 }).then(
        ({ fingerprint = null }) => fingerprint,
        () => null,
      ),
    window: (target, signal) =>
      client.getWindow(encodeTarget(target), { headers, signal, timeoutMs: 30_000 }).then(
        ({ tokens = null }) => tokens,
        () => null,
      ),
    files: remoteFiles(createClient(ModelFilesService, transport), headers),
    close: async () => sessionManager.abort(),
  };
}
