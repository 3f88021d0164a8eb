/**
 * Serves files at signed addresses, which people get from an operation. The address works without a cookie, so that
 * files can't use the session. Each request checks again whether the session is valid and can still get this file. Browsers only show safe types and save all others.
 */

import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { LRUCache } from "lru-cache";
import type { Clock } from "#base/clock.ts";
import type { JsonObject } from "#base/json.ts";
import type { Blobs } from "#engines/blobs/port.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { DocumentReader, TokenSealer } from "#kernel/declare/services.ts";
import { type SentFile, sentFile } from "#kernel/files/anonymous-files.ts";
import { kindOf } from "#kernel/files/file-kinds.ts";
import { type FileReference, WithoutProperties } from "#kernel/files/held-blobs.ts";
import type { Kernel } from "#kernel/kernel.ts";
import {
  type GivenFile,
  linkExpired,
  linkMs,
  openedRead,
  type StillGiven,
  sealedRead,
  type TicketDependencies,
  type TicketedRead,
} from "#kernel/run/read-tickets.ts";
import { originOf } from "../origin.ts";
import { HttpRefusal } from "../problem.ts";
import { type ByteRange, rangeOf } from "./byte-range.ts";
import { contentDisposition } from "./content-disposition.ts";
import { countReply } from "./count-reply.ts";

const purpose = "file";

type LinkedFile = Omit<FileReference, "bytes">;

/** The maximum length of a signed address, which contains the file's name and the read. */
export const signedAddressMax = 8_000;

const addressesKnownMax = 10_000;

/** Types that browsers show without running anything. */
const inlineTypes = ["application/pdf", "image/png", "image/jpeg", "image/webp", "image/gif", "text/plain"];
const headers = {
  "accept-ranges": "bytes",
  "content-security-policy": "default-src 'none'; sandbox",
  "cross-origin-resource-policy": "same-origin",
  "x-content-type-options": "nosniff",
};

/**
 * The path of a `file` from `read`. It works while the read is allowed, for at most `linkMs`. Add `?download` to make
 * browsers save the file.
 */
export async function fileUrl(
  dependencies: TicketDependencies,
  file: LinkedFile,
  read: TicketedRead,
  now: number,
): Promise<string> {
  const { sha256, fileName, mediaType, withoutProperties = null } = file;
  const claims = { sha256, fileName, mediaType, withoutProperties, read: sealedRead(dependencies, read) };
  return `/files/${await dependencies.tokens.seal(purpose, claims, now + linkMs)}`;
}

export function addFiles(
  app: FastifyInstance,
  dependencies: {
    readonly blobs: Blobs;
    readonly documents: DocumentReader;
    readonly tokens: TokenSealer;
    readonly store: TicketDependencies["store"];
    readonly clock: Clock;
    readonly demandStillGiven: Kernel["demandStillGiven"];
    readonly countDownload: Kernel["countDownload"];
  },
): void {
  // Browsers load a PDF or a recording in many parts.
  const knownAt = new LRUCache<string, number>({ max: addressesKnownMax });
  app.route<{ Params: { token: string }; Querystring: { download?: string } }>({
    method: ["GET", "HEAD"],
    url: "/files/:token",
    // Compressed files would have no ranges and no length.
    compress: false,
    handler: async (request, reply) => {
      const { token } = request.params;
      const { read, ...file } = await openToken(dependencies, token, dependencies.clock.now());
      const given = {
        read,
        sha256: file.sha256,
        knownAt: knownAt.get(token) ?? null,
        origin: originOf(request),
      };
      const { actor, position } = await demandGiven(dependencies, given);
      knownAt.set(token, position);
      const stat = await dependencies.blobs.stat(file.sha256);
      if (stat === null) throw new Refusal("not_found", "This file no longer exists.");
      const sent = await sentFile(dependencies, { ...file, bytes: stat.bytes });
      const etag = `"${sent.sha256}"`;
      reply.headers(headers);
      reply.header("etag", etag);
      // Browsers can keep the file, but must ask here before they show it, so that it isn't available after signing out
      // on a shared computer.
      reply.header("cache-control", "private, no-cache");
      if (isKnown(request.headers["if-none-match"], etag)) return reply.code(304).send();
      const inline = inlineTypes.includes(file.mediaType) && request.query.download === undefined;
      const servedAs = {
        contentType: servedType(file.mediaType),
        contentDisposition: contentDisposition(inline ? "inline" : "attachment", file.fileName),
      };
      const link =
        sent.sha256 === file.sha256 &&
        dependencies.blobs.shared?.linkOrigin &&
        canFollowLink(request) &&
        (await dependencies.blobs.link?.(file.sha256, servedAs));
      if (link) return reply.removeHeader("etag").header("cache-control", "no-store").redirect(link, 307);
      countReply(dependencies, reply, "file", actor);
      reply.header("content-disposition", servedAs.contentDisposition);
      reply.header("content-type", servedAs.contentType);
      return send(request, reply, { ...sent, etag });
    },
  });
}

