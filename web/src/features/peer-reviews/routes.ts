/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column, desk } from "../../app/frame/layouts.tsx";

const pages = () => import("./get-review-round.tsx");

export const peerReviewsRoutes = [
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/assignments/$assignmentId/peer-review",
    component: lazyRouteComponent(pages, "AssignmentRoundPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/peer-review/$roundId",
    component: lazyRouteComponent(pages, "RoundPage"),
  }),
  createRoute({
    getParentRoute: () => desk,
    path: "courses/$courseId/reviews/$reviewId",
    component: lazyRouteComponent(() => import("./get-review.tsx"), "ReviewPage"),
  }),
] as const;
