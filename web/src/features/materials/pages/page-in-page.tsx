/** Shows a page that was written in Lyceum. */

import { Loaded } from "../../../app/frame/loaded.tsx";
import type { Material } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { imageUrlOf } from "../../../shared/markdown/markdown-image.tsx";
import { EmptyState } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import { EndMark } from "../reading/end-mark.tsx";
import "../messages.ts";
import "../../../shared/files/reader.css";

export function PageInPage({ material, onEnd }: { readonly material: Material; readonly onEnd: () => void }) {
  const { materialId, revision, title } = material;
  const page = useRead("materials.getPage", { materialId, revision });
  return (
    <section className="reader-body" tabIndex={0} aria-label={title}>
      <Loaded of={page} lines={8}>
        {({ text: source, images }) =>
          source.trim() === "" ? (
            <EmptyState icon="book" title={text("page.empty")} />
          ) : (
            <>
              <Markdown source={source} hasAnchors imageUrl={imageUrlOf(images)} />
              <EndMark onSeen={onEnd} />
            </>
          )
        }
      </Loaded>
    </section>
  );
}
