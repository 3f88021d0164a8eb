import { finished } from "node:stream";
import type { FastifyReply } from "fastify";
import type { Actor } from "#kernel/declare/actor.ts";
import type { DownloadKind } from "#kernel/files/open-downloads.ts";
import type { Kernel } from "#kernel/kernel.ts";

/** Counts `reply` as a download until it's sent or its client has left. Refuses if the person has too many. */
export function countReply(
  { countDownload }: Pick<Kernel, "countDownload">,
  reply: FastifyReply,
  kind: DownloadKind,
  actor: Actor,
): void {
  // Unlike a listener for "close", this also notices a client that has left already.
  finished(reply.raw, countDownload(kind, actor, reply.request.ip));
}
