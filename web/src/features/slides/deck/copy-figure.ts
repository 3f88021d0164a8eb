/** Copies a figure from a material into a deck. The browser does it, because the server can't draw a page of a PDF. */
import { readPagePicture } from "../../../../../src/shared/place-address.ts";
import { command, read } from "../../../client/client.ts";
import { bytesOf } from "../../../shared/files/file-bytes.ts";
import { uploadFile } from "../../../shared/files/upload-file.ts";
import { loadDocumentHtml } from "../../../shared/files/use-document-html.ts";
import { drawPagePicture } from "../../../shared/markdown/page-picture.tsx";
import { imageUrlOf } from "../../../shared/markdown/picture.tsx";
import { inDocument, pictureInDocument } from "../../../shared/markdown/quoted-image.tsx";
import { forSlide } from "../slides/image-field.tsx";

type Figure = Readonly<Record<"materialId" | "pictureId", string>>;

/** Returns the id of the deck's new image, or null if the material no longer has the picture. */
export async function copyFigure(deckId: string, figure: Figure): Promise<string | null> {
  const url = await urlOf(figure);
  if (!url) return null;
  // The content security policy doesn't let pages fetch a data URL.
  const bytes = url.startsWith("data:")
    ? Uint8Array.from(atob(url.slice(url.indexOf(",") + 1)), (byte) => byte.charCodeAt(0))
    : await bytesOf(async () => url)(null);
  const file = await forSlide(new File([bytes], "figure"));
  const added = await uploadFile(file, (uploadId, key) =>
    command("slides.addDeckImage", { deckId, uploadId }, key),
  );
  return added.imageId;
}

async function urlOf({ materialId, pictureId }: Figure): Promise<string | null | undefined> {
  if (pictureId.startsWith(inDocument))
    return pictureInDocument(await loadDocumentHtml({ materialId }), pictureId);
  const area = readPagePicture(pictureId);
  if (area === null) return imageUrlOf((await read("materials.getPage", { materialId })).images)(pictureId);
  const { file } = await read("materials.getMaterial", { materialId });
  return file && drawPagePicture({ materialId, sha256: file.sha256, bytes: file.bytes }, area);
}
