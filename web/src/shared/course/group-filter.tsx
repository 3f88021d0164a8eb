/** Filters students by group. Hidden if the course has no groups. */
import { useQueries } from "@tanstack/react-query";
import { readQuery, useRead } from "../../client/data.ts";
import { Select } from "../../ui/forms/choices.tsx";
import { text } from "../../ui/text.ts";
import "../messages.ts";

export const everyGroup = "all";

export function GroupFilter({
  courseId,
  value,
  onChange,
}: {
  readonly courseId: string;
  readonly value: string;
  readonly onChange: (groupId: string) => void;
}) {
  const sets = useRead("courses.listGroupSets", { courseId });
  const known = sets.data?.items ?? [];
  const groups = useQueries({
    queries: known.map(({ groupSetId }) => readQuery("courses.listGroups", { groupSetId, limit: 100 })),
  });
  const options = known.flatMap((set, at) =>
    (groups[at]?.data?.items ?? []).map((group) => ({
      value: group.groupId,
      label: `${set.name}: ${group.name}`,
    })),
  );
  if (options.length === 0) return null;
  return (
    <Select
      label={text("progress.group")}
      options={[{ value: everyGroup, label: text("progress.allGroups") }, ...options]}
      value={value}
      onChange={onChange}
    />
  );
}
