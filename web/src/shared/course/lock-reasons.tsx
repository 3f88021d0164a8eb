/** Explains why a material is locked and how to unlock it. */
import type { Material } from "../../client/contract.ts";
import { dateTimeText } from "../../ui/elements.tsx";
import { text } from "../../ui/text.ts";
import { PlaceLink, places } from "../links/place-link.tsx";
import { useActivity } from "./use-activity.ts";
import "../messages.ts";
import "./lock-reasons.css";

type Lock = Material["locks"][number];

export function LockReasons({ material }: { readonly material: Pick<Material, "courseId" | "locks"> }) {
  return (
    <ul className="lock-reasons">
      {material.locks.map((lock) => (
        <li key={`${lock.kind} ${lock.materialId} ${lock.assignmentId}`}>
          <LockReason lock={lock} courseId={material.courseId} />
        </li>
      ))}
    </ul>
  );
}

function LockReason({ lock, courseId }: { readonly lock: Lock; readonly courseId: string }) {
  switch (lock.kind) {
    case "from":
    case "until":
      return text(lock.kind === "from" ? "lock.from" : "lock.until", { date: dateTimeText(lock.at ?? 0) });
    case "after_material":
      return lock.materialId === null ? (
        lock.reason
      ) : (
        <>
          {text("lock.afterMaterial")}{" "}
          <PlaceLink href={places.material(courseId, lock.materialId)}>{lock.materialTitle}</PlaceLink>
        </>
      );
    case "after_assignment":
      return lock.assignmentId === null ? (
        lock.reason
      ) : (
        <AfterAssignment courseId={courseId} assignmentId={lock.assignmentId} />
      );
    case "group":
      return lock.reason;
  }
}

function AfterAssignment({
  courseId,
  assignmentId,
}: {
  readonly courseId: string;
  readonly assignmentId: string;
}) {
  const activity = useActivity(courseId, assignmentId);
  if (activity === undefined) return text("lock.afterSomeAssignment");
  return (
    <>
      {text("lock.afterAssignment")} <PlaceLink href={activity.path}>{activity.title}</PlaceLink>
    </>
  );
}
