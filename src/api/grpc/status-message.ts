/** The error text in the `grpc-message` trailer. */
import type { OutgoingHttpHeaders } from "node:http2";
import { CallResponse } from "#base/net/call-response.ts";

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
export class GrpcResponse extends CallResponse {
  override addTrailers(trailers: OutgoingHttpHeaders): void {
    super.addTrailers(withPlainMessage(trailers));
  }
}
