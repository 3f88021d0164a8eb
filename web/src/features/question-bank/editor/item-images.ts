import { useContext } from "react";
import { command } from "../../../client/client.ts";
import type { ImageStore } from "../../../shared/editor/surface.ts";
import { imageUrlOf } from "../../../shared/markdown/markdown-image.tsx";
import { text } from "../../../ui/text.ts";
import { EditorContext } from "./slot.ts";
import "../bank/messages.ts";

/** Where the images of the question being edited are stored. */
export function useItemImages(): ImageStore {
  const { courseId, images } = useContext(EditorContext);
  return {
    async add(uploadId, key) {
      const { imageId } = await command("question-bank.addItemImage", { courseId, uploadId }, key);
      return `image:${imageId}`;
    },
    url: imageUrlOf(images),
    requiredAltHint: text("bank.altHint"),
  };
}
