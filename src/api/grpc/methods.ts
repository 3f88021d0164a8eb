/** Runs the methods: reads the message, calls the operation and writes the response, with files if there are any. */
import { ConnectError, type HandlerContext } from "@connectrpc/connect";
import { present } from "#base/assert.ts";
import type { Clock } from "#base/clock.ts";
import type { JsonObject, JsonValue } from "#base/json.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import type { Log } from "#kernel/declare/log.ts";
import { type StoredFile, sentArchive, sentFile } from "#kernel/files/anonymous-files.ts";
import type { Archive } from "#kernel/files/archive.ts";
import type { Kernel } from "#kernel/kernel.ts";
import type { CallAnswer } from "#kernel/run/call.ts";
import { answerMetadata, type CallFrame, callFrame, givenRequestId } from "./call-metadata.ts";
import { type Codec, createCodec, type MessageValue } from "./codec.ts";
import type { GrpcContract } from "./contract.ts";
import { chunksOf, chunksOfBlob, countDownload, filesIn } from "./downloads.ts";
import { connectErrorOf } from "./failures.ts";
import { callWithUpload, type UploadPart } from "./uploads.ts";
import { packageName, type WireMethod } from "./wire-model.ts";

export interface MethodDependencies {
  readonly kernel: Kernel;
  readonly contract: GrpcContract;
  readonly log: Log;
  readonly clock: Clock;
  readonly addressOf: (context: HandlerContext) => string | null;
  readonly countCall: (call: CallFrame) => void;
  readonly newRequestId: () => string;
}

type Implementation = (message: never, context: HandlerContext) => unknown;
type PartMessage = { readonly part: { readonly case: string | undefined; readonly value?: unknown } };

/** The implementations of all services, by service and method. */
export function createMethods(
  dependencies: MethodDependencies,
): ReadonlyMap<string, Record<string, Implementation>> {
  const codec = createCodec(dependencies.contract.linked);
  return new Map(
    dependencies.contract.wire.services.map((service) => {
      const descriptor = present(
        dependencies.contract.linked.getService(`${packageName}.${service.name}`),
        service.name,
      );
      const methods = service.methods.map((method) => {
        const property = present(
          descriptor.methods.find(({ name }) => name === method.name),
          method.name,
        ).localName;
        return [property, implement(dependencies, codec, method)] as const;
      });
      return [service.name, Object.fromEntries(methods)];
    }),
  );
}

function implement(dependencies: MethodDependencies, codec: Codec, method: WireMethod): Implementation {
  switch (method.shape) {
    case "unary":
      return (message: MessageValue, context) => unary(dependencies, codec, method, message, context);
    case "upload":
      return (messages: AsyncIterable<PartMessage>, context) =>
        upload(dependencies, codec, method, messages, context);
    case "stream":
      return (message: MessageValue, context) =>
        streamed(dependencies, method, context, streamChunks(dependencies, codec, method, message, context));
    case "download":
      return (message: MessageValue, context) =>
        streamed(dependencies, method, context, download(dependencies, codec, method, message, context));
    case "archive":
      return (message: MessageValue, context) =>
        streamed(dependencies, method, context, archive(dependencies, codec, method, message, context));
    case "answer with files":
      return (message: MessageValue, context) =>
        streamed(
          dependencies,
          method,
          context,
          answerWithFiles(dependencies, codec, method, message, context),
        );
  }
}

function unary(
  dependencies: MethodDependencies,
  codec: Codec,
  method: WireMethod,
  message: MessageValue,
  context: HandlerContext,
) {
  return guarded(dependencies, method, context, async () => {
    const input = codec.decode(method.input, message);
    const answer = await dependencies.kernel.call({
      ...frameOf(dependencies, context),
      operation: method.operation,
      input,
    });
    return tell({ store: dependencies.kernel.store, codec }, method, answer, context);
  });
}

