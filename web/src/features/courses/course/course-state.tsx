/** Shows if a course is a draft or archived. */
import type { Course } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { Badge } from "../../../ui/elements.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../messages.ts";

export function StateBadge({ state }: { readonly state: Course["state"] }) {
  if (state === "published") return null;
  return (
    <Badge {...(state === "draft" ? { tone: "warm" as const } : {})}>{text(`life.state.${state}`)}</Badge>
  );
}

export function StateNotice({ course }: { readonly course: Course }) {
  const publish = useCommand("courses.publishCourse");
  const { courseId, state, mayManage } = course;
  // Every page of an archived course already has a banner.
  if (state !== "draft") return null;
  return (
    <Notice tone="warm" title={text("life.draftTitle")}>
      <p>{text("life.draftHint")}</p>
      <ErrorNotice error={publish.error} />
      {mayManage && (
        <div>
          <Button
            isPending={publish.isPending}
            onPress={() =>
              publish.run({ courseId }).then(
                () => toast(text("life.published")),
                () => {},
              )
            }
          >
            {text("life.publish")}
          </Button>
        </div>
      )}
    </Notice>
  );
}
