/**
 * A picture in Markdown: `image:ID` in a page, `image:course/ID` in instructions, or `image:MATERIAL/ID` in a quotation.
 * The last two are fetched with the reader's own rights. Any other picture appears as its description.
 */
import { lazy, Suspense } from "react";
import { Picture } from "./picture.tsx";

export { imageUrlOf } from "./picture.tsx";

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
