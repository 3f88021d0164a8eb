/** The pages of a website. */

import { Paged } from "../../../app/frame/loaded.tsx";
import { usePages } from "../../../client/data.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { EmptyState } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import "../messages.ts";

const topicsShownMax = 4;

export function WebPages({ websiteId }: { readonly websiteId: string }) {
  const pages = usePages("websites.listWebPages", { websiteId });
  return (
    <Paged of={pages}>
      {(items) =>
        items.length === 0 ? (
          <EmptyState icon="link" title={text("websites.noPages")} />
        ) : (
          <ul className="list" aria-label={text("websites.view.pages")}>
            {items.map(({ pageId, path, title, topics }) => (
              <li key={pageId}>
                <div className="grow">
                  <PlaceLink href={path} className="item-title">
                    <bdi>{title}</bdi>
                  </PlaceLink>
                  <p className="faint">
                    <bdi>{topics.slice(0, topicsShownMax).join(" · ")}</bdi>
                  </p>
                </div>
              </li>
            ))}
          </ul>
        )
      }
    </Paged>
  );
}
