/** All pages by address. A page's code loads when it's opened, or when the pointer is over a link to it. */

import { type AnyRoute, createRoute, createRouter } from "@tanstack/react-router";
import { accessRoutes } from "../access/routes.ts";
import { assignmentsRoutes } from "../assignments/routes.ts";
import { calendarRoutes } from "../calendar/routes.ts";
import { chatRoutes } from "../chat/routes.ts";
import { classesRoutes } from "../classes/routes.ts";
import { clusterRoutes } from "../cluster/routes.ts";
import { consentRoutes } from "../consent/routes.ts";
import { coursesRoutes } from "../courses/routes.ts";
import { decksRoutes } from "../decks/routes.ts";
import { gamesRoutes } from "../games/routes.ts";
import { gradesRoutes } from "../grades/routes.ts";
import { identityRoutes } from "../identity/routes.ts";
import { bankRoutes } from "../items/bank/routes.ts";
import { itemFileRoutes } from "../items/files/routes.ts";
import { generationRoutes } from "../items/generation/routes.ts";
import { ltiRoutes } from "../lti/routes.ts";
import { materialsRoutes } from "../materials/routes.ts";
import { modelsRoutes } from "../models/routes.ts";
import { moderationRoutes } from "../moderation/routes.ts";
import { noticesRoutes } from "../notices/routes.ts";
import { observersRoutes } from "../observers/routes.ts";
import { offlineRoutes } from "../offline/routes.ts";
import { practiceRoutes } from "../practice/routes.ts";
import { predictionsRoutes } from "../predictions/routes.ts";
import { progressRoutes } from "../progress/routes.ts";
import { proposalsRoutes } from "../proposals/routes.ts";
import { queriesRoutes } from "../queries/routes.ts";
import { quizzesRoutes } from "../quizzes/routes.ts";
import { recommendationsRoutes } from "../recommendations/routes.ts";
import { reviewsRoutes } from "../reviews/routes.ts";
import { rostersRoutes } from "../rosters/routes.ts";
import { scormRoutes } from "../scorm/routes.ts";
import { searchRoutes } from "../search/routes.ts";
import { skillsRoutes } from "../skills/routes.ts";
import { ssoRoutes } from "../sso/routes.ts";
import { surveysRoutes } from "../surveys/routes.ts";
import { systemRoutes } from "../system/routes.ts";
import { transfersRoutes } from "../transfers/routes.ts";
import { tutorRoutes } from "../tutor/routes.ts";
import { ErrorNotice } from "../ui/notice.tsx";
import { PageHead, Skeleton } from "../ui/pieces.tsx";
import { useText } from "../ui/text.ts";
import { webhooksRoutes } from "../webhooks/routes.ts";
import { websitesRoutes } from "../websites/routes.ts";
import { Home } from "./home.tsx";
import { column, course, desk, frame, integrations, root } from "./layouts.tsx";

const home = createRoute({ getParentRoute: () => column, path: "/", component: Home });

const routes = [
  frame,
  desk,
  column,
  course,
  integrations,
  home,
  ...accessRoutes,
  ...assignmentsRoutes,
  ...calendarRoutes,
  ...chatRoutes,
  ...clusterRoutes,
  ...consentRoutes,
  ...coursesRoutes,
  ...gradesRoutes,
  ...identityRoutes,
  ...bankRoutes,
  ...generationRoutes,
  ...itemFileRoutes,
  ...ltiRoutes,
  ...rostersRoutes,
  ...webhooksRoutes,
  ...materialsRoutes,
  ...modelsRoutes,
  ...predictionsRoutes,
  ...noticesRoutes,
  ...observersRoutes,
  ...offlineRoutes,
  ...progressRoutes,
  ...proposalsRoutes,
  ...moderationRoutes,
  ...queriesRoutes,
  ...quizzesRoutes,
  ...recommendationsRoutes,
  ...searchRoutes,
  ...skillsRoutes,
  ...ssoRoutes,
  ...systemRoutes,
  ...tutorRoutes,
  ...decksRoutes,
  ...reviewsRoutes,
  ...scormRoutes,
  ...surveysRoutes,
  ...websitesRoutes,
  ...transfersRoutes,
  ...gamesRoutes,
  ...classesRoutes,
  ...practiceRoutes,
] as const;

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
  const text = useText();
  return (
    <div className="page stack">
      <PageHead title={text("crash.title")} />
      <ErrorNotice error={error} onRetry={() => location.reload()} />
    </div>
  );
}
