/** What the field needs from the place where people type: the visual editor, or the text area for Markdown. */
import type { Ref } from "react";

/** Where a field's images are stored. */
export interface ImageStore {
  /** Runs the command for an upload, and returns the image's address for Markdown, such as `image:ID`. */
  readonly add: (uploadId: string, key: string) => Promise<string>;
  /** The URL for `image:ID`, as for `Markdown`. */
  readonly url?: (id: string) => string | null;
  /** If no image can be just decoration: what to say about its description. */
  readonly requiredAltHint?: string;
}

export interface SurfaceHandle {
  focus(): void;
  /** The Markdown before the selection, the selected text, and the Markdown after it. */
  selection(): readonly [string, string, string];
}

export interface SurfaceProps {
  readonly ref: Ref<SurfaceHandle>;
  /** Markdown. */
  readonly value: string;
  readonly onChange: (value: string) => void;
  /** For the element that people type in. */
  readonly aria: Readonly<Record<`aria-${string}`, string>>;
  readonly isReadOnly: boolean;
  readonly autoFocus: boolean;
  readonly images: ImageStore | undefined;
  /** Switches between the visual editor and Markdown. */
  readonly onSwitch: () => void;
}
