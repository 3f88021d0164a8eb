/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column, course } from "../../app/frame/layouts.tsx";

/** `slide` counts from 1. */
function slideIn({ slide }: Record<string, unknown>): { slide?: number } {
  return { slide: Number.isInteger(Number(slide)) ? Math.max(1, Number(slide)) : 1 };
}

export const slidesRoutes = [
  createRoute({
    getParentRoute: () => course,
    path: "slides",
    component: lazyRouteComponent(() => import("./deck/list-decks.tsx"), "DecksPage"),
  }),
  createRoute({
    getParentRoute: () => course,
    path: "slides/new",
    component: lazyRouteComponent(() => import("./deck/create-deck.tsx"), "NewDeckPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/slides/$deckId",
    validateSearch: slideIn,
    component: lazyRouteComponent(() => import("./deck/get-deck.tsx"), "DeckPage"),
  }),
  createRoute({
    getParentRoute: () => course,
    path: "slides/$deckId/present",
    validateSearch: slideIn,
    component: lazyRouteComponent(() => import("./presenter/presenter.tsx"), "PresenterPage"),
  }),
] as const;
