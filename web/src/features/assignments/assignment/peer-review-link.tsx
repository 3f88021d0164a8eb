/** Leads from an assignment to its peer review. */
import type { Assignment } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { useIsLimited } from "../../../shared/course/if-open.tsx";
import { PlaceLink, places } from "../../../shared/links/place-link.tsx";
import { text } from "../../../ui/text.ts";

/** People who teach the whole course always get the link, to set it up. */
export function PeerReviewLink({
  assignment,
  mayTeach,
}: {
  readonly assignment: Assignment;
  readonly mayTeach: boolean;
}) {
  const isLimited = useIsLimited();
  const { courseId, assignmentId } = assignment;
  // The course's header has loaded this, so a course without peer review costs no request.
  const enabled = useRead("courses.listFilledParts", { courseId }).data?.parts.includes("reviews") === true;
  const round = useRead("reviews.findReviewRound", { assignmentId }, { enabled }).data?.round;
  if ((!mayTeach || isLimited) && !round) return null;
  return (
    <PlaceLink look="plain" href={`${places.assignment(courseId, assignmentId)}/peer-review`}>
      {text("assignments.peerReview")}
    </PlaceLink>
  );
}
