/**
 * A picture in Markdown: `image:ID` in a page, `image:course/ID` in instructions, or `image:MATERIAL/ID` in a quotation.
 * The last two are fetched with the reader's own rights. Any other picture appears as its description.
 */
import { type ComponentType, lazy, Suspense } from "react";
import { Picture } from "./picture.tsx";

export { imageUrlOf } from "./picture.tsx";

/** Loaded when needed, so that small pages can show Markdown without the app's data layer. */
const QuotedImage = lazy<ComponentType<{ materialId: string; id: string; alt: string }>>(() =>
  import("./quoted-image.tsx").then(
    (loaded) => ({ default: loaded.QuotedImage }),
    // The code is gone if the page has been open since before an upgrade. That must not take the page down.
    () => ({ default: ({ alt }: { alt: string }) => <em>{alt}</em> }),
  ),
);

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
