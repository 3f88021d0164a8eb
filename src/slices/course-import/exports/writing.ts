/** What the writers of a cartridge share. */
import type { PortableItem } from "#contributions/portable.ts";

export interface Writing {
  /** The question bank, by id. */
  readonly questions: ReadonlyMap<string, PortableItem>;
  /** The name of an image in the folder `images`. */
  imageFileName(imageId: string): string;
  /** HTML whose links and images start at `base`, the root of the package. */
  html(markdown: string, base: string): string;
}

/** The root of the package, for texts inside XML files. */
export const fileBase = "$IMS-CC-FILEBASE$";
