/**
 * Many files as one archive. An operation lists them with their paths, and the transport writes the archive while it sends
 * it. The whole archive is never in memory.
 */
import { z } from "zod";
import { WithoutProperties } from "./held-blobs.ts";

/** The maximum number of entries in an archive. */
export const archiveEntriesMax = 50_000;

export const ArchiveEntry = z
  .object({
    path: z.string().meta({ description: "The path in the archive." }),
    bytes: z.int().nonnegative().meta({ description: "The size in bytes." }),
    sha256: z.string().nullable().meta({
      description: "The SHA-256 hash of a stored file. Null for a text that is created for the archive.",
    }),
    text: z.string().nullable().meta({ description: "The text. Null for a stored file." }),
    modifiedAt: z.int().meta({ description: "Milliseconds UTC." }),
    withoutProperties: WithoutProperties.exactOptional(),
  })
  .meta({ id: "ArchiveEntry" });
export type ArchiveEntry = z.output<typeof ArchiveEntry>;

/** An archive in an operation's output, with its entries in order. */
export const Archive = z
  .object({
    fileName: z.string().meta({ description: "The file name for saving it." }),
    entries: z.array(ArchiveEntry).max(archiveEntriesMax).meta({ description: "The contents, in order." }),
  })
  .meta({ id: "Archive" });
export type Archive = z.output<typeof Archive>;

/** An entry with text. */
export function textEntry(path: string, text: string, modifiedAt: number): ArchiveEntry {
  return { path, bytes: Buffer.byteLength(text), sha256: null, text, modifiedAt };
}
