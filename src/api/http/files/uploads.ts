/**
 * Uploads that can be continued, with the tus protocol 1.0 (https://tus.io/protocols/resumable-upload) at
 * /api/v1/uploads. The tus library works on top of the blob store and never sees the contents: they go directly from
 * the connection to the store, at the speed of the disk.
 */

import { AsyncLocalStorage } from "node:async_hooks";
import type { IncomingMessage } from "node:http";
import type { Readable } from "node:stream";
import { DataStore, Server, Upload as TusUpload } from "@tus/server";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { present } from "#base/assert.ts";
import type { Clock } from "#base/clock.ts";
import { BlobError, type Upload, type Uploads } from "#engines/blobs/port.ts";
import { noSuchUpload } from "#engines/blobs/refusals.ts";
import { asCaller } from "#engines/caller.ts";
import { Unavailable } from "#engines/errors.ts";
import { type Actor, actorKey } from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { HttpRefusal } from "../problem.ts";
import { UploadTurns } from "./upload-turns.ts";

export const uploadsPath = "/api/v1/uploads";

/** How long a client waits for the node with its upload, which may just be restarting. */
const awayMsMax = 10_000;
const askAgainMs = 250;

export interface UploadDependencies {
  readonly blobs: Uploads;
  readonly clock: Clock;
  /** Identifies the sender. Refuses requests that another site may have caused. */
  readonly identify: (request: FastifyRequest) => Promise<Actor>;
}

/** A request, as the library's callbacks see it. */
interface Exchange {
  readonly owner: string;
  /** Whether the client asks where to continue. Then it can be told to start again. */
  readonly asksWhere: boolean;
  readonly body: IncomingMessage;
  /** The upload of the request, if known. */
  upload: Upload | null;
  /** The library's error, to explain it in our own words. */
  error: unknown;
}

/** Serves the protocol, in its own scope so that bodies aren't read early. */
export async function addUploads(app: FastifyInstance, dependencies: UploadDependencies): Promise<void> {
  const exchanges = new AsyncLocalStorage<Exchange>();
  const current = () => present(exchanges.getStore(), "the library calls back within a request");
  const store = new BlobDataStore(dependencies, current);
  const server = new Server({
    path: uploadsPath,
    relativeLocation: true,
    datastore: store,
    // Runs before the request gets its turn, which stops an older one.
    onIncomingRequest: async ({ method }, id) => {
      // A new upload has no owner yet, and looking for it would fail while any node is away.
      if (method !== "POST") await store.demandOwner(id);
    },
    locker: new UploadTurns(() => current().body, dependencies.blobs),
    onResponseError: (_request, error) => {
      current().error = error;
      return undefined;
    },
  });

  const answer = async (request: FastifyRequest, reply: FastifyReply) => {
    const actor = await dependencies.identify(request);
    if (actor.kind === "anonymous") throw new Refusal("unauthenticated", "Sign in before you send files.");
    const exchange: Exchange = {
      owner: actorKey(actor),
      asksWhere: request.method === "HEAD",
      body: request.raw,
      upload: null,
      error: null,
    };
    const response = await asCaller(exchange.owner, () =>
      exchanges.run(exchange, () => server.handleWeb(bodilessRequest(request))),
    );
    return sendResponse(reply, exchange, response);
  };

  await app.register(async (scope) => {
    scope.removeAllContentTypeParsers();
    scope.addContentTypeParser("*", (_request, _payload, done) => done(null));
    scope.route({ method: "POST", url: uploadsPath, handler: answer });
    scope.route({ method: ["HEAD", "PATCH", "DELETE"], url: `${uploadsPath}/:id`, handler: answer });
    scope.options(uploadsPath, async (_request, reply) => reply.headers(capabilities).code(204).send());
  });
}

/** What this server supports. Clients ask for this without a session, before the first file. */
const capabilities = {
  "tus-resumable": "1.0.0",
  "tus-version": "1.0.0",
  "tus-extension": "creation,creation-with-upload,expiration,termination",
};

function bodilessRequest(request: FastifyRequest): Request {
  const headers = new Headers();
  for (const [name, value] of Object.entries(request.headers))
    if (value !== undefined) headers.set(name, Array.isArray(value) ? value.join(", ") : value);
  return new Request(new URL(request.url, "http://localhost"), { method: request.method, headers });
}

