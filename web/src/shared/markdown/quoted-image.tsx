/** A picture that has to be fetched: one of the course's own, or one from a page, a document or a PDF in a quotation. */
import { readPagePicture } from "../../../../src/shared/place-address.ts";
import { useRead } from "../../client/data.ts";
import { useDocumentHtml } from "../files/use-document-html.ts";
import { PagePicture } from "./page-picture.tsx";
import { imageUrlOf, Picture } from "./picture.tsx";

/** The third picture of a document has the id `document-3`. */
export const inDocument = "document-";

type QuotedProps = Readonly<Record<"materialId" | "id" | "alt", string>>;

export function QuotedImage(props: QuotedProps) {
  if (props.materialId === "course") return <FromCourse {...props} />;
  const area = readPagePicture(props.id);
  if (area !== null) return <PagePicture materialId={props.materialId} area={area} alt={props.alt} />;
  return props.id.startsWith(inDocument) ? <FromDocument {...props} /> : <FromPage {...props} />;
}

function FromCourse({ id, alt }: QuotedProps) {
  const file = useRead("courses.getCourseImage", { imageId: id }).data;
  return <Picture url={file && imageUrlOf([{ imageId: id, file }])(id)} alt={alt} />;
}

function FromPage({ materialId, id, alt }: QuotedProps) {
  const page = useRead("materials.getPage", { materialId });
  return <Picture url={imageUrlOf(page.data?.images ?? [])(id)} alt={alt} />;
}

function FromDocument({ materialId, id, alt }: QuotedProps) {
  const found = useRead("materials.getMaterialDocument", { materialId });
  const html = useDocumentHtml({ materialId }, found.data?.html ?? null).data ?? "";
  return <Picture url={pictureInDocument(html, id)} alt={alt} />;
}

/** Its data URL, if the document has this picture. */
export function pictureInDocument(html: string, id: string): string | undefined {
  const tag = html.split("<img")[Number(id.slice(inDocument.length))] ?? "";
  return /^[^>]*? src="(data:image\/[^"]+)"/.exec(tag)?.[1];
}
