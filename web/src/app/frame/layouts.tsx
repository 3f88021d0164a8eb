/** What a page can be shown in. Each route names one of these as its parent. */

import { createRootRoute, createRoute, Link, lazyRouteComponent, Outlet } from "@tanstack/react-router";
import { useEffect } from "react";
import { CourseHeader } from "../../features/courses/places/course-header.tsx";
import { Gate } from "../../shared/gate/gate.tsx";
import { text } from "../../ui/text.ts";
import { Frame } from "./frame.tsx";

/** Pages for people who aren't signed in. */
export const root = createRootRoute({ component: Outlet, notFoundComponent: Lost });

/** Pages next to the menu. */
export const frame = createRoute({ getParentRoute: () => root, id: "frame", component: Frame });

/** Pages of a course that fill the screen below its header, such as the reader. */
export const desk = createRoute({ getParentRoute: () => frame, id: "desk", component: Desk });

/** Pages of normal width. In a course, they get its header. */
export const column = createRoute({ getParentRoute: () => frame, id: "column", component: Column });

/** Pages in the tabs of a course. The course's name is their heading. */
export const course = createRoute({
  getParentRoute: () => column,
  path: "courses/$courseId",
  component: lazyRouteComponent(() => import("../../features/courses/course/get-course.tsx"), "CoursePage"),
});

/** The admin pages that connect the school to other systems. "Integrations" is their heading. */
export const integrations = createRoute({
  getParentRoute: () => column,
  path: "integrations",
  component: lazyRouteComponent(() => import("./integrations.tsx"), "IntegrationsPage"),
});

function Desk() {
  return (
    <>
      <CourseHeader isWide />
      <Outlet />
    </>
  );
}

function Column() {
  return (
    <>
      <CourseHeader />
      <div className="page">
        <Outlet />
      </div>
    </>
  );
}

function Lost() {
  const title = text("lost.title");
  useEffect(() => {
    document.title = `${title} · Lyceum`;
  }, [title]);
  return (
    <Gate>
      <h1>{title}</h1>
      <p className="soft">{text("lost.hint")}</p>
      <Link to="/" className="button" data-look="primary">
        {text("lost.home")}
      </Link>
    </Gate>
  );
}
