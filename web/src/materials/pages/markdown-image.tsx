/**
 * A picture in Markdown: `image:ID` in a page, or `image:MATERIAL/ID` in a quotation, which is fetched with the reader's
 * own rights. Any other picture appears as its description.
 */
import { lazy, Suspense } from "react";
import { atNode } from "../../nodes.ts";
import { PatientImage } from "../material/patient-image.tsx";

/** Loaded when needed, so that small pages can show Markdown without the app's data layer. */
const QuotedImage = lazy(async () => ({ default: (await import("./quoted-image.tsx")).QuotedImage }));

export interface MarkdownImageProps {
  readonly address: string;
  readonly alt: string;
  readonly imageUrl: ((id: string) => string | null) | undefined;
}

export function MarkdownImage({ address, alt, imageUrl }: MarkdownImageProps) {
  const [, materialId, id = ""] = /^image:(?:([\w-]+)\/)?([\w-]+)$/.exec(address) ?? [];
  if (materialId === undefined) return <Picture url={imageUrl?.(id)} alt={alt} />;
  return (
    <Suspense fallback={<em>{alt}</em>}>
      <QuotedImage materialId={materialId} id={id} alt={alt} />
    </Suspense>
  );
}

export function Picture({ url, alt }: { readonly url: string | null | undefined; readonly alt: string }) {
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
