/** How commands use blobs: what an operation gets from an upload, and how rows hold on to a blob. */
import { z } from "zod";
import { present } from "#base/assert.ts";
import type { FinishedUpload } from "#engines/blobs/port.ts";

/** A finished upload, as the operation that accepts it sees it. */
export interface UploadedBlob extends FinishedUpload {
  /** The original file name, without paths and control characters. */
  readonly fileName: string;
  /** Who sent it, as in `actorKey`. */
  readonly sentBy: string;
}

/** The file of a command that accepts one. */
export function uploadOf({ blob }: { readonly blob: UploadedBlob | null }): UploadedBlob {
  return present(blob, "the call includes the upload");
}

export interface HeldBlobs {
  /**
   * Records that `holder` (`materials:<id>`) uses the blob, so that it isn't deleted. Refuses with `upload_expired` if
   * it's already being deleted.
   */
  hold(blob: { readonly sha256: string; readonly bytes: number }, holder: string): Promise<void>;
  /** Records that `holder` no longer uses the blob. Without holders, it's deleted after a grace period. */
  release(sha256: string, holder: string): Promise<void>;
}

/** How a download leaves out a file's properties. See `anonymous-files.ts`. */
export const WithoutProperties = z
  .object({
    type: z.string().meta({ description: "The media type that the file is read as." }),
    keepsAllContent: z
      .boolean()
      .meta({ description: "Whether parts that can't be cleaned stay, such as embedded objects." }),
  })
  .meta({
    id: "WithoutProperties",
    description:
      "Set if the file's author is hidden. You download a copy without its properties, whose size and hash differ from those in lists.",
  });

/** A file in an output. Knowing its hash gives no access. */
export const FileReference = z
  .object({
    fileName: z.string().meta({ description: "The file name for saving it." }),
    mediaType: z.string().meta({ description: "The media type, such as application/pdf." }),
    bytes: z.int().nonnegative().meta({ description: "The size in bytes." }),
    sha256: z.string().meta({ description: "The SHA-256 hash, in lowercase hexadecimal." }),
    withoutProperties: WithoutProperties.exactOptional(),
  })
  .meta({ id: "FileReference" });
export type FileReference = z.output<typeof FileReference>;

/** The input field for the id of one of the caller's finished uploads. */
export const uploadIdField = z.string().min(1).max(64).meta({
  description: "The id of a finished upload. You must have uploaded it yourself within the last day.",
});