function upload(
  dependencies: MethodDependencies,
  codec: Codec,
  method: WireMethod,
  messages: AsyncIterable<PartMessage>,
  context: HandlerContext,
) {
  // The library ends the request immediately when a message is too large, which would hide the reason.
  let unreadable: ConnectError | null = null;
  const read = noting(messages, (error) => {
    unreadable = error;
  });
  return guarded(dependencies, method, context, async () => {
    const request = { ...frameOf(dependencies, context), operation: method.operation };
    const answer = await callWithUpload(
      dependencies.kernel,
      request,
      uploadParts(codec, method, read),
      dependencies.clock,
    );
    return tell({ store: dependencies.kernel.store, codec }, method, answer, context);
  }).catch((error: unknown) => {
    throw unreadable ?? error;
  });
}

/** The same messages. Calls `note` for one that can't be read. */
async function* noting<T>(messages: AsyncIterable<T>, note: (error: ConnectError) => void): AsyncIterable<T> {
  try {
    yield* messages;
  } catch (error) {
    if (error instanceof ConnectError) note(error);
    throw error;
  }
}

async function* uploadParts(
  codec: Codec,
  method: WireMethod,
  messages: AsyncIterable<PartMessage>,
): AsyncIterable<UploadPart> {
  for await (const { part } of messages) {
    if (part.case === "start")
      yield { case: "start", input: codec.decode(method.input, part.value as MessageValue) };
    else if (part.case === "chunk") yield { case: "chunk", bytes: part.value as Uint8Array };
    else throw invalidField("part", "Each message of the stream must have either the start or a chunk.");
  }
}

async function* streamChunks(
  dependencies: MethodDependencies,
  codec: Codec,
  method: WireMethod,
  message: MessageValue,
  context: HandlerContext,
) {
  const input = codec.decode(method.input, message);
  const answer = await dependencies.kernel.stream({
    ...frameOf(dependencies, context),
    operation: method.operation,
    input,
  });
  for await (const chunk of answer.chunks) yield codec.encode(method.output, chunk);
  const told = answerMetadata({ position: answer.position(), replayed: false }, dependencies.kernel.store);
  for (const [name, value] of Object.entries(told)) context.responseTrailer.set(name, value);
}

async function* download(
  dependencies: MethodDependencies,
  codec: Codec,
  method: WireMethod,
  message: MessageValue,
  context: HandlerContext,
) {
  const { offset = 0, ...input } = codec.decode(method.input, message);
  const request = { ...frameOf(dependencies, context), operation: method.operation, input };
  using _counted = await countDownload(dependencies.kernel, "file", request);
  const answer = await dependencies.kernel.call(request);
  const file = await sentFile(dependencies.kernel.services, answer.output as StoredFile);
  const chunks = chunksOfBlob(file, Number(offset));
  const output = { ...(answer.output as JsonObject), sha256: file.sha256, bytes: file.bytes };
  yield {
    part: {
      case: "file",
      value: tell({ store: dependencies.kernel.store, codec }, method, { ...answer, output }, context),
    },
  };
  for await (const chunk of chunks) yield { part: { case: "chunk", value: chunk } };
}

async function* archive(
  dependencies: MethodDependencies,
  codec: Codec,
  method: WireMethod,
  message: MessageValue,
  context: HandlerContext,
) {
  const input = codec.decode(method.input, message);
  const request = { ...frameOf(dependencies, context), operation: method.operation, input };
  using _counted = await countDownload(dependencies.kernel, "archive", request);
  const answer = await dependencies.kernel.call(request);
  yield {
    part: {
      case: "archive",
      value: tell({ store: dependencies.kernel.store, codec }, method, answer, context),
    },
  };
  const { entries } = answer.output as unknown as Archive;
  for await (const chunk of chunksOf(sentArchive(dependencies.kernel.services, entries).stream))
    yield { part: { case: "chunk", value: chunk } };
}

