/** The sign-in page has its own entry, so that it loads fast. */
import "../../../ui/styles.ts";
import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { patiently } from "../../../client/client.ts";
import { finishSignOut } from "../../../client/sign-out.ts";
import { applyScheme } from "../../../ui/scheme.ts";
import { markPage, translationsLoaded } from "../../../ui/text.ts";
import { SignIn } from "./sign-in.tsx";

applyScheme();
markPage();
// If this fails, the session stays useless here, and the next visit tries again.
patiently(finishSignOut).catch(() => {});
const root = document.getElementById("root");
if (root === null) throw new Error("sign-in.html has no element with the id root");
await translationsLoaded;
createRoot(root).render(
  <StrictMode>
    <SignIn />
  </StrictMode>,
);
