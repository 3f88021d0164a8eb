/** The addresses of games in the app. Playing and hosting happen under `/play`: see `play/entry.tsx`. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column } from "../../app/frame/layouts.tsx";

export const gamesRoutes = [
  createRoute({
    getParentRoute: () => column,
    path: "games",
    component: lazyRouteComponent(() => import("./game/list-games.tsx"), "AllGamesPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/quizzes/games/$gameId",
    component: lazyRouteComponent(() => import("./game/get-game.tsx"), "GamePage"),
  }),
] as const;
