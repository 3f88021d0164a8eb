/** What people can do with a thread: follow it, close it, share it with the class, join it, pin it or merge it. */

import { Link } from "@tanstack/react-router";
import { useState } from "react";
import type { Thread, ThreadDetail } from "../../client/contract.ts";
import { useCommand } from "../../client/data.ts";
import { IfOpen } from "../../shared/course/if-open.tsx";
import { FormDialog } from "../../shared/form-dialog.tsx";
import { Button } from "../../ui/button.tsx";
import { formFor } from "../../ui/forms/form-for.ts";
import { Menu, type MenuAction } from "../../ui/menu.tsx";
import { Notice } from "../../ui/notice.tsx";
import { type MessageKey, text } from "../../ui/text.ts";
import { CategorySelect, useForumSettings } from "./discussions/settings.tsx";
import { MergeDialog } from "./merge-threads.tsx";
import { withToast } from "./post-actions.tsx";
import "./messages.ts";

const form = formFor("forum.organizeThread", ["categoryId"]);

export interface ThreadActionsProps {
  readonly detail: ThreadDetail;
  readonly mayTeach: boolean;
}

/** Everything here can be undone, so nothing asks for confirmation. */
export function ThreadActions({ detail: { thread, isFollowing }, mayTeach }: ThreadActionsProps) {
  const [dialog, setDialog] = useState<"merge" | "category" | null>(null);
  const same = useCommand("forum.askSameQuestion");
  const follow = useCommand("forum.followThread");
  const actions = useMenuActions(thread, mayTeach, () => setDialog("category"));
  const { threadId, isOwn, isMerged, isSameAsMine } = thread;
  const isQuestion = thread.kind === "question";
  return (
    <>
      {isQuestion && !isOwn && !mayTeach && (
        <Button
          isPending={same.isPending}
          onPress={() =>
            withToast(
              same.run({ threadId, same: !isSameAsMine }),
              text(isSameAsMine ? "thread.notSameDone" : "thread.sameDone"),
            )
          }
        >
          {text(isSameAsMine ? "thread.notSame" : "thread.same")}
        </Button>
      )}
      {!(isQuestion && isOwn) && (
        <Button
          icon="bell"
          isPending={follow.isPending}
          onPress={() =>
            withToast(
              follow.run({ threadId, following: !isFollowing }),
              text(isFollowing ? "forum.unfollowDone" : "forum.followDone"),
            )
          }
        >
          {text(isFollowing ? "forum.unfollow" : "forum.follow")}
        </Button>
      )}
      {isQuestion && mayTeach && !isMerged && (
        <Button onPress={() => setDialog("merge")}>{text("merge.open")}</Button>
      )}
      {actions.length > 0 && <Menu label={text("forum.threadMenu")} actions={actions} />}
      {dialog === "merge" && <MergeDialog thread={thread} onClose={() => setDialog(null)} />}
      {dialog === "category" && <CategoryDialog thread={thread} onClose={() => setDialog(null)} />}
    </>
  );
}

function useMenuActions(thread: Thread, mayTeach: boolean, onChangeCategory: () => void): MenuAction[] {
  const close = useCommand("forum.closeThread");
  const reopen = useCommand("forum.reopenThread");
  const share = useCommand("forum.setThreadVisibility");
  const organize = useCommand("forum.organizeThread");
  const { allowsAnonymous, categories } = useForumSettings(thread.courseId);
  const { threadId, isPinned } = thread;
  const isQuestion = thread.kind === "question";
  const isAsker = isQuestion && thread.isOwn;
  const actions: MenuAction[] = [];
  const offer = (label: MessageKey, done: MessageKey, run: () => Promise<unknown>) =>
    actions.push({ id: label, label: text(label), run: () => withToast(run(), text(done)) });

  if (mayTeach)
    offer(isPinned ? "forum.unpin" : "forum.pin", isPinned ? "forum.unpinDone" : "forum.pinDone", () =>
      organize.run({ threadId, pinned: !isPinned }),
    );
  if (mayTeach && categories.length > 0)
    actions.push({ id: "category", label: text("forum.move"), run: onChangeCategory });
  if (thread.visibility === "class" && (isAsker || (isQuestion && mayTeach)))
    offer("thread.hide", "thread.hidden", () => share.run({ threadId, visibility: "staff" }));
  if (thread.visibility === "staff" && (isAsker || (!isQuestion && mayTeach)) && !thread.isHidden) {
    const shareAs = (anonymous: boolean) => () => share.run({ threadId, visibility: "class", anonymous });
    offer("thread.show", "thread.shown", shareAs(false));
    if (allowsAnonymous && isQuestion) offer("thread.showAnonymously", "thread.shown", shareAs(true));
  }
  if ((isAsker || mayTeach) && !thread.isMerged) {
    if (thread.state === "closed") offer("thread.reopen", "thread.reopened", () => reopen.run({ threadId }));
    else offer("thread.close", "thread.closed", () => close.run({ threadId }));
  }
  return actions;
}

function CategoryDialog({ thread, onClose }: { readonly thread: Thread; readonly onClose: () => void }) {
  const { courseId, threadId } = thread;
  const { categories } = useForumSettings(courseId);
  const [categoryId, setCategoryId] = useState(
    categories.find((each) => each.categoryId === thread.categoryId)?.categoryId,
  );
  return (
    <FormDialog
      form={form}
      title={text("forum.move")}
      draft={`category:${threadId}`}
      given={{ threadId }}
      onClose={onClose}
    >
      <CategorySelect
        {...form.field("categoryId")}
        courseId={courseId}
        value={categoryId}
        onChange={setCategoryId}
      />
    </FormDialog>
  );
}

/** Says if the question was merged, or which ones were merged into it. */
export function MergedNotice({ detail: { thread, merged }, mayTeach }: ThreadActionsProps) {
  const unmerge = useCommand("forum.unmergeThread");
  const { courseId, threadId, isMerged, mergedInto } = thread;
  if (isMerged)
    return (
      <Notice>
        <p>{text(mayTeach ? "merge.isMergedStaff" : "merge.isMerged")}</p>
        <div className="row">
          {mergedInto !== null && (
            <Link to="/courses/$courseId/forum/$threadId" params={{ courseId, threadId: mergedInto }}>
              {text("merge.toTarget")}
            </Link>
          )}
          {mayTeach && (
            <IfOpen>
              <Button
                isPending={unmerge.isPending}
                onPress={() => withToast(unmerge.run({ threadId }), text("merge.undone"))}
              >
                {text("merge.undo")}
              </Button>
            </IfOpen>
          )}
        </div>
      </Notice>
    );
  if (merged.length === 0) return null;
  return (
    <Notice>
      <p>{text("merge.holds", { count: merged.length })}</p>
      <ul>
        {merged.map((each) => (
          <li key={each.threadId}>
            <Link to="/courses/$courseId/forum/$threadId" params={{ courseId, threadId: each.threadId }}>
              {each.title}
            </Link>{" "}
            <span className="faint">{each.asker.name}</span>
          </li>
        ))}
      </ul>
    </Notice>
  );
}
