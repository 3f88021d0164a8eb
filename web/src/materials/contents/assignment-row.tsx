/** An assignment or another activity among the materials. */
import { useCommand } from "../../data.ts";
import { iconOf } from "../../features.ts";
import { useActivity } from "../../shared/course/use-activity.ts";
import { PlaceLink } from "../../shared/links/place-link.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Menu } from "../../ui/menu.tsx";
import { Badge, Skeleton } from "../../ui/pieces.tsx";
import { labelOf, useText } from "../../ui/text.ts";
import { reasonOf, toast } from "../../ui/toast.tsx";
import { type Moves, moveActions } from "./moves.ts";
import "../messages.ts";

export interface AssignmentRowProps {
  readonly courseId: string;
  readonly assignmentId: string;
  readonly mayTeach: boolean;
  readonly moves: Moves;
}

export function AssignmentRow({ courseId, assignmentId, mayTeach, moves }: AssignmentRowProps) {
  const text = useText();
  const activity = useActivity(courseId, assignmentId);
  const place = useCommand("materials.placeAssignment");
  if (activity === undefined) return <Skeleton lines={1} />;
  const { kind, title, path, isDraft } = activity;
  const takeOut = () =>
    void place.run({ courseId, assignmentId, placed: false }).then(
      () => toast(text("materials.takenOut", { title })),
      (error: unknown) => toast(text("materials.failed", { reason: reasonOf(error) })),
    );
  return (
    <>
      <span className="material-kind" data-kind="assignment">
        <Icon name={iconOf(kind)} />
      </span>
      <div className="grow">
        <p className="row">
          <PlaceLink className="item-title" href={path}>
            {title}
          </PlaceLink>
          {isDraft && <Badge tone="warm">{text("materials.draft")}</Badge>}
        </p>
        <p className="faint">{labelOf(`kind.${kind}`)}</p>
      </div>
      {mayTeach && (
        <Menu
          label={text("actionsFor", { name: title })}
          actions={[
            ...moveActions(moves, text),
            { id: "out", label: text("materials.takeOut"), icon: "close", run: takeOut },
          ]}
        />
      )}
    </>
  );
}
