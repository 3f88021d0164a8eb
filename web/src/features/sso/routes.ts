/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { integrations, root } from "../../app/frame/layouts.tsx";

export const ssoRoutes = [
  createRoute({
    getParentRoute: () => root,
    path: "sso/start",
    component: lazyRouteComponent(() => import("./attempts/begin-attempt.tsx"), "BeginAttemptPage"),
  }),
  createRoute({
    getParentRoute: () => root,
    path: "sso/finish",
    component: lazyRouteComponent(() => import("./attempts/finish-sign-in.tsx"), "FinishSignInPage"),
  }),
  createRoute({
    getParentRoute: () => integrations,
    path: "sign-in",
    component: lazyRouteComponent(() => import("./providers/list-providers.tsx"), "ProvidersPage"),
  }),
  createRoute({
    getParentRoute: () => integrations,
    path: "sign-in/$providerId",
    component: lazyRouteComponent(() => import("./providers/update-provider.tsx"), "ProviderPage"),
  }),
] as const;
