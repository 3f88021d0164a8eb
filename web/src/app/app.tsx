/** The entry for people who are signed in. */
import "../ui/styles.ts";
import { QueryClientProvider } from "@tanstack/react-query";
import { RouterProvider } from "@tanstack/react-router";
import { StrictMode } from "react";
import { I18nProvider } from "react-aria-components/I18nProvider";
import { createRoot } from "react-dom/client";
import { wrapCommands } from "../client/client.ts";
import { cacheReader, queryClient } from "../client/data.ts";
import { askingAboutGrades } from "../client/grade-changes.ts";
import { pause } from "../client/patience.ts";
import { isSignOutPending } from "../client/sign-out.ts";
import { temporalLoaded } from "../shared/dates/temporal.ts";
import { labels } from "../shared/features.ts";
import { openPagesWhereTheyAre } from "../shared/late-pages.ts";
import { lazyPart } from "../shared/lazy-part.ts";
import { appIcons } from "../ui/app-icons.ts";
import { leaveKeysToInputMethod } from "../ui/composition.ts";
import { addIcons } from "../ui/icon.tsx";
import { applyScheme } from "../ui/scheme.ts";
import { addMessages, locale, markPage, translationsLoaded } from "../ui/text.ts";
import app from "./en/app.json";
import { frame } from "./frame/layouts.tsx";
import { recallNodes } from "./frame/other-nodes.ts";
import { router } from "./frame/routes.tsx";
import { loadAheadOfLinks } from "./head-start/links.ts";
import { handOver, loadFrame } from "./head-start/run.ts";

/**
 * How long the page stays blank while its data loads, because drawing it once is faster than after each answer. Then people see
 * placeholders.
 */
const blankMsMax = 200;

const SignedOut = lazyPart(async () => (await import("../client/offline/signed-out.tsx")).SignedOut);

addIcons(appIcons);
applyScheme();
markPage();
leaveKeysToInputMethod();
addMessages(app);
for (const catalog of labels) addMessages(catalog);
recallNodes();
wrapCommands(askingAboutGrades);
openPagesWhereTheyAre();
loadAheadOfLinks();
const root = document.getElementById("root");
if (root === null) throw new Error("index.html has no element with the id root");
const isInFrame = router.matchRoutes(router.latestLocation).some(({ routeId }) => routeId === frame.id);
// The sign-in page has its own entry, so only the service worker opens the app there.
const isSignedOut = location.pathname === "/sign-in" || (isInFrame && isSignOutPending());
const loaded = Promise.allSettled([
  handOver(cacheReader),
  ...(isInFrame ? loadFrame(cacheReader) : []),
  router.load(),
]);
await Promise.all([translationsLoaded, temporalLoaded, Promise.race([loaded, pause(blankMsMax)])]);
createRoot(root).render(
  <StrictMode>
    <I18nProvider locale={locale}>
      <QueryClientProvider client={queryClient}>
        {isSignedOut ? <SignedOut /> : <RouterProvider router={router} />}
      </QueryClientProvider>
    </I18nProvider>
  </StrictMode>,
);

declare module "../ui/text.ts" {
  interface Catalogs {
    app: typeof app;
  }
}
