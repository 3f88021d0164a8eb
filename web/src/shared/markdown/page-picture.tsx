/** A part of a page of a PDF, such as a formula, drawn from the file itself. */
import { useQuery } from "@tanstack/react-query";
import type { readPagePicture } from "../../../../src/base/place-address.ts";
import { read } from "../../client/client.ts";
import { useRead } from "../../client/data.ts";
import { atNode } from "../../client/nodes.ts";
import { bytesOf } from "../files/file-bytes.ts";
import type { PDFDocumentLoadingTask } from "../files/pdf-open.ts";

type Area = NonNullable<ReturnType<typeof readPagePicture>>;

interface PdfFile {
  readonly materialId: string;
  readonly sha256: string;
  readonly bytes: number;
}

/** Pixels for each point, so that it's sharp on a phone. */
const scale = 3;
const sideMax = 1_200;
/** Print of this size appears as large as the text around it. */
const pointsPerEm = 9;

/** Shows what was read there until the picture is ready, or if it can't be drawn. */
export function PagePicture({ materialId, area, alt }: { materialId: string; area: Area; alt: string }) {
  const file = useRead("materials.getMaterial", { materialId }).data?.file;
  const picture = useQuery({
    queryKey: ["page picture", file?.sha256, area],
    enabled: Boolean(file),
    staleTime: Number.POSITIVE_INFINITY,
    queryFn: () =>
      file ? drawPagePicture({ materialId, sha256: file.sha256, bytes: file.bytes }, area) : null,
  }).data;
  if (!picture) return <em>{alt}</em>;
  return (
    <img
      className="page-picture"
      src={picture}
      alt={alt}
      style={{ inlineSize: `${area.width / pointsPerEm}em` }}
    />
  );
}

/** The pictures of a text share their file while they are being drawn. */
const openFiles = new Map<string, { task: PDFDocumentLoadingTask; users: number }>();

/** The area as a data URL. */
export async function drawPagePicture({ materialId, sha256, bytes }: PdfFile, area: Area): Promise<string> {
  const { openPdf } = await import("../files/pdf-open.ts");
  const getUrl = async () => atNode((await read("materials.getCourseMaterial", { materialId })).url);
  const onLost = () => void openFiles.get(sha256)?.task.destroy();
  const file = openFiles.get(sha256) ?? {
    task: openPdf({ bytes, fetchBytes: bytesOf(getUrl), onLoaded() {}, onLost }),
    users: 0,
  };
  openFiles.set(sha256, file);
  file.users++;
  try {
    const page = await (await file.task.promise).getPage(area.page);
    const canvas = document.createElement("canvas");
    canvas.width = Math.min(area.width, sideMax) * scale;
    canvas.height = Math.min(area.height, sideMax) * scale;
    const viewport = page.getViewport({ scale, offsetX: -area.left * scale, offsetY: -area.top * scale });
    await page.render({ canvas, viewport }).promise;
    return canvas.toDataURL();
  } finally {
    if (--file.users === 0) {
      openFiles.delete(sha256);
      void file.task.destroy();
    }
  }
}
