/** Tells people on every page that they're viewing as someone else. */
import { useState } from "react";
import { command } from "../../client/client.ts";
import { Button } from "../../ui/button.tsx";
import { DateTime } from "../../ui/elements.tsx";
import { ErrorNotice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { useMe } from "./me.ts";

export function ViewBanner() {
  const { person, view } = useMe();
  const [isPending, setPending] = useState(false);
  const [error, setError] = useState<unknown>(null);
  if (view === null) return null;

  async function end() {
    setPending(true);
    try {
      await command("identity.endView", {});
      // Reload, so that nothing from this view stays in memory.
      if (view?.isPreview) location.reload();
      else location.assign("/");
    } catch (failure) {
      setError(failure);
      setPending(false);
    }
  }

  return (
    <section className="connection" aria-label={text(view.isPreview ? "view.previewTitle" : "view.title")}>
      <div className="row" style={{ justifyContent: "center" }}>
        <span>
          {view.isPreview
            ? text("view.preview")
            : text("view.now", { name: person.name, viewer: view.viewerName })}{" "}
          <DateTime at={view.until} />
        </span>
        <Button isPending={isPending} onPress={() => void end()}>
          {text(view.isPreview ? "view.endPreview" : "view.end")}
        </Button>
      </div>
      <ErrorNotice error={error} />
    </section>
  );
}
