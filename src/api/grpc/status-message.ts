/** The error text in the `grpc-message` trailer. */
import { Http2ServerResponse, type OutgoingHttpHeaders } from "node:http2";
import { Code, ConnectError } from "@connectrpc/connect";

type Written = (error: Error) => void;

const trailerName = "grpc-message";

/**
 * gRPC only encodes percent signs and characters outside printable ASCII. The library also encodes commas and colons,
 * which @grpc/grpc-js then shows as `%2C` and `%3A`.
 */
export function withPlainMessage(trailers: OutgoingHttpHeaders): OutgoingHttpHeaders {
  const encoded = trailers[trailerName];
  return typeof encoded === "string"
    ? { ...trailers, [trailerName]: messageTrailer(decodeURIComponent(encoded)) }
    : trailers;
}

function messageTrailer(text: string): string {
  return text.replaceAll(/[^ -~]+|%/gu, encodeURIComponent);
}

/** An HTTP/2 response whose `grpc-message` trailer is encoded by `withPlainMessage`. */
export class GrpcResponse extends Http2ServerResponse {
  override addTrailers(trailers: OutgoingHttpHeaders): void {
    super.addTrailers(withPlainMessage(trailers));
  }

  /** A write only fails if the call is over. For any error but `Aborted`, the library would print a stack trace. */
  override write(
    chunk: string | Uint8Array,
    encoding?: BufferEncoding | Written,
    written?: Written,
  ): boolean {
    if (typeof encoding !== "string") return super.write(chunk, encoding);
    return super.write(chunk, encoding, (error) =>
      written?.(error && new ConnectError(error.message, Code.Aborted)),
    );
  }
}
