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
import { dateTimeText, EmptyState, PageHead, relativeText } from "../../ui/elements.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Segments } from "../../ui/segments.tsx";
import { labelOf, text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import "./messages.ts";
import "./notifications.css";

type Notification = ReadOutput<"notifications.listNotifications">["items"][number];

export function NotificationsPage() {
  const [unread, setUnread] = useState(false);
  const list = usePages("notifications.listNotifications", { unread });
  const count = useRead("notifications.countNotifications", {});
  return (
    <>
      <PageHead
        title={text("notifications.title")}
        actions={
          <Link to="/notifications/preferences" className="button" data-look="plain">
            <Icon name="settings" />
            {text("notifications.preferences")}
          </Link>
        }
      />
      <div className="stack">
        <div className="row row-apart">
          <Segments
            label={text("show")}
            options={[
              { value: "all", label: text("notifications.all") },
              { value: "unread", label: text("notifications.unread") },
            ]}
            value={unread ? "unread" : "all"}
            onChange={(value) => setUnread(value === "unread")}
          />
          {(count.data?.unread ?? 0) > 0 && <MarkAll />}
        </div>
        <Paged of={list}>
          {(notifications: readonly Notification[]) =>
            notifications.length === 0 ? (
              <EmptyState
                icon="bell"
                title={text(unread ? "notifications.emptyUnread" : "notifications.empty")}
                {...(unread ? {} : { hint: text("notifications.emptyText") })}
              />
            ) : (
              <ul className="list" aria-label={text("notifications.list")}>
                {notifications.map((notification) => (
                  <NotificationRow key={notification.notificationId} notification={notification} />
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
  const { run, isPending } = useCommand("notifications.markNotificationsRead");
  async function markAll() {
    let count = 0;
    for (let remaining = true; remaining;) {
      const marked = await run({});
      count += marked.marked;
      remaining = marked.remaining;
    }
    toast(text("notifications.marked", { count }));
  }
  return (
    <Button look="quiet" icon="check" isPending={isPending} onPress={() => void markAll()}>
      {text("markAllRead")}
    </Button>
  );
}

function NotificationRow({ notification }: { readonly notification: Notification }) {
  const { run } = useCommand("notifications.markNotificationsRead");
  const { notificationId, kind, course, title, path, due, createdAt, readAt } = notification;
  const open = () => {
    if (readAt === null) void run({ notificationIds: [notificationId] });
  };
  const lines = (
    <span className="notice-title">
      {readAt === null && <span className="visually-hidden">{text("notifications.isUnread")} </span>}
      <span className="notification-kind">{labelOf(`notifications.kind.${kind}`)}: </span>
      <bdi>{title ?? text("notifications.gone")}</bdi>
    </span>
  );
  return (
    <li className="list-row notification-row" {...(readAt === null ? { "data-unread": "" } : {})}>
      <span className="notification-icon">
        <Icon name={notificationKinds.get(kind)?.icon ?? "bell"} />
      </span>
      <span className="grow">
        {path === null ? (
          <span className="notification-lines">{lines}</span>
        ) : (
          <PlaceLink href={path} className="notification-lines" onClick={open}>
            {lines}
          </PlaceLink>
        )}
        <span className="faint">
          {course.code !== "" && `${course.code} · `}
          <time dateTime={new Date(createdAt).toISOString()} title={dateTimeText(createdAt)}>
            {relativeText(createdAt)}
          </time>
          {due !== null && ` · ${text("notifications.dueAt", { when: dateTimeIn(due.at, due.timeZone) })}`}
        </span>
      </span>
      <Why kind={kind} />
    </li>
  );
}

function Why({ kind }: { readonly kind: Notification["kind"] }) {
  return (
    <DialogTrigger>
      <IconButton icon="more" label={text("notifications.why")} />
      <Popover className="popover notification-why">
        <Dialog aria-label={text("notifications.why")} className="stack-tight">
          <p>{labelOf(`notifications.reason.${kind}`)}</p>
          <Link to="/notifications/preferences">{text("notifications.changeWhy")}</Link>
        </Dialog>
      </Popover>
    </DialogTrigger>
  );
}
