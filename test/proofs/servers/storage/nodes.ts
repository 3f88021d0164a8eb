/** Lyceum's commands as real processes, and a client for the HTTP API. */

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { people } from "#app/demo/school.ts";
import { bareEnvironment } from "#app/testing/environment.ts";
import { eventually } from "#app/testing/two-processes.ts";
import { untilDemoReady } from "#app/testing/until-demo-ready.ts";
import { credentials } from "./engines.ts";

const program = join(import.meta.dirname, "../../../../src/app/main.ts");
const password = "correct horse battery";

export type Environment = Readonly<Record<string, string | undefined>>;

/** Starts `lyceum …words`. */
export function launch(cleanUp: AsyncDisposableStack, words: readonly string[], environment: Environment) {
  const child = spawn(process.execPath, [program, ...words], {
    env: { ...bareEnvironment, ...credentials, ...environment },
  });
  let output = "";
  for (const stream of [child.stdout, child.stderr])
    stream.on("data", (chunk) => {
      output += chunk;
    });
  const ended = once(child, "close").then(([status]) => ({ status: status as number | null, output }));
  const stop = (signal: NodeJS.Signals = "SIGTERM") => {
    child.kill(signal);
    return ended;
  };
  cleanUp.defer(async () => void (await stop("SIGKILL")));
  return {
    ended,
    stop,
    output: () => output,
    lineWith: (part: string) =>
      eventually(() => {
        const line = output.split("\n").find((each) => each.includes(part));
        assert.ok(line !== undefined || child.exitCode === null, output);
        return line;
      }),
  };
}

/** Starts a node with the demo school, and waits until it answers. */
export async function startNode(cleanUp: AsyncDisposableStack, environment: Environment, command = "start") {
  const flags = ["--http-port", "0", "--grpc-port", "0", "--web-root", import.meta.dirname];
  const node = launch(cleanUp, [command, ...flags], {
    LYCEUM_DEMO_PASSWORD: password,
    LYCEUM_DEMO_SIZE: "small",
    ...environment,
  });
  const { url } = JSON.parse(await node.lineWith('"listening"')).http as { url: string };
  if (command === "start") await untilDemoReady(url);
  return { ...node, url };
}

/** Signs in, by default as the demo school's admin. The session works on every node. */
export async function signIn(
  url: string,
  account: { email: string; password: string } = { email: people.rowan.email, password },
) {
  let token = "";
  const send = (at: string, path: string, init: RequestInit & { headers?: Record<string, string> } = {}) =>
    fetch(new URL(path, `${at}/api/v1/`), {
      ...init,
      headers: {
        ...(token && { authorization: `Bearer ${token}` }),
        accept: "application/json",
        ...init.headers,
      },
    });
  const post = (at: string, path: string, input: object) =>
    send(at, path, {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: JSON.stringify(input),
    });
  async function json<T>(asked: Promise<Response>): Promise<T> {
    const response = await asked;
    assert.ok(response.ok, await response.clone().text());
    return (await response.json()) as T;
  }
  token = (await json<{ token: string }>(post(url, "identity/sign-in", account))).token;

  const tus = { "tus-resumable": "1.0.0" };
  async function beginUpload(at: string, bytes: Uint8Array): Promise<string> {
    const headers = {
      ...tus,
      "upload-length": String(bytes.length),
      "upload-metadata": `filename ${btoa("talk.mp3")}`,
    };
    const response = await send(at, "uploads", { method: "POST", headers });
    assert.equal(response.status, 201, await response.text());
    return response.headers.get("location")?.split("/").at(-1) ?? "";
  }
  const append = (at: string, id: string, offset: number, body: Uint8Array) =>
    send(at, `uploads/${id}`, {
      method: "PATCH",
      headers: { ...tus, "upload-offset": String(offset), "content-type": "application/offset+octet-stream" },
      body: Buffer.from(body),
    });
  const attach = async (at: string, courseId: string, uploadId: string) =>
    (
      await json<{ materialId: string }>(
        post(at, "materials/course-material-upload", { courseId, title: uploadId, uploadId }),
      )
    ).materialId;
  const fileUrl = async (at: string, materialId: string) =>
    new URL(
      (await json<{ url: string }>(send(at, `materials/get-course-material?materialId=${materialId}`))).url,
      at,
    );
  return {
    send,
    post,
    json,
    beginUpload,
    append,
    attach,
    fileUrl,
    createCourse: async (at: string, code: string) =>
      (
        await json<{ courseId: string }>(
          post(at, "courses/create-course", { title: code, code, term: "Winter" }),
        )
      ).courseId,
    /** Returns the id of the new material. */
    async addFile(at: string, courseId: string, bytes: Uint8Array): Promise<string> {
      const id = await beginUpload(at, bytes);
      const response = await append(at, id, 0, bytes);
      assert.equal(response.status, 204, await response.text());
      return attach(at, courseId, id);
    },
    async demandFile(at: string, materialId: string, bytes: Uint8Array): Promise<void> {
      const response = await fetch(await fileUrl(at, materialId));
      assert.equal(response.status, 200);
      assert.ok(Buffer.from(await response.arrayBuffer()).equals(bytes), "the file arrives as it was sent");
    },
  };
}

/** A sound file, which no one spends time indexing. */
export function recording(bytes: Uint8Array): Buffer {
  return Buffer.concat([Buffer.from([0xff, 0xfb, 0x90, 0x00]), bytes]);
}
