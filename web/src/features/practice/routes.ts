/** The addresses of practice. Rounds, flashcards and the onboarding fill the screen. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { course, frame } from "../../app/frame/layouts.tsx";
import type { StartAddress } from "../../shared/practice/round-link.tsx";

export const practiceRoutes = [
  createRoute({
    getParentRoute: () => course,
    path: "guide",
    validateSearch: ({ module }: Readonly<Record<string, unknown>>): { module?: string } =>
      typeof module === "string" ? { module } : {},
    component: lazyRouteComponent(() => import("./guide/page.tsx"), "GuidePage"),
  }),
  createRoute({
    getParentRoute: () => course,
    path: "practice",
    component: lazyRouteComponent(() => import("./study/get-study.tsx"), "StudyPage"),
  }),
  createRoute({
    getParentRoute: () => frame,
    path: "courses/$courseId/practice/start",
    validateSearch: ({ kind, skill }: Readonly<Record<string, unknown>>): StartAddress => ({
      ...(kind === "placement" || kind === "test_out" ? { kind } : {}),
      ...(typeof skill === "string" ? { skill } : {}),
    }),
    component: lazyRouteComponent(() => import("./rounds/start-round.tsx"), "StartRoundPage"),
  }),
  createRoute({
    getParentRoute: () => frame,
    path: "courses/$courseId/practice/rounds/$roundId",
    component: lazyRouteComponent(() => import("./rounds/get-round.tsx"), "RoundPage"),
  }),
  createRoute({
    getParentRoute: () => frame,
    path: "courses/$courseId/practice/cards",
    validateSearch: ({ skill }: Readonly<Record<string, unknown>>): { skill?: string } =>
      typeof skill === "string" ? { skill } : {},
    component: lazyRouteComponent(() => import("./flashcards/get-cards.tsx"), "FlashcardsPage"),
  }),
  createRoute({
    getParentRoute: () => frame,
    path: "goals",
    component: lazyRouteComponent(() => import("./path/set-profile.tsx"), "GoalsPage"),
  }),
] as const;
