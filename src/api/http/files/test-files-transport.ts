/** Only the routes for files, with a real socket and kernel. */

import type { AddressInfo } from "node:net";
import Fastify, { type FastifyInstance } from "fastify";
import { uuidv7 } from "#base/ids.ts";
import { systemRandom } from "#base/random.ts";
import type { BlobStore } from "#engines/blobs/port.ts";
import { toFailure } from "#kernel/declare/errors.ts";
import { personToken, type TestKernel } from "#kernel/testing.ts";
import { sendProblem } from "../problem.ts";
import { addFiles, signedAddressMax } from "./files.ts";
import { addUploads } from "./uploads.ts";

export interface TestFilesTransport {
  readonly url: string;
  readonly app: FastifyInstance;
  /** Bugs, which no test expects. */
  readonly bugs: unknown[];
  close(): Promise<void>;
}

/** Opens the routes with `blobs`. Default: the kernel's own. */
export async function openTestFilesTransport(
  test: TestKernel,
  blobs: BlobStore,
): Promise<TestFilesTransport> {
  const bugs: unknown[] = [];
  const app = Fastify({
    routerOptions: { maxParamLength: signedAddressMax },
    genReqId: () => uuidv7(0, systemRandom),
  });
  app.setErrorHandler((error, request, reply) =>
    sendProblem(request, reply, error, (cause) => {
      if (toFailure(cause).kind === "bug") bugs.push(cause);
    }),
  );
  addFiles(app, {
    blobs,
    documents: test.kernel.services.documents,
    tokens: test.tokens,
    store: test.kernel.store,
    clock: test.clock,
    demandStillGiven: test.kernel.demandStillGiven,
    countDownload: test.kernel.countDownload,
  });
  await addUploads(app, {
    blobs,
    clock: test.clock,
    identify: (request) => {
      const name = request.headers.authorization?.replace("Bearer ", "");
      return test.kernel.identify(name === undefined ? null : personToken(name));
    },
  });
  await app.listen({ port: 0, host: "127.0.0.1" });
  const { port } = app.server.address() as AddressInfo;
  return { url: `http://127.0.0.1:${port}`, app, bugs, close: () => app.close() };
}
