/** Errors in gRPC: the status, and standard details for clients. */

import type { Registry as ProtoRegistry } from "@bufbuild/protobuf";
import { ConnectError } from "@connectrpc/connect";
import { present } from "#base/assert.ts";
import { failureTable, toFailure } from "#kernel/declare/errors.ts";
import type { Log } from "#kernel/declare/log.ts";
import { logFailure } from "../failure-log.ts";

const domain = "lyceum";

/** Converts any error for the client, and logs it. */
export function connectErrorOf(
  error: unknown,
  context: {
    readonly files: ProtoRegistry;
    readonly requestId: string;
    readonly method: string;
    readonly log: Log;
  },
): ConnectError {
  // The library's own errors are about the protocol, such as a deadline or an unreadable message.
  if (error instanceof ConnectError) return error;
  const { files, requestId, method, log } = context;
  const failure = toFailure(error);
  logFailure(log, { requestId, path: method }, error);
  const detail = (name: string, value: Record<string, unknown>) => ({
    desc: present(files.getMessage(`google.rpc.${name}`), `google.rpc.${name}`),
    value,
  });
  // The list of changes would exceed many clients' limit on trailers.
  const changes = failure.gradeChanges && {
    grade_count: String(failure.gradeChanges.gradeCount),
    total_count: String(failure.gradeChanges.totalCount),
    digest: failure.gradeChanges.digest,
  };
  const details = [
    detail("ErrorInfo", {
      reason: failure.code,
      domain,
      metadata: { request_id: requestId, kind: failure.kind, ...changes },
    }),
  ];
  if (failure.problems.length > 0)
    details.push(
      detail("BadRequest", {
        fieldViolations: failure.problems.map(({ field, message }) => ({ field, description: message })),
      }),
    );
  const metadata = new Headers({ "lyceum-request-id": requestId, "lyceum-code": failure.code });
  const { retryAfterMs } = failure;
  if (retryAfterMs !== null) {
    details.push(
      detail("RetryInfo", {
        retryDelay: {
          seconds: BigInt(Math.floor(retryAfterMs / 1_000)),
          nanos: Math.round(retryAfterMs % 1_000) * 1_000_000,
        },
      }),
    );
    // gRPC libraries with a retry policy follow this.
    metadata.set("grpc-retry-pushback-ms", String(Math.round(retryAfterMs)));
  }
  return new ConnectError(failure.message, failureTable[failure.kind].grpc, metadata, details);
}
