/** The person's notifications. Opening one marks it as read. */
import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { Dialog, DialogTrigger } from "react-aria-components/Dialog";
import { Popover } from "react-aria-components/Popover";
import { Paged } from "../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../client/contract.ts";
import { useCommand, usePages, useRead } from "../../client/data.ts";
import { dateTimeIn } from "../../shared/dates/course-dates.ts";
import { notificationKinds } from "../../shared/features.ts";
import { PlaceLink } from "../../shared/links/place-link.tsx";
import { Button, IconButton } from "../../ui/button.tsx";
import { Icon } from "../../ui/icon.tsx";
import { dateTimeText, EmptyState, PageHead, relativeText } from "../../ui/elements.tsx";
import { Segments } from "../../ui/segments.tsx";
import { labelOf, text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import "./messages.ts";
import "./notices.css";

type Notice = ReadOutput<"notices.listNotices">["items"][number];

export function NoticesPage() {
  const [unread, setUnread] = useState(false);
  const list = usePages("notices.listNotices", { unread });
  const count = useRead("notices.countNotices", {});
  return (
    <>
      <PageHead
        title={text("notices.title")}
        actions={
          <Link to="/notices/preferences" className="button" data-look="plain">
            <Icon name="settings" />
            {text("notices.preferences")}
          </Link>
        }
      />
      <div className="stack">
        <div className="row row-apart">
          <Segments
            label={text("show")}
            options={[
              { value: "all", label: text("notices.all") },
              { value: "unread", label: text("notices.unread") },
            ]}
            value={unread ? "unread" : "all"}
            onChange={(value) => setUnread(value === "unread")}
          />
          {(count.data?.unread ?? 0) > 0 && <MarkAll />}
        </div>
        <Paged of={list}>
          {(notices: readonly Notice[]) =>
            notices.length === 0 ? (
              <EmptyState
                icon="bell"
                title={text(unread ? "notices.emptyUnread" : "notices.empty")}
                {...(unread ? {} : { hint: text("notices.emptyText") })}
              />
            ) : (
              <ul className="list" aria-label={text("notices.list")}>
                {notices.map((notice) => (
                  <NoticeRow key={notice.noticeId} notice={notice} />
                ))}
              </ul>
            )
          }
        </Paged>
      </div>
    </>
  );
}

function MarkAll() {
  const { run, isPending } = useCommand("notices.markNoticesRead");
  async function markAll() {
    let count = 0;
    for (let remaining = true; remaining; ) {
      const marked = await run({});
      count += marked.marked;
      remaining = marked.remaining;
    }
    toast(text("notices.marked", { count }));
  }
  return (
    <Button look="quiet" icon="check" isPending={isPending} onPress={() => void markAll()}>
      {text("markAllRead")}
    </Button>
  );
}

function NoticeRow({ notice }: { readonly notice: Notice }) {
  const { run } = useCommand("notices.markNoticesRead");
  const { noticeId, kind, course, title, path, due, createdAt, readAt } = notice;
  const open = () => {
    if (readAt === null) void run({ noticeIds: [noticeId] });
  };
  const lines = (
    <span className="notice-title">
      {readAt === null && <span className="visually-hidden">{text("notices.isUnread")} </span>}
      <span className="notice-kind">{labelOf(`notices.kind.${kind}`)}: </span>
      <bdi>{title ?? text("notices.gone")}</bdi>
    </span>
  );
  return (
    <li className="list-row notice-row" {...(readAt === null ? { "data-unread": "" } : {})}>
      <span className="notice-icon">
        <Icon name={notificationKinds.get(kind)?.icon ?? "bell"} />
      </span>
      <span className="grow">
        {path === null ? (
          <span className="notice-lines">{lines}</span>
        ) : (
          <PlaceLink href={path} className="notice-lines" onClick={open}>
            {lines}
          </PlaceLink>
        )}
        <span className="faint">
          {course.code !== "" && `${course.code} · `}
          <time dateTime={new Date(createdAt).toISOString()} title={dateTimeText(createdAt)}>
            {relativeText(createdAt)}
          </time>
          {due !== null && ` · ${text("notices.dueAt", { when: dateTimeIn(due.at, due.timeZone) })}`}
        </span>
      </span>
      <Why kind={kind} />
    </li>
  );
}

function Why({ kind }: { readonly kind: Notice["kind"] }) {
  return (
    <DialogTrigger>
      <IconButton icon="more" label={text("notices.why")} />
      <Popover className="popover notice-why">
        <Dialog aria-label={text("notices.why")} className="stack-tight">
          <p>{labelOf(`notices.reason.${kind}`)}</p>
          <Link to="/notices/preferences">{text("notices.changeWhy")}</Link>
        </Dialog>
      </Popover>
    </DialogTrigger>
  );
}
