/** A part of a page of a PDF, such as a formula, drawn from the file itself. */
import { useQuery } from "@tanstack/react-query";
import type { readPagePicture } from "../../../../src/shared/place-address.ts";
import { useRead } from "../../client/data.ts";
import { drawArea, type PdfFile, withPdfPage } from "../originals/draw-pdf.ts";

type Area = NonNullable<ReturnType<typeof readPagePicture>>;

/** Pixels for each point, so that it's sharp on a phone. */
const scale = 3;
const sideMax = 1_200;
/** Text of this size in the PDF, in points, appears as large as the text around the picture. */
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

/** The area as a data URL. */
export function drawPagePicture(file: PdfFile, area: Area): Promise<string> {
  const limited = { ...area, width: Math.min(area.width, sideMax), height: Math.min(area.height, sideMax) };
  return withPdfPage(file, area.page, (page) => drawArea(page, limited, scale));
}
