/** All pages by address. A page's code loads when it's opened, or when the pointer is over a link to it. */

import { type AnyRoute, createRoute, createRouter } from "@tanstack/react-router";
import { PageHead, Skeleton } from "../../ui/elements.tsx";
import { ErrorNotice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { featureRoutes } from "./feature-routes.ts";
import { Home } from "./home.tsx";
import { column, course, desk, frame, integrations, root } from "./layouts.tsx";

const home = createRoute({ getParentRoute: () => column, path: "/", component: Home });

const routes = [frame, desk, column, course, integrations, home, ...featureRoutes] as const;

// The types of links only need the list. The router needs each route below its parent.
const routeTree = root.addChildren(routes);
const all: readonly AnyRoute[] = routes;
for (const parent of new Set<AnyRoute>(all.map(({ options }) => options.getParentRoute())))
  parent.addChildren(all.filter(({ options }) => options.getParentRoute() === parent));

export const router = createRouter({
  routeTree,
  defaultPreload: "intent",
  // The query cache keeps the data; the router only loads code.
  defaultPreloadStaleTime: 0,
  // The reader and the grader restore their own position.
  scrollRestoration: ({ location }) => !/\/(materials|grade)(\/|$)/.test(location.pathname),
  defaultPendingComponent: Pending,
  defaultPendingMinMs: 0,
  defaultErrorComponent: Stumbled,
});

declare module "@tanstack/react-router" {
  interface Register {
    router: typeof router;
  }
}

function Pending() {
  return <Skeleton lines={4} />;
}

function Stumbled({ error }: { readonly error: unknown }) {
  return (
    <div className="page stack">
      <PageHead title={text("crash.title")} />
      <ErrorNotice error={error} onRetry={() => location.reload()} />
    </div>
  );
}