/**
 * Whether a browser is saving, opening or playing the file. Scripts would need CORS rules on the bucket, and images
 * would lose the browser's cache, so these still get their files from here, as programs do.
 */
function canFollowLink({ method, headers }: FastifyRequest): boolean {
  const isPlayed = ["audio", "video"].includes(String(headers["sec-fetch-dest"]));
  return method === "GET" && headers["sec-fetch-mode"] === (isPlayed ? "no-cors" : "navigate");
}

/** A type that browsers never run. Web pages, SVG and unknown types are served as plain bytes. */
function servedType(mediaType: string): string {
  const isMedia = mediaType.startsWith("audio/") || mediaType.startsWith("video/");
  if (kindOf(mediaType) === null && !isMedia) return "application/octet-stream";
  return mediaType.startsWith("text/") ? `${mediaType}; charset=utf-8` : mediaType;
}

/** Refuses if the link no longer gives access to the file. The message is always the same, so it reveals nothing about the file. */
async function demandGiven(
  { demandStillGiven }: Pick<Kernel, "demandStillGiven">,
  file: GivenFile,
): Promise<StillGiven> {
  try {
    return await demandStillGiven(file);
  } catch (error) {
    throw error instanceof Refusal ? linkExpired() : error;
  }
}

async function send(
  request: FastifyRequest,
  reply: FastifyReply,
  file: SentFile & { readonly etag: string },
): Promise<FastifyReply> {
  const range = wantedRange(request, file);
  const length = range === null ? file.bytes : range.end - range.start + 1;
  // Open the file before setting Content-Length, so that an error response isn't sent with the file's length.
  const body = request.method === "HEAD" ? undefined : await file.open(range ?? undefined);
  reply.header("content-length", String(length));
  if (range !== null)
    reply.code(206).header("content-range", `bytes ${range.start}-${range.end}/${file.bytes}`);
  return reply.send(body);
}

/** The requested range, or null for the whole file. Clients with another version get the whole file. */
function wantedRange(
  request: FastifyRequest,
  file: { readonly bytes: number; readonly etag: string },
): ByteRange | null {
  const ifRange = request.headers["if-range"];
  if (ifRange !== undefined && ifRange !== file.etag) return null;
  const range = rangeOf(request.headers.range, file.bytes);
  if (range !== "unsatisfiable") return range;
  throw new HttpRefusal(416, {
    code: "range_not_satisfiable",
    message: `This file has only ${file.bytes} bytes, so the requested range doesn't exist.`,
    headers: { "content-range": `bytes */${file.bytes}` },
  });
}

function isKnown(ifNoneMatch: string | undefined, etag: string): boolean {
  if (ifNoneMatch === undefined) return false;
  return ifNoneMatch.split(",").some((each) => ["*", etag, `W/${etag}`].includes(each.trim()));
}

async function openToken(
  dependencies: TicketDependencies,
  token: string,
  now: number,
): Promise<LinkedFile & { read: TicketedRead }> {
  const claims = await dependencies.tokens.open(purpose, token, now);
  if (claims === null) throw linkExpired();
  return {
    read: openedRead(dependencies, claims.read as JsonObject),
    sha256: String(claims.sha256),
    fileName: String(claims.fileName),
    mediaType: String(claims.mediaType),
    ...(claims.withoutProperties != null && {
      withoutProperties: WithoutProperties.parse(claims.withoutProperties),
    }),
  };
}
