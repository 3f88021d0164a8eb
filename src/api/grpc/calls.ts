/** Answers the calls that reach the gRPC transport: operations, health checks and reflection. */

import { randomUUID } from "node:crypto";
import { constants, Http2ServerRequest, type IncomingHttpHeaders, type ServerHttp2Stream } from "node:http2";
import type { DescMessage, DescService } from "@bufbuild/protobuf";
import {
  type ConnectRouter,
  createContextKey,
  createContextValues,
  type HandlerContext,
} from "@connectrpc/connect";
import { parseTimeout } from "@connectrpc/connect/protocol-grpc";
import { connectNodeAdapter } from "@connectrpc/connect-node";
import { present } from "#base/assert.ts";
import type { Clock } from "#base/clock.ts";
import { isTracing, startTrace } from "#engines/telemetry/spans.ts";
import type { Log } from "#kernel/declare/log.ts";
import type { Kernel } from "#kernel/kernel.ts";
import { smallBodyBytesMax } from "#kernel/run/screening.ts";
import { type CallFrame, callFrame } from "./call-metadata.ts";
import { buildContract } from "./contract.ts";
import { connectErrorOf } from "./failures.ts";
import { type FieldNumbers, readFieldNumbers } from "./field-numbers.ts";
import { createHealthService } from "./health.ts";
import { messageBytesMaxOf } from "./message-size.ts";
import { createMethods } from "./methods.ts";
import { reflectionRoutes } from "./reflection.ts";
import { type MessageChecks, ScreenedRequest } from "./screened-request.ts";
import { createSlowCalls } from "./slow-calls.ts";
import { GrpcResponse } from "./status-message.ts";
import { createUnaryCalls } from "./unary-calls.ts";
import type { WireMethod } from "./wire-model.ts";
import { packageName } from "./wire-model.ts";

export interface GrpcCallsOptions {
  readonly kernel: Kernel;
  readonly log: Log;
  readonly clock: Clock;
  /** Default: the committed numbers. */
  readonly fieldNumbers?: FieldNumbers;
  /** Counts a call, and throws if the client calls too often. Default: no limits. */
  readonly countCall?: (call: CallFrame) => void;
}

export interface GrpcCalls {
  answer(stream: ServerHttp2Stream, headers: IncomingHttpHeaders, rawHeaders: string[]): void;
  /** Tells clients that the node is stopping. */
  drain(): void;
}

/** A timer for longer than this, about 25 days, would go off immediately. */
const timerMsMax = 2 ** 31 - 1;

const reflectionName = "grpc.reflection.v1.ServerReflection";
const remoteAddress = createContextKey<string | null>(null);

