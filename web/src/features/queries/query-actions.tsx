/** What people can do with a thread: follow it, close it, share it with the class, join it, pin it or merge it. */

import { Link } from "@tanstack/react-router";
import { useState } from "react";
import type { Query, QueryThread } from "../../client/contract.ts";
import { useCommand } from "../../client/data.ts";
import { IfOpen } from "../../shared/course/if-open.tsx";
import { FormDialog } from "../../shared/form-dialog.tsx";
import { Button } from "../../ui/button.tsx";
import { Menu, type MenuAction } from "../../ui/menu.tsx";
import { Notice } from "../../ui/notice.tsx";
import { type MessageKey, text } from "../../ui/text.ts";
import { CategorySelect, useForumSettings } from "./forum/settings.tsx";
import { MergeDialog } from "./merge-queries.tsx";
import { withToast } from "./post-actions.tsx";
import "./messages.ts";

export interface QueryActionsProps {
  readonly thread: QueryThread;
  readonly mayTeach: boolean;
}

/** Everything here can be undone, so nothing asks for confirmation. */
export function QueryActions({ thread: { query, isFollowing }, mayTeach }: QueryActionsProps) {
  const [dialog, setDialog] = useState<"merge" | "category" | null>(null);
  const same = useCommand("queries.askSameQuery");
  const follow = useCommand("queries.followQuery");
  const actions = useMenuActions(query, mayTeach, () => setDialog("category"));
  const { queryId, isOwn, isMerged, isSameAsMine } = query;
  const isQuestion = query.kind === "question";
  return (
    <>
      {isQuestion && !isOwn && !mayTeach && (
        <Button
          isPending={same.isPending}
          onPress={() =>
            withToast(
              same.run({ queryId, same: !isSameAsMine }),
              text(isSameAsMine ? "query.notSameDone" : "query.sameDone"),
            )
          }
        >
          {text(isSameAsMine ? "query.notSame" : "query.same")}
        </Button>
      )}
      {!(isQuestion && isOwn) && (
        <Button
          icon="bell"
          isPending={follow.isPending}
          onPress={() =>
            withToast(
              follow.run({ queryId, following: !isFollowing }),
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
      {dialog === "merge" && <MergeDialog query={query} onClose={() => setDialog(null)} />}
      {dialog === "category" && <CategoryDialog query={query} onClose={() => setDialog(null)} />}
    </>
  );
}

function useMenuActions(query: Query, mayTeach: boolean, onChangeCategory: () => void): MenuAction[] {
  const close = useCommand("queries.closeQuery");
  const reopen = useCommand("queries.reopenQuery");
  const share = useCommand("queries.setQueryVisibility");
  const organize = useCommand("queries.organizeQuery");
  const { allowsAnonymous, categories } = useForumSettings(query.courseId);
  const { queryId, isPinned } = query;
  const isQuestion = query.kind === "question";
  const isAsker = isQuestion && query.isOwn;
  const actions: MenuAction[] = [];
  const offer = (label: MessageKey, done: MessageKey, run: () => Promise<unknown>) =>
    actions.push({ id: label, label: text(label), run: () => withToast(run(), text(done)) });

  if (mayTeach)
    offer(isPinned ? "forum.unpin" : "forum.pin", isPinned ? "forum.unpinDone" : "forum.pinDone", () =>
      organize.run({ queryId, pinned: !isPinned }),
    );
  if (mayTeach && categories.length > 0)
    actions.push({ id: "category", label: text("forum.move"), run: onChangeCategory });
  if (query.visibility === "class" && (isAsker || (isQuestion && mayTeach)))
    offer("query.hide", "query.hidden", () => share.run({ queryId, visibility: "staff" }));
  if (query.visibility === "staff" && isAsker && !query.isHidden) {
    const shareAs = (anonymous: boolean) => () => share.run({ queryId, visibility: "class", anonymous });
    offer("query.show", "query.shown", shareAs(false));
    if (allowsAnonymous) offer("query.showAnonymously", "query.shown", shareAs(true));
  }
  if ((isAsker || mayTeach) && !query.isMerged) {
    if (query.state === "closed") offer("query.reopen", "query.reopened", () => reopen.run({ queryId }));
    else offer("query.close", "query.closed", () => close.run({ queryId }));
  }
  return actions;
}

function CategoryDialog({ query, onClose }: { readonly query: Query; readonly onClose: () => void }) {
  const { run } = useCommand("queries.organizeQuery");
  const { courseId, queryId } = query;
  const { categories } = useForumSettings(courseId);
  const [categoryId, setCategoryId] = useState(
    categories.find((each) => each.categoryId === query.categoryId)?.categoryId,
  );
  return (
    <FormDialog
      title={text("forum.move")}
      draft={`category:${queryId}`}
      onSubmit={(_fields, key) => run({ queryId, categoryId: categoryId ?? null }, key)}
      onClose={onClose}
    >
      <CategorySelect courseId={courseId} value={categoryId} onChange={setCategoryId} />
    </FormDialog>
  );
}

/** Says if the question was merged, or which ones were merged into it. */
export function MergedNotice({ thread: { query, merged }, mayTeach }: QueryActionsProps) {
  const unmerge = useCommand("queries.unmergeQuery");
  const { courseId, queryId, isMerged, mergedInto } = query;
  if (isMerged)
    return (
      <Notice>
        <p>{text(mayTeach ? "merge.isMergedStaff" : "merge.isMerged")}</p>
        <div className="row">
          {mergedInto !== null && (
            <Link to="/courses/$courseId/queries/$queryId" params={{ courseId, queryId: mergedInto }}>
              {text("merge.toTarget")}
            </Link>
          )}
          {mayTeach && (
            <IfOpen>
              <Button
                isPending={unmerge.isPending}
                onPress={() => withToast(unmerge.run({ queryId }), text("merge.undone"))}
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
          <li key={each.queryId}>
            <Link to="/courses/$courseId/queries/$queryId" params={{ courseId, queryId: each.queryId }}>
              {each.title}
            </Link>{" "}
            <span className="faint">{each.asker.name}</span>
          </li>
        ))}
      </ul>
    </Notice>
  );
}
