/** What people can do with any post: find it helpful, report it, or hide it. */
import { useState } from "react";
import type { Course } from "../../client/contract.ts";
import { useCommand } from "../../client/data.ts";
import { isOpen } from "../../shared/course/course-context.ts";
import { ReportDialog } from "../../shared/moderation/report-dialog.tsx";
import { Button } from "../../ui/button.tsx";
import { Menu } from "../../ui/menu.tsx";
import { text } from "../../ui/text.ts";
import { reasonOf, toast } from "../../ui/toast.tsx";
import "./messages.ts";

/** For commands without a form: says `done` if it works, and otherwise why not. */
export function withToast(running: Promise<unknown>, done?: string): void {
  running.then(
    () => done !== undefined && toast(done),
    (error: unknown) => toast(reasonOf(error)),
  );
}

interface VoteButtonProps {
  readonly address: { readonly threadId: string; readonly replyId?: string };
  readonly post: { readonly voteCount: number; readonly hasVoted: boolean; readonly isOwn: boolean };
  readonly isReadOnly: boolean;
}

export function VoteButton({
  address,
  post: { voteCount: count, hasVoted, isOwn },
  isReadOnly,
}: VoteButtonProps) {
  const { run } = useCommand("forum.voteForPost");
  if (isOwn || isReadOnly)
    return count > 0 && <span className="faint post-votes">{text("forum.foundHelpful", { count })}</span>;
  return (
    <Button
      look="quiet"
      icon="helpful"
      aria-pressed={hasVoted}
      onPress={() => withToast(run({ ...address, voted: !hasVoted }))}
    >
      {count === 0 ? text("forum.helpful") : text("forum.helpfulCount", { count })}
    </Button>
  );
}

interface ModerationMenuProps {
  readonly course: Course;
  readonly kind: "thread" | "reply";
  readonly id: string;
  readonly post: { readonly isOwn: boolean; readonly isHidden: boolean };
}

export function ModerationMenu({ course, kind, id, post: { isOwn, isHidden } }: ModerationMenuProps) {
  const { courseId } = course;
  const [isReporting, setReporting] = useState(false);
  const { run } = useCommand("moderation.hideContent");
  if (isOwn || !isOpen(course)) return null;
  const hide = {
    id: "hide",
    label: text(isHidden ? "forum.unhide" : "forum.hide"),
    run: () =>
      withToast(
        run({ courseId, kind, contentId: id, hidden: !isHidden }),
        text(isHidden ? "forum.unhideDone" : "forum.hideDone"),
      ),
  };
  const report = { id: "report", label: text("forum.report"), run: () => setReporting(true) };
  return (
    <>
      <Menu label={text("forum.postMenu")} actions={course.mayTeach ? [hide, report] : [report]} />
      {isReporting && (
        <ReportDialog courseId={courseId} kind={kind} id={id} onClose={() => setReporting(false)} />
      )}
    </>
  );
}
