/** The frame of every page: menus, banners and messages. */

import { Link, Outlet, useParams } from "@tanstack/react-router";
import { Fragment, useEffect, useState, useSyncExternalStore } from "react";
import { CallError, command } from "../../client/client.ts";
import { connection, onConnection } from "../../client/connection.ts";
import { usePages, useRead } from "../../client/data.ts";
import { openDraftsOf } from "../../client/drafts.ts";
import { OfflineBanner } from "../../client/offline/banner.tsx";
import { useDevice, useIsOffline } from "../../client/offline/use-device.ts";
import { renewInMs } from "../../client/session.ts";
import { hueOf } from "../../features/courses/course/spine.tsx";
import { PlaceLinks } from "../../features/courses/places/place-links.tsx";
import { mainPlaces } from "../../features/courses/places/places.ts";
import { useCoursePlaces } from "../../features/courses/places/use-places.ts";
import { usePush } from "../../features/notifications/use-push.ts";
import { countMax, useReadNotifications } from "../../features/notifications/use-read-notifications.ts";
import { TutorDock } from "../../features/tutor/chat/dock.tsx";
import { ArchivedBanner } from "../../shared/course/if-open.tsx";
import { lazyPart } from "../../shared/lazy-part.ts";
import { Avatar, Skeleton } from "../../ui/elements.tsx";
import { Icon, type IconName } from "../../ui/icon.tsx";
import { SchoolMark } from "../../ui/mark.tsx";
import { type MessageKey, text } from "../../ui/text.ts";
import { Toasts } from "../../ui/toast.tsx";
import { DemoBanner } from "./demo-banner.tsx";
import { GradeQuestion } from "./grade-question.tsx";
import { useKeptFocus } from "./kept-focus.ts";
import { Loaded } from "./loaded.tsx";
import { LockedBanner } from "./locked-banner.tsx";
import { type Me, MeContext, useMe } from "./me.ts";
import { otherNodes, rememberNodes } from "./other-nodes.ts";
import { Palette } from "./palette/palette.tsx";
import { PaletteButton } from "./palette/palette-button.tsx";
import { SecondStepBanner } from "./second-step-banner.tsx";
import { SignInAgain } from "./sign-in-again.tsx";
import { useLanguage } from "./use-language.ts";

const ClosedSchool = lazyPart(async () => (await import("./closed-school.tsx")).ClosedSchool);
const ClosedBanner = lazyPart(async () => (await import("./closed-school.tsx")).ClosedBanner);
const ViewBanner = lazyPart(async () => (await import("./view-banner.tsx")).ViewBanner);
const ExamBanner = lazyPart(
  async () => (await import("../../features/quizzes/exams/exam-banner.tsx")).ExamBanner,
);

const courseLinksMax = 12;
const otherNodesMax = 4;
const phoneItemsMax = 6;
/** Browsers fire timers with a longer delay immediately. */
const timerMsMax = 2 ** 31 - 1;

export function Frame() {
  const whoAmI = useRead("identity.whoAmI", {});
  const school = useRead("identity.getSchool", {});
  const data =
    whoAmI.data !== undefined && school.data !== undefined
      ? { ...whoAmI.data, school: school.data }
      : undefined;
  const error = whoAmI.error ?? school.error;
  const refetch = () => Promise.all([whoAmI.refetch(), school.refetch()]);
  if (data === undefined)
    return (
      <main className="page">
        {error === null ? (
          <Skeleton lines={5} />
        ) : (
          <Loaded of={{ data, error, refetch: refetch as never }}>{() => null}</Loaded>
        )}
      </main>
    );
  if (data.school.closedSince !== null && !data.roles.includes("admin")) return <ClosedSchool />;
  return (
    <MeContext value={data}>
      {/* The key resets the page when another person signs in or someone starts viewing as them. */}
      <FrameOf key={`${data.person.id} ${data.view === null}`} me={data} />
    </MeContext>
  );
}

function FrameOf({ me }: { readonly me: Me }) {
  // Must run before any form reads its draft.
  useState(() => openDraftsOf(me.view === null ? me.person.id : null));
  useLanguage(me);
  useRenewal(me);
  useNodes();
  useKeptFocus();
  useReadNotifications(me.view !== null);
  usePush(me);
  useDevice(me);
  return (
    <div className="frame">
      <a className="skip-link" href="#main">
        {text("skip")}
      </a>
      <header className="rail">
        <Link to="/" className="brand">
          <SchoolMark school={me.school} />
          <bdi className="nav-name">{me.school.name}</bdi>
        </Link>
        <PaletteButton />
        <nav className="nav" aria-label={text("nav.main")}>
          <SchoolLinks items={railItems(me)} className="nav-link" />
        </nav>
        <CourseLinks />
        <div className="rail-foot">
          <Link to="/account" className="nav-link">
            <Avatar name={me.person.name} />
            <bdi className="person-text nav-name">{me.person.name}</bdi>
            <span className="visually-hidden">{text("nav.account")}</span>
          </Link>
        </div>
      </header>
      <div>
        <DemoBanner />
        {me.view !== null && <ViewBanner />}
        {me.school.closedSince !== null && <ClosedBanner closedSince={me.school.closedSince} />}
        <SecondStepBanner />
        <LockedBanner />
        <PausedBanner />
        <ConnectionBanner />
        <ArchivedBanner />
        <main id="main" tabIndex={-1}>
          <Outlet />
        </main>
      </div>
      <TutorDock />
      <BottomMenu />
      <Palette />
      <Toasts />
      <GradeQuestion />
      <SignInAgain />
    </div>
  );
}