async function* answerWithFiles(
  dependencies: MethodDependencies,
  codec: Codec,
  method: WireMethod,
  message: MessageValue,
  context: HandlerContext,
) {
  const { withoutFiles, ...input } = codec.decode(method.input, message);
  const request = { ...frameOf(dependencies, context), operation: method.operation, input };
  using _counted = withoutFiles === true ? null : await countDownload(dependencies.kernel, "file", request);
  const answer = await dependencies.kernel.call(request);
  yield {
    part: {
      case: "answer",
      value: tell({ store: dependencies.kernel.store, codec }, method, answer, context),
    },
  };
  if (withoutFiles === true) return;
  for (const { path, key, ...stored } of filesIn(answer.output)) {
    const file = await sentFile(dependencies.kernel.services, stored);
    const { sha256, bytes } = file;
    let offset = 0;
    const chunkOf = (data: Uint8Array) => {
      const value = { key, path, sha256, offset: BigInt(offset), data, last: offset + data.length === bytes };
      offset += data.length;
      return { part: { case: "chunk", value } };
    };
    for await (const data of chunksOfBlob(file, 0)) yield chunkOf(data);
    if (bytes === 0) yield chunkOf(new Uint8Array());
  }
}

/** Each call passes here once, so this is where it's counted. */
function frameOf(dependencies: MethodDependencies, context: HandlerContext) {
  const caller = { address: dependencies.addressOf(context), requestId: requestIdOf(dependencies, context) };
  const frame = callFrame(context.requestHeader, caller, dependencies.kernel.store);
  dependencies.countCall(frame);
  return { ...frame, signal: context.signal };
}

const requestIds = new WeakMap<HandlerContext, string>();

/** One id for the log, the audit trail and the response. */
function requestIdOf(dependencies: MethodDependencies, context: HandlerContext): string {
  const known =
    requestIds.get(context) ?? givenRequestId(context.requestHeader) ?? dependencies.newRequestId();
  requestIds.set(context, known);
  return known;
}

/** Sets the metadata of the response and returns its message. */
function tell(
  { store, codec }: { readonly store: Kernel["store"]; readonly codec: Codec },
  method: WireMethod,
  answer: CallAnswer,
  context: HandlerContext,
): MessageValue {
  const told = Object.entries(answerMetadata(answer, store));
  for (const [name, value] of told) context.responseHeader.set(name, value);
  return messageOf(codec, method, answer);
}

/** Converts an answer to a message. */
export function messageOf(codec: Codec, method: WireMethod, answer: CallAnswer): MessageValue {
  const output: JsonValue = method.outputBoxed
    ? ({ value: answer.output } satisfies JsonObject)
    : answer.output;
  return codec.encode(method.output, output);
}

/** Runs `work` until the client's deadline, and converts errors. */
async function guarded<T>(
  dependencies: MethodDependencies,
  method: WireMethod,
  context: HandlerContext,
  work: () => Promise<T>,
): Promise<T> {
  try {
    return await Promise.race([work(), atDeadline(context.signal)]);
  } catch (error) {
    throw failed(dependencies, method, context, error);
  }
}

async function* streamed<T>(
  dependencies: MethodDependencies,
  method: WireMethod,
  context: HandlerContext,
  messages: AsyncIterable<T>,
) {
  try {
    for await (const message of messages) {
      context.signal.throwIfAborted();
      yield message;
    }
  } catch (error) {
    throw failed(dependencies, method, context, error);
  }
}

function failed(
  dependencies: MethodDependencies,
  method: WireMethod,
  context: HandlerContext,
  error: unknown,
): unknown {
  if (context.signal.aborted) return context.signal.reason;
  const { log, contract } = dependencies;
  return connectErrorOf(error, {
    files: contract.linked,
    requestId: requestIdOf(dependencies, context),
    method: method.operation,
    log,
  });
}

/** After the deadline, a command may still be done. The client finds out by sending it again with the same key. */
function atDeadline(signal: AbortSignal): Promise<never> {
  return new Promise((_resolve, reject) => {
    const abort = () => reject(signal.reason);
    if (signal.aborted) abort();
    else signal.addEventListener("abort", abort, { once: true });
  });
}
