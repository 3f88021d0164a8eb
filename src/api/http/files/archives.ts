/**
 * Serves archives at addresses that work as long as those of files. The read is repeated with the same person's rights,
 * and the ZIP archive is created while it's sent. Interrupted downloads start again.
 */
import type { FastifyInstance } from "fastify";
import { sentArchive } from "#kernel/files/anonymous-files.ts";
import type { Archive } from "#kernel/files/archive.ts";
import type { Kernel } from "#kernel/kernel.ts";
import { sealTicket, type TicketDependencies, type TicketedRead } from "#kernel/run/read-tickets.ts";
import { originOf } from "../origin.ts";
import { contentDisposition } from "./content-disposition.ts";
import { countReply } from "./count-reply.ts";

/** The path of the archive for `read`. */
export async function archiveUrl(
  dependencies: TicketDependencies,
  read: TicketedRead,
  now: number,
): Promise<string> {
  return `/archives/${await sealTicket(dependencies, read, now)}`;
}

export function addArchives(app: FastifyInstance, kernel: Kernel): void {
  app.route<{ Params: { ticket: string } }>({
    method: ["GET", "HEAD"],
    url: "/archives/:ticket",
    compress: false,
    handler: async (request, reply) => {
      const { output, actor } = await kernel.redeem(request.params.ticket, {
        requestId: request.id,
        origin: originOf(request),
      });
      countReply(kernel, reply, "archive", actor);
      const { fileName, entries } = output as unknown as Archive;
      const zip = sentArchive(kernel.services, entries);
      if (zip.bytes !== null) reply.header("content-length", String(zip.bytes));
      reply
        .header("content-type", "application/zip")
        .header("content-disposition", contentDisposition("attachment", fileName))
        .header("cache-control", "private, no-store")
        .header("content-security-policy", "default-src 'none'; sandbox")
        .header("x-content-type-options", "nosniff");
      if (request.method === "HEAD") {
        zip.stream.destroy();
        return reply.send();
      }
      return reply.send(zip.stream);
    },
  });
}
