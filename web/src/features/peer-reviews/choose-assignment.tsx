/** Peer review belongs to an assignment, so a new one first asks for that. */
import { useState } from "react";
import { Loaded } from "../../app/frame/loaded.tsx";
import type { Activity } from "../../client/contract.ts";
import { useActivities } from "../../shared/course/use-activities.ts";
import type { NewWorkProps } from "../../shared/feature.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { text } from "../../ui/text.ts";
import { RoundDialog } from "./set-review-round.tsx";
import "./messages.ts";

export function NewRound({ courseId, onClose }: NewWorkProps) {
  const activities = useActivities(courseId);
  const [chosen, choose] = useState<Activity | null>(null);
  if (chosen !== null) return <RoundDialog assignment={chosen} round={null} onClose={onClose} />;
  return (
    <Dialog title={text("peer.setUp")} isOpen onClose={onClose}>
      <p className="soft">{text("peer.noneHint")}</p>
      <Loaded of={activities}>
        {(all) => {
          const reviewed = new Set(
            all.filter(({ kind }) => kind === "review_round").map(({ parentId }) => parentId),
          );
          const free = all.filter(
            ({ kind, activityId }) => kind === "assignment" && !reviewed.has(activityId),
          );
          if (free.length === 0) return <p>{text("peer.noAssignment")}</p>;
          return (
            <>
              <p id="peer-choose" className="field-label">
                {text("peer.choose")}
              </p>
              <ul className="list" aria-labelledby="peer-choose">
                {free.map((assignment) => (
                  <li key={assignment.activityId}>
                    <Button look="link" onPress={() => choose(assignment)}>
                      {assignment.title}
                    </Button>
                  </li>
                ))}
              </ul>
            </>
          );
        }}
      </Loaded>
      <div className="dialog-actions">
        <Button onPress={onClose}>{text("cancel")}</Button>
      </div>
    </Dialog>
  );
}
