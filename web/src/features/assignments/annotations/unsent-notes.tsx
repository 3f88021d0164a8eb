/** Says if the school doesn't have all of a grader's notes yet, on whichever student they are. */
import { useParams } from "@tanstack/react-router";
import { PlaceLink, places } from "../../../shared/links/place-link.tsx";
import { text } from "../../../ui/text.ts";
import { useUnsentChanges } from "./unsent-changes.ts";
import "./messages.ts";

export function UnsentNotes() {
  const { courseId = "", assignmentId = "" } = useParams({ strict: false });
  const { changes, isWaiting } = useUnsentChanges();
  const refused = changes.find((change) => change.problem !== null && change.assignmentId === assignmentId);
  return (
    <p className="soft unsent-notes" role="status">
      {refused !== undefined && "submissionId" in refused ? (
        <PlaceLink href={places.grade(courseId, assignmentId, refused.submissionId)}>
          {text("notes.someRefused")}
        </PlaceLink>
      ) : (
        isWaiting && text("notes.waiting", { count: changes.length })
      )}
    </p>
  );
}
