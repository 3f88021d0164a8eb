/** The HTTP/2 response that our gRPC servers give to the Connect library. */
import { Http2ServerResponse } from "node:http2";

type Written = (error: Error) => void;

/** A response whose pending write fails when the caller cancels, so that the handler ends and closes what it has opened. */
export class CallResponse extends Http2ServerResponse {
  /**
   * A write only fails if the call is over. Node reports no error for one that the caller's reset cut short, so the library would
   * wait forever to write more. For any error but an `AbortError`, it would print a stack trace.
   */
  override write(
    chunk: string | Uint8Array,
    encoding?: BufferEncoding | Written,
    written?: Written,
  ): boolean {
    if (typeof encoding !== "string") return super.write(chunk, encoding);
    return super.write(chunk, encoding, (error) => {
      const isOver = error || this.stream.closed || this.stream.destroyed;
      written?.(isOver ? new DOMException("The call is over.", "AbortError") : error);
    });
  }
}