async function sendResponse(
  reply: FastifyReply,
  exchange: Exchange,
  response: Response | undefined,
): Promise<FastifyReply> {
  const { status, headers } = present(response, "the library answers every request");
  // Only the school's own pages can use this, so the library's headers for other sites are left out.
  for (const [name, value] of headers)
    if (!name.startsWith("access-control-") && name !== "content-length") reply.header(name, value);
  // Ending the body also causes an error, so the store's own error takes priority.
  const isOurWord = exchange.error instanceof BlobError || exchange.error instanceof Unavailable;
  if (exchange.body.destroyed && !exchange.body.complete && !isOurWord)
    throw new HttpRefusal(409, {
      code: "upload_cut",
      message: "The connection was interrupted. Continue the upload.",
    });
  if (status >= 400) throw await failureOf(exchange.error, status, response);
  if (exchange.upload !== null && exchange.upload.finished === null)
    reply.header("upload-expires", new Date(exchange.upload.expiresAt).toUTCString());
  return reply.header("cache-control", "no-store").code(status).send();
}

/** Keeps our own errors, and converts those of the library. */
async function failureOf(error: unknown, status: number, response: Response | undefined): Promise<unknown> {
  if (error instanceof Error && !("status_code" in error)) return error;
  const message = ((await response?.text()) ?? "").trim().replace(/\.?$/, ".");
  const code = status === 404 ? "not_found" : status === 409 ? "offset_mismatch" : "invalid_upload";
  return new HttpRefusal(status, { code, message, headers: capabilities });
}

/** Connects the library to the blob store, for the sender of the current request. */
class BlobDataStore extends DataStore {
  override readonly extensions = ["creation", "creation-with-upload", "expiration", "termination"];
  readonly #blobs: Uploads;
  readonly #clock: Clock;
  readonly #current: () => Exchange;

  constructor({ blobs, clock }: UploadDependencies, current: () => Exchange) {
    super();
    this.#blobs = blobs;
    this.#clock = clock;
    this.#current = current;
  }

  override async create(file: TusUpload): Promise<TusUpload> {
    const exchange = this.#current();
    const upload = await this.#blobs.beginUpload({
      owner: exchange.owner,
      fileName: file.metadata?.filename ?? file.metadata?.name ?? "",
      bytesExpected: present(file.size, "the library refuses uploads of unknown length"),
    });
    exchange.upload = upload;
    // The store creates the id, and the library uses it for the address.
    file.id = upload.id;
    return file;
  }

  override async getUpload(id: string): Promise<TusUpload> {
    const upload = await this.#own(id);
    // Unlike tus, we don't repeat the name. No client needs it, and it could carry notes into an exam.
    const view = new TusUpload({
      id,
      offset: upload.bytesReceived,
      ...(upload.bytesExpected === null ? {} : { size: upload.bytesExpected }),
    });
    return view;
  }

  override async write(stream: Readable, id: string, offset: number): Promise<number> {
    // The library's stream is empty and only needs to end. The contents are in the request itself.
    for await (const _chunk of stream);
    const exchange = this.#current();
    if (exchange.upload?.finished) return offset;
    exchange.upload = await this.#blobs.appendToUpload(id, offset, exchange.body);
    return exchange.upload.bytesReceived;
  }

  override async remove(id: string): Promise<void> {
    await this.#own(id);
    await this.#blobs.abandonUpload(id);
  }

  /** Refuses access to other people's uploads. */
  async demandOwner(id: string): Promise<void> {
    const exchange = this.#current();
    const upload = await this.#find(id, exchange);
    if (upload !== null && upload.owner !== exchange.owner) throw noSuchUpload();
  }

  /** The sender's own upload. For everyone else, it doesn't exist. */
  async #own(id: string): Promise<Upload> {
    const exchange = this.#current();
    const upload = await this.#find(id, exchange);
    if (upload === null || upload.owner !== exchange.owner) throw noSuchUpload();
    // After a crash or with a full disk, an upload can be complete but not finished. The client already thinks that
    // it's done.
    const isWhole = upload.finished === null && upload.bytesReceived === upload.bytesExpected;
    exchange.upload = isWhole ? await this.#blobs.finishUpload(id) : upload;
    return exchange.upload;
  }

  /**
   * Finds the upload. If its node is down, clients can't send data and ask where to continue instead. If the node stays
   * down, the answer is 410, and clients start again automatically.
   */
  async #find(id: string, { asksWhere }: Exchange): Promise<Upload | null> {
    const giveUpAt = this.#clock.monotonic() + awayMsMax;
    for (;;) {
      try {
        return await this.#blobs.upload(id);
      } catch (error) {
        if (!asksWhere || !(error instanceof Unavailable)) throw error;
        if (this.#clock.monotonic() >= giveUpAt)
          throw new HttpRefusal(410, {
            code: "upload_lost",
            message: "The server with the first part of this file doesn't respond. Start a new upload.",
          });
        await new Promise<void>((resolve) => void this.#clock.after(askAgainMs, resolve));
      }
    }
  }
}
