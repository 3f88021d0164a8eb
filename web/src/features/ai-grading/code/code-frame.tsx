/** What the pages about similar programs share: their head, address and texts. */
import { useParams } from "@tanstack/react-router";
import type { ReactNode } from "react";
import { useRead } from "../../../client/data.ts";
import { PlaceLink, places } from "../../../shared/links/place-link.tsx";
import { Breadcrumbs } from "../../../ui/breadcrumbs.tsx";
import { PageHead } from "../../../ui/elements.tsx";
import { addMessages, text } from "../../../ui/text.ts";
import messages from "../en/code.json";

addMessages(messages);

declare module "../../../ui/text.ts" {
  interface Catalogs {
    similarCode: typeof messages;
  }
}

/** `path` is that of the list of pairs. */
export function useAddress() {
  const { courseId = "", assignmentId = "" } = useParams({ strict: false });
  const home = places.assignment(courseId, assignmentId);
  return { courseId, assignmentId, home, path: `${home}/similarity` };
}

/** With `pair`, it's the head of that pair's page. */
export function CodeHead({ pair, lead }: { readonly pair?: string; readonly lead: ReactNode }) {
  const { assignmentId, home, path } = useAddress();
  const title = useRead("assignments.getAssignment", { assignmentId }).data?.title ?? "…";
  return (
    <PageHead
      title={pair ?? text("similarCode.title")}
      documentTitle={`${text("similarCode.title")} · ${title}`}
      lead={<p className="soft prose">{lead}</p>}
      path={
        <Breadcrumbs>
          <PlaceLink href={`${home}/grading`}>{title}</PlaceLink>
          {pair !== undefined && <PlaceLink href={path}>{text("similarCode.title")}</PlaceLink>}
        </Breadcrumbs>
      }
    />
  );
}