/** Builds the contract and a method for each operation. */
export function createGrpcCalls(options: GrpcCallsOptions): GrpcCalls {
  const { kernel, log, clock, countCall = () => {} } = options;
  const contract = buildContract(kernel.registry, options.fieldNumbers ?? readFieldNumbers());
  const service = (name: string): DescService =>
    present(contract.linked.getService(name), `descriptor of ${name}`);
  const names = contract.wire.services.map(({ name }) => `${packageName}.${name}`);
  const health = createHealthService(
    service("grpc.health.v1.Health"),
    names,
    () => kernel.unready() === null,
  );
  const implementations = createMethods({
    kernel,
    contract,
    log,
    clock,
    countCall,
    addressOf: (context: HandlerContext) => context.values.get(remoteAddress),
    newRequestId: randomUUID,
  });
  const unaryCalls = createUnaryCalls({
    kernel,
    contract,
    log,
    clock,
    countCall,
    newRequestId: randomUUID,
  });
  const methodsByPath = new Map<string, { readonly method: WireMethod; readonly input: DescMessage }>();
  const handler = connectNodeAdapter({
    connect: false,
    grpcWeb: false,
    // For health checks and reflection. Each operation has its own limit.
    readMaxBytes: smallBodyBytesMax,
    contextValues: (request) =>
      createContextValues().set(remoteAddress, request.socket.remoteAddress ?? null),
    routes(router: ConnectRouter) {
      for (const { name, methods } of contract.wire.services) {
        const implementation = present(implementations.get(name), name);
        for (const method of methods) {
          const { methods: described } = service(`${packageName}.${name}`);
          const descriptor = present(
            described.find((each) => each.name === method.name),
            method.name,
          );
          methodsByPath.set(`/${packageName}.${name}/${method.name}`, { method, input: descriptor.input });
          router.rpc(descriptor, implementation[descriptor.localName] as never, {
            readMaxBytes: messageBytesMaxOf(kernel.registry, method),
          });
        }
      }
      health.routes(router);
      reflectionRoutes(router, service(reflectionName), contract.linked);
    },
  });
  const slowCalls = createSlowCalls(clock);
  const sendingMany = new Set(
    [...names, reflectionName]
      .flatMap((name) => service(name).methods)
      .filter(({ methodKind }) => methodKind === "client_streaming" || methodKind === "bidi_streaming")
      .map(({ parent, name }) => `/${parent.typeName}/${name}`),
  );

  function requestOf(stream: ServerHttp2Stream, headers: IncomingHttpHeaders, rawHeaders: string[]) {
    const known = methodsByPath.get(headers[":path"] ?? "");
    if (known === undefined) return new Http2ServerRequest(stream, headers, {}, rawHeaders);
    const operation = present(kernel.registry.byName(known.method.operation), known.method.operation);
    const caller = { address: stream.session?.socket.remoteAddress ?? null, requestId: randomUUID() };
    const metadata = { get: (name: string) => headers[name]?.toString() ?? null };
    const checks: MessageChecks = {
      type: known.input,
      limits: operation.inputLimits,
      messageBytesMax: messageBytesMaxOf(kernel.registry, known.method),
      screen: (bytes) => kernel.screenBody(operation, callFrame(metadata, caller, kernel.store), bytes),
      failed: (error) =>
        connectErrorOf(error, {
          files: contract.linked,
          requestId: caller.requestId,
          method: operation.name,
          log,
        }),
    };
    return new ScreenedRequest(stream, headers, rawHeaders, checks);
  }

  function answer(stream: ServerHttp2Stream, headers: IncomingHttpHeaders, rawHeaders: string[]): void {
    slowCalls(stream, { sendsMany: sendingMany.has(headers[":path"] ?? "") });
    const timeoutMs = timeoutOf(headers);
    if (timeoutMs !== "unreadable" && unaryCalls(stream, headers, timeoutMs)) return;
    // The library reads the header itself, and would set a timer for any deadline.
    if (timeoutMs === null) delete headers["grpc-timeout"];
    handler(requestOf(stream, headers, rawHeaders), new GrpcResponse(stream));
    // After the response, the client's remaining data isn't read. Without a reset, the stream would stay open.
    stream.once("wantTrailers", () => setImmediate(() => stream.close(constants.NGHTTP2_NO_ERROR)));
  }

  return {
    answer(stream, headers, rawHeaders) {
      const path = headers[":path"] ?? "";
      if (!isTracing() || !methodsByPath.has(path)) return answer(stream, headers, rawHeaders);
      const span = startTrace(path.slice(1), {
        kind: "server",
        traceparent: headers.traceparent?.toString(),
        attributes: { "rpc.system.name": "grpc" },
      });
      stream.once("close", () => span.end());
      span.run(() => answer(span.bind(stream), headers, rawHeaders));
    },
    drain: () => health.drain(),
  };
}

/** The time until the call's deadline. Null if it has none, or one that is too far away for a timer. */
function timeoutOf({ "grpc-timeout": header }: IncomingHttpHeaders): number | null | "unreadable" {
  const { timeoutMs, error } = parseTimeout(header?.toString() ?? null, Number.POSITIVE_INFINITY);
  if (error !== undefined) return "unreadable";
  return timeoutMs === undefined || timeoutMs > timerMsMax ? null : timeoutMs;
}
