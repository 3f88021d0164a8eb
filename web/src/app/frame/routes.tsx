/** All pages by address. A page's code loads when it's opened, or when the pointer is over a link to it. */

import { type AnyRoute, createRoute, createRouter } from "@tanstack/react-router";
import { accessRoutes } from "../../features/access/routes.ts";
import { activitiesRoutes } from "../../features/activities/routes.ts";
import { aiGradingRoutes } from "../../features/ai-grading/routes.ts";
import { assignmentsRoutes } from "../../features/assignments/routes.ts";
import { autogradersRoutes } from "../../features/autograders/routes.ts";
import { calendarRoutes } from "../../features/calendar/routes.ts";
import { chatRoutes } from "../../features/chat/routes.ts";
import { clusterRoutes } from "../../features/cluster/routes.ts";
import { consentRoutes } from "../../features/consent/routes.ts";
import { courseImportRoutes } from "../../features/course-import/routes.ts";
import { coursesRoutes } from "../../features/courses/routes.ts";
import { forumRoutes } from "../../features/forum/routes.ts";
import { gamesRoutes } from "../../features/games/routes.ts";
import { gradesRoutes } from "../../features/grades/routes.ts";
import { identityRoutes } from "../../features/identity/routes.ts";
import { languageModelsRoutes } from "../../features/language-models/routes.ts";
import { liveClassesRoutes } from "../../features/live-classes/routes.ts";
import { ltiRoutes } from "../../features/lti/routes.ts";
import { materialsRoutes } from "../../features/materials/routes.ts";
import { moderationRoutes } from "../../features/moderation/routes.ts";
import { notificationsRoutes } from "../../features/notifications/routes.ts";
import { observersRoutes } from "../../features/observers/routes.ts";
import { offlineRoutes } from "../../features/offline/routes.ts";
import { paperExamsRoutes } from "../../features/paper-exams/routes.ts";
import { practiceRoutes } from "../../features/practice/routes.ts";
import { predictionsRoutes } from "../../features/predictions/routes.ts";
import { problemsRoutes } from "../../features/problems/routes.ts";
import { progressRoutes } from "../../features/progress/routes.ts";
import { bankRoutes } from "../../features/question-bank/bank/routes.ts";
import { itemFileRoutes } from "../../features/question-bank/files/routes.ts";
import { generationRoutes } from "../../features/question-bank/generation/routes.ts";
import { quizzesRoutes } from "../../features/quizzes/routes.ts";
import { recommendationsRoutes } from "../../features/recommendations/routes.ts";
import { reviewsRoutes } from "../../features/reviews/routes.ts";
import { rostersRoutes } from "../../features/rosters/routes.ts";
import { scormRoutes } from "../../features/scorm/routes.ts";
import { searchRoutes } from "../../features/search/routes.ts";
import { skillsRoutes } from "../../features/skills/routes.ts";
import { slidesRoutes } from "../../features/slides/routes.ts";
import { ssoRoutes } from "../../features/sso/routes.ts";
import { surveysRoutes } from "../../features/surveys/routes.ts";
import { systemRoutes } from "../../features/system/routes.ts";
import { tutorRoutes } from "../../features/tutor/routes.ts";
import { webhooksRoutes } from "../../features/webhooks/routes.ts";
import { websitesRoutes } from "../../features/websites/routes.ts";
import { PageHead, Skeleton } from "../../ui/elements.tsx";
import { ErrorNotice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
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
  ...activitiesRoutes,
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
  ...languageModelsRoutes,
  ...predictionsRoutes,
  ...notificationsRoutes,
  ...observersRoutes,
  ...offlineRoutes,
  ...progressRoutes,
  ...aiGradingRoutes,
  ...moderationRoutes,
  ...forumRoutes,
  ...quizzesRoutes,
  ...recommendationsRoutes,
  ...searchRoutes,
  ...skillsRoutes,
  ...ssoRoutes,
  ...systemRoutes,
  ...tutorRoutes,
  ...slidesRoutes,
  ...reviewsRoutes,
  ...scormRoutes,
  ...surveysRoutes,
  ...websitesRoutes,
  ...courseImportRoutes,
  ...gamesRoutes,
  ...liveClassesRoutes,
  ...practiceRoutes,
  ...problemsRoutes,
  ...paperExamsRoutes,
  ...autogradersRoutes,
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
  return (
    <div className="page stack">
      <PageHead title={text("crash.title")} />
      <ErrorNotice error={error} onRetry={() => location.reload()} />
    </div>
  );
}
