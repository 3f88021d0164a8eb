/** The school's side of a runner on another machine. That machine runs hostile code, so its replies are checked. */

import { type IncomingMessage, request as plainRequest } from "node:http";
import { request as secureRequest } from "node:https";
import { z } from "zod";
import { currentCaller, tagOf } from "../../caller.ts";
import { Unavailable } from "../../errors.ts";
import {
  type Autograder,
  AutograderOutcome,
  Build,
  ProgramOutcome,
  type Runner,
  RunnerStatus,
} from "../port.ts";
import {
  callerHeader,
  heartbeatMs,
  partsHeader,
  readAtMost,
  replyBytesMax,
  sourceMissing,
} from "./protocol.ts";

export interface RemoteRunnerOptions {
  readonly url: string;
  readonly token: string;
  /** After this long without a byte, the runner counts as dead. While sending, Node waits up to twice as long. */
  readonly silentMsMax?: number;
}

interface Message {
  readonly order?: object;
  readonly files?: Uint8Array;
  readonly autograder?: Autograder;
}

const nothing = new Uint8Array();

/** Each call has its own connection, and closing that cancels the run. */
export function remoteRunner({ url, token, silentMsMax = 3 * heartbeatMs }: RemoteRunnerOptions): Runner {
  function post(method: keyof Runner, parts: readonly Uint8Array[], signal: AbortSignal) {
    const headers = {
      authorization: `Bearer ${token}`,
      "content-length": parts.reduce((sum, { length }) => sum + length, 0),
      [callerHeader]: tagOf(currentCaller()),
      [partsHeader]: parts.map(({ length }) => length).join(","),
    };
    const send = url.startsWith("https:") ? secureRequest : plainRequest;
    const request = send(`${url}/${method}`, {
      method: "POST",
      headers,
      signal,
      agent: false,
      timeout: silentMsMax,
    });
    return new Promise<IncomingMessage>((resolve, reject) => {
      request.on("response", resolve).on("error", reject);
      request.on("timeout", () => request.destroy(Object.assign(new Error(), { code: "ETIMEDOUT" })));
      for (const part of parts) request.write(part);
      request.end();
    });
  }

  async function call<Value>(
    method: keyof Runner,
    { order, files = nothing, autograder }: Message,
    output: z.ZodType<Value>,
    signal: AbortSignal,
  ): Promise<Value> {
    const json = Buffer.from(JSON.stringify({ ...order, digest: autograder?.digest }));
    try {
      let response = await post(method, [json, files, nothing], signal);
      if (response.statusCode === sourceMissing && autograder !== undefined) {
        response.destroy();
        response = await post(method, [json, files, autograder.source], signal);
      }
      const text = String(await readAtMost(response, replyBytesMax));
      if (response.statusCode === 401) throw new Unavailable("Use the same runner-token on both servers.");
      const Reply = z.union([z.object({ value: output }), z.object({ problem: z.string().max(2_000) })]);
      const reply = response.statusCode === 200 ? Reply.safeParse(JSON.parse(text)).data : undefined;
      if (reply === undefined)
        throw new Unavailable(
          `${url} didn't answer as a runner of this version does (HTTP ${response.statusCode}).`,
        );
      if ("problem" in reply) throw new Unavailable(reply.problem);
      return reply.value;
    } catch (cause) {
      signal.throwIfAborted();
      if (cause instanceof Unavailable) throw cause;
      const reason = cause instanceof Error && "code" in cause ? cause.code : cause;
      throw new Unavailable(`The runner at ${url} doesn't answer (${reason}).`, { cause });
    }
  }

  return {
    status: (signal) =>
      call("status", {}, RunnerStatus, signal).catch((error: unknown) => {
        if (!(error instanceof Unavailable)) throw error;
        return { engine: null, problem: error.message, hasGvisor: false, unenforced: [] };
      }),
    runProgram: ({ files, ...order }, signal) => call("runProgram", { order, files }, ProgramOutcome, signal),
    build: (autograder, signal) => call("build", { autograder }, Build, signal),
    runAutograder: ({ files, autograder, ...order }, signal) =>
      call("runAutograder", { order, files, autograder }, AutograderOutcome, signal),
  };
}
