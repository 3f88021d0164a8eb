/** Asks who gets more time, and for what. No one is chosen in advance, so that a slip can't give it to the wrong student. */
import { useState } from "react";
import { usePages, useRead } from "../../../client/data.ts";
import { useActivities } from "../../../shared/course/use-activities.ts";
import { useWhole } from "../../../shared/use-whole.ts";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { useSettled } from "../../../ui/settled.ts";
import { text } from "../../../ui/text.ts";
import type { Target } from "./set-extension.tsx";
import "../staff-messages.ts";

const shownMax = 6;

/** The work for which students can get more time. */
export function useExtendable(courseId: string) {
  const activities = useActivities(courseId).data?.filter(({ can }) => can.extension.length > 0) ?? [];
  return {
    activities,
    options: activities.map(({ activityId, title }) => ({ value: activityId, label: title })),
  };
}

interface ChooseOwnerProps {
  readonly courseId: string;
  /** Empty for the whole course. */
  readonly activityId: string;
  readonly onChoose: (target: Target) => void;
  readonly onClose: () => void;
}

export function ChooseOwner({ courseId, activityId: first, onChoose, onClose }: ChooseOwnerProps) {
  const { activities, options } = useExtendable(courseId);
  const [activityId, setActivityId] = useState(first);
  const [typed, setTyped] = useState("");
  const groupSetId = activities.find((each) => each.activityId === activityId)?.groupSetId ?? null;
  const asked = {
    search: useSettled(typed.trim()),
    onChoose: (owner: Owner) => onChoose({ ...owner, activityId: activityId || null }),
  };
  return (
    <Dialog title={text("extensions.add")} isOpen onClose={onClose}>
      <Select
        label={text("extensions.work")}
        value={activityId}
        onChange={setActivityId}
        options={[{ value: "", label: text("extensions.wholeCourse") }, ...options]}
      />
      <TextField
        label={text(groupSetId === null ? "extensions.findStudent" : "extensions.findGroup")}
        type="search"
        autoComplete="off"
        value={typed}
        onChange={setTyped}
        autoFocus={first !== ""}
      />
      {groupSetId === null ? (
        <Students courseId={courseId} {...asked} />
      ) : (
        <Groups groupSetId={groupSetId} {...asked} />
      )}
      <div className="dialog-actions">
        <Button onPress={onClose}>{text("cancel")}</Button>
      </div>
    </Dialog>
  );
}

type Owner = Omit<Target, "activityId">;

interface Asked {
  readonly search: string;
  readonly onChoose: (owner: Owner) => void;
}

/** The first few students with this name. */
function Students({ courseId, search, onChoose }: Asked & { readonly courseId: string }) {
  const { data, error } = useRead("courses.listEnrollments", {
    courseId,
    role: "student",
    order: "name",
    search,
    limit: shownMax,
  });
  const owners = data?.items.map(({ personId, name, email }) => ({
    studentId: personId,
    groupId: null,
    name,
    detail: email,
  }));
  return <Owners owners={owners} hasMore={data?.nextCursor != null} error={error} onChoose={onChoose} />;
}

/** The same for work that groups submit. */
function Groups({ groupSetId, search, onChoose }: Asked & { readonly groupSetId: string }) {
  const groups = usePages("courses.listGroups", { groupSetId });
  useWhole(groups);
  const matching = groups.data?.pages
    .flatMap(({ items }) => items)
    .filter(({ name }) => name.toLowerCase().includes(search.toLowerCase()));
  const owners = matching
    ?.slice(0, shownMax)
    .map(({ groupId, name }) => ({ studentId: null, groupId, name, detail: "" }));
  return (
    <Owners
      owners={owners}
      hasMore={(matching?.length ?? 0) > shownMax}
      error={groups.error}
      onChoose={onChoose}
    />
  );
}

interface OwnersProps extends Pick<Asked, "onChoose"> {
  readonly owners: readonly (Owner & { readonly detail: string })[] | undefined;
  readonly hasMore: boolean;
  readonly error: Error | null;
}

function Owners({ owners, hasMore, error, onChoose }: OwnersProps) {
  return (
    <>
      <ErrorNotice error={error} />
      {owners !== undefined && owners.length > 0 && (
        <ul className="list">
          {owners.map(({ detail, ...owner }) => (
            <li key={owner.studentId ?? owner.groupId}>
              <Button look="link" onPress={() => onChoose(owner)}>
                {owner.name}
              </Button>
              <span className="faint">{detail}</span>
            </li>
          ))}
        </ul>
      )}
      <p className="faint" role="status">
        {owners?.length === 0 ? text("noOneFound") : hasMore && text("extensions.findMore")}
      </p>
    </>
  );
}
