/** The entry for people who are signed in. */
import "./ui/styles.ts";
import { QueryClientProvider } from "@tanstack/react-query";
import { RouterProvider } from "@tanstack/react-router";
import { StrictMode } from "react";
import { I18nProvider } from "react-aria-components/I18nProvider";
import { createRoot } from "react-dom/client";
import { queryClient } from "./data.ts";
import { labels } from "./features.ts";
import { router } from "./frame/routes.tsx";
import { openPagesWhereTheyAre } from "./late-pages.ts";
import app from "./messages/en/app.json";
import { applyScheme } from "./ui/scheme.ts";
import { addMessages, locale, markPage } from "./ui/text.ts";

applyScheme();
markPage();
addMessages(app);
for (const catalog of labels) addMessages(catalog);
openPagesWhereTheyAre();
const root = document.getElementById("root");
if (root === null) throw new Error("index.html has no element with the id root");
createRoot(root).render(
  <StrictMode>
    <I18nProvider locale={locale}>
      <QueryClientProvider client={queryClient}>
        <RouterProvider router={router} />
      </QueryClientProvider>
    </I18nProvider>
  </StrictMode>,
);

declare module "./ui/text.ts" {
  interface Catalogs {
    app: typeof app;
  }
}
