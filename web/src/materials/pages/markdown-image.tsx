/**
 * A picture in Markdown: `image:ID` in a page, or `image:MATERIAL/ID` in a quotation, which is fetched with the reader's
 * own rights. Any other picture appears as its description.
 */
import { useRead } from "../../data.ts";
import { atNode } from "../../nodes.ts";
import { useDocumentHtml } from "../documents/use-document-html.ts";
import { PatientImage } from "../material/patient-image.tsx";

export interface MarkdownImageProps {
  readonly address: string;
  readonly alt: string;
  readonly imageUrl: ((id: string) => string | null) | undefined;
}

export function MarkdownImage({ address, alt, imageUrl }: MarkdownImageProps) {
  const [, materialId, id = ""] = /^image:(?:([\w-]+)\/)?([\w-]+)$/.exec(address) ?? [];
  if (materialId === undefined) return <Picture url={imageUrl?.(id)} alt={alt} />;
  const Quoted = id.startsWith(inDocument) ? FromDocument : FromPage;
  return <Quoted materialId={materialId} id={id} alt={alt} />;
}

/** The third picture of a document has the id `document-3`. */
const inDocument = "document-";

type QuotedProps = Readonly<Record<"materialId" | "id" | "alt", string>>;

function FromPage({ materialId, id, alt }: QuotedProps) {
  const page = useRead("materials.getPage", { materialId });
  return <Picture url={imageUrlOf(page.data?.images ?? [])(id)} alt={alt} />;
}

function FromDocument({ materialId, id, alt }: QuotedProps) {
  const found = useRead("materials.getMaterialDocument", { materialId });
  const html = useDocumentHtml({ materialId }, found.data?.html ?? null).data ?? "";
  const tag = html.split("<img")[Number(id.slice(inDocument.length))] ?? "";
  return <Picture url={/^[^>]*? src="(data:image\/[^"]+)"/.exec(tag)?.[1]} alt={alt} />;
}

function Picture({ url, alt }: { readonly url: string | null | undefined; readonly alt: string }) {
  return url ? <PatientImage className="markdown-image" src={url} alt={alt} /> : <em>{alt}</em>;
}

type Images = readonly { readonly imageId: string; readonly file: object }[];

/** Returns null for unknown ids. */
export function imageUrlOf(images: Images): (id: string) => string | null {
  const urls = new Map(
    images.map(({ imageId, file }) => [imageId, "url" in file ? atNode(String(file.url)) : null]),
  );
  return (id) => urls.get(id) ?? null;
}