/** The menu at the bottom, which only phones show. In a course, it links to the course's pages. */
function BottomMenu() {
  const me = useMe();
  const places = useCoursePlaces();
  return (
    <nav className="bar" aria-label={text("nav.bar")}>
      {places === null ? (
        <SchoolLinks items={phoneItems(me)} className="bar-link" />
      ) : (
        <PlaceLinks of={places} places={mainPlaces} className="bar-link" />
      )}
    </nav>
  );
}

function SchoolLinks(props: { readonly items: readonly NavigationItem[]; readonly className: string }) {
  const { items, className } = props;
  return items.map(({ to, icon, label }) => (
    <Link key={to} to={to} className={className} activeOptions={{ exact: to === "/", includeSearch: false }}>
      <Icon name={icon} />
      {text(label)}
      {to === "/notifications" && <UnreadCount />}
    </Link>
  ));
}

interface NavigationItem {
  readonly to: "/" | "/courses" | "/calendar" | "/forum" | "/notifications" | "/people" | "/school";
  readonly icon: IconName;
  readonly label: MessageKey;
}

function schoolItems(me: Me): readonly NavigationItem[] {
  const items: NavigationItem[] = [
    { to: "/", icon: "home", label: "nav.home" },
    { to: "/courses", icon: "book", label: "nav.courses" },
    { to: "/calendar", icon: "calendar", label: "nav.calendar" },
    { to: "/forum", icon: "thread", label: "nav.forum" },
    { to: "/notifications", icon: "bell", label: "nav.notifications" },
  ];
  if (me.roles.includes("admin"))
    items.push(
      { to: "/people", icon: "people", label: "nav.people" },
      { to: "/school", icon: "school", label: "nav.school" },
    );
  return items;
}

/** The menu lists the person's courses by name, so only admins need the page with all courses. */
function railItems(me: Me): readonly NavigationItem[] {
  return schoolItems(me).filter(({ to }) => to !== "/courses" || me.roles.includes("admin"));
}

/** A phone only has room for 6 items. Admins have 7, and can open the calendar from their home page. */
function phoneItems(me: Me): readonly NavigationItem[] {
  const items = schoolItems(me);
  return items.length <= phoneItemsMax ? items : items.filter(({ to }) => to !== "/calendar");
}

function UnreadCount() {
  const count = useRead("notifications.countNotifications", {}).data?.unread ?? 0;
  if (count === 0) return null;
  return (
    <span className="nav-count">
      <span aria-hidden="true">{count < countMax ? count : `${countMax - 1}+`}</span>
      <span className="visually-hidden">{text("nav.unread", { count })}</span>
    </span>
  );
}

function CourseLinks() {
  const courses = usePages("courses.listCourses", {});
  const shown = courses.data?.pages[0]?.items.slice(0, courseLinksMax) ?? [];
  const { person } = useMe();
  const openId = useParams({ strict: false, select: ({ courseId }) => courseId });
  if (shown.length === 0) return null;
  return (
    <nav className="nav" aria-label={text("nav.courses")} key={person.id}>
      <p className="nav-title">{text("nav.courses")}</p>
      {shown.map((course) => (
        <Link
          key={course.courseId}
          to="/courses/$courseId/home"
          params={{ courseId: course.courseId }}
          className="nav-link"
          aria-current={course.courseId === openId ? "true" : undefined}
        >
          <span className="nav-spine" style={{ background: `var(--hue-${hueOf(course.code)})` }} />
          <bdi className="nav-name">{course.title}</bdi>
        </Link>
      ))}
    </nav>
  );
}

/**
 * The banner during an exam in a room. Only such an exam blocks the list of courses, so that read's error tells us without an
 * extra request.
 */
function PausedBanner() {
  const { error } = usePages("courses.listCourses", {});
  return error instanceof CallError && error.code === "closed_book" && <ExamBanner />;
}

function ConnectionBanner() {
  const state = useSyncExternalStore(onConnection, connection);
  const isOffline = useIsOffline();
  return (
    <div role="status">
      <OfflineBanner>
        <OtherNodes />
      </OfflineBanner>
      {state !== "fine" && !isOffline && (
        <p className="connection">
          {text(`connection.${state}`)}
          {(state === "moved" || state === "lost") && <OtherNodes />}
        </p>
      )}
    </div>
  );
}

/** Links to this page on other nodes, because this one may not answer after a reload. */
function OtherNodes() {
  return otherNodes()
    .slice(0, otherNodesMax)
    .map((origin) => (
      <Fragment key={origin}>
        {" "}
        <a href={`${origin}${location.pathname}${location.search}`}>
          {text("connection.goOn", { host: new URL(origin).host })}
        </a>
      </Fragment>
    ));
}

/** Remembers the other nodes while this one still answers. */
function useNodes(): void {
  const cluster = useRead("cluster.getLeader", {});
  const nodes = cluster.data?.nodes;
  useEffect(() => {
    if (nodes !== undefined) rememberNodes(nodes.flatMap(({ httpUrl }) => httpUrl ?? []));
  }, [nodes]);
}

function useRenewal({ session }: Me): void {
  const expiresAt = session?.expiresAt ?? null;
  useEffect(() => {
    if (expiresAt === null) return;
    const pause = Math.min(renewInMs(expiresAt, Date.now()), timerMsMax);
    const timer = setTimeout(() => {
      // If this fails, the next call fails too, and the person signs in again.
      command("identity.renewSession", {}).catch(() => undefined);
    }, pause);
    return () => clearTimeout(timer);
  }, [expiresAt]);
}
