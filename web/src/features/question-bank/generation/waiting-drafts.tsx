import { usePages } from "../../../client/data.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import "./messages.ts";

/** The sets of drafts that still need a review. An assistant adds them without anyone being on the page. */
export function WaitingDrafts({ courseId }: { readonly courseId: string }) {
  const sets = usePages("question-bank.listGenerations", { courseId }).data?.pages[0]?.items ?? [];
  const open = sets.filter(({ waiting }) => waiting > 0);
  if (open.length === 0) return null;
  return (
    <Notice>
      {open.map(({ generationId, title, waiting }) => (
        <p key={generationId}>
          <PlaceLink href={`/courses/${courseId}/question-bank/generate/${generationId}`}>{title}</PlaceLink>
          {" · "}
          {text("generation.toReview", { waiting })}
        </p>
      ))}
    </Notice>
  );
}
