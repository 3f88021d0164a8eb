/** One website: its pages, and for instructors how its checks went. */
import { useParams, useRouter } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { read } from "../../../client/client.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { atNode } from "../../../client/nodes.ts";
import { useIsOpen } from "../../../shared/course/if-open.tsx";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Breadcrumbs } from "../../../ui/breadcrumbs.tsx";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { dateTimeText, PageHead } from "../../../ui/elements.tsx";
import { Menu, type MenuAction } from "../../../ui/menu.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { ProgressBar } from "../../../ui/progress.tsx";
import { Segments } from "../../../ui/segments.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { WebPages } from "../pages/list-web-pages.tsx";
import { Runs } from "../runs/list-website-runs.tsx";
import { type Website, websitesPath } from "./paths.ts";
import { SettingsDialog } from "./update-website.tsx";
import "../messages.ts";
import "../websites.css";

const views = ["pages", "runs"] as const;

export function WebsitePage() {
  const { websiteId = "" } = useParams({ strict: false });
  const website = useRead("websites.getWebsite", { websiteId });
  return <Loaded of={website}>{(found) => <WebsiteView website={found} />}</Loaded>;
}

function WebsiteView({ website }: { readonly website: Website }) {
  const { websiteId, courseId, url, lastRun, checkedAt, nextRunAt } = website;
  const isOpen = useIsOpen();
  const [view, setView] = useState<(typeof views)[number]>("pages");
  const [error, setError] = useState<unknown>(null);
  const facts = [
    text(website.libraryId === null ? `websites.kind.${website.kind}` : "websites.fromLibrary"),
    text("websites.pages", { count: website.pages }),
    checkedAt !== null && text("websites.checked", { date: dateTimeText(checkedAt) }),
    lastRun !== null &&
      nextRunAt !== null &&
      text("websites.nextCheck", { date: dateTimeText(nextRunAt, true) }),
  ];
  return (
    <>
      <PageHead
        title={<bdi>{website.title}</bdi>}
        documentTitle={website.title}
        path={
          <Breadcrumbs>
            <PlaceLink href={websitesPath(courseId)}>
              {text(courseId === null ? "websites.library" : "websites.all")}
            </PlaceLink>
          </Breadcrumbs>
        }
        lead={
          <>
            <p className="website-address">
              <a href={url} target="_blank" rel="noreferrer" dir="ltr">
                {url}
              </a>
            </p>
            <p className="soft">{facts.filter(Boolean).join(" · ")}</p>
          </>
        }
        actions={
          lastRun !== null && (
            <Actions website={website} mayChange={website.mayChange && isOpen} onError={setError} />
          )
        }
      />
      <div className="stack">
        <ErrorNotice error={error} />
        {lastRun !== null && (
          <>
            <LastRun run={lastRun} hasPages={website.pages > 0} />
            <div>
              <Segments
                label={text("websites.view")}
                options={views.map((value) => ({ value, label: text(`websites.view.${value}`) }))}
                value={view}
                onChange={setView}
              />
            </div>
          </>
        )}
        {view === "runs" ? <Runs websiteId={websiteId} /> : <WebPages websiteId={websiteId} />}
      </div>
    </>
  );
}

function LastRun({
  run,
  hasPages,
}: {
  readonly run: NonNullable<Website["lastRun"]>;
  readonly hasPages: boolean;
}) {
  const done = Object.values(run.counts).reduce((sum, count) => sum + count, 0);
  if (run.endedAt === null)
    return (
      <ProgressBar
        label={text("websites.checking")}
        percent={(100 * done) / Math.max(1, run.addresses)}
        detail={text("websites.progress", { done, all: run.addresses })}
      />
    );
  if (run.problem !== null)
    return (
      <Notice tone="warm" title={text("websites.lastFailed")}>
        <p>{text(`websites.reason.${run.problem}`)}</p>
        {hasPages && <p>{text("websites.keptPages")}</p>}
      </Notice>
    );
  if (!run.isCut) return null;
  return (
    <Notice title={text("websites.cut")}>
      <p>{text("websites.cutHint")}</p>
    </Notice>
  );
}

interface ActionsProps {
  readonly website: Website;
  readonly mayChange: boolean;
  readonly onError: (error: unknown) => void;
}

function Actions({ website, mayChange, onError }: ActionsProps) {
  const router = useRouter();
  const { websiteId, courseId, title } = website;
  const check = useCommand("websites.checkWebsite");
  const removal = useCommand("websites.removeWebsite");
  const [dialog, setDialog] = useState<"settings" | "remove" | null>(null);
  const isRunning = website.lastRun?.endedAt === null;
  const report = (work: Promise<unknown>) => void work.then(() => onError(null), onError);
  const download: MenuAction = {
    id: "export",
    label: text("websites.export"),
    icon: "download",
    run: () =>
      report(read("websites.exportWebsite", { websiteId }).then(({ url }) => location.assign(atNode(url)))),
  };
  const reprocess: MenuAction = {
    id: "reprocess",
    label: text("websites.reprocess"),
    icon: "again",
    run: () => report(check.run({ websiteId, fromRawCopies: true })),
  };
  const all: MenuAction[] = [
    { id: "settings", label: text("websites.settings"), icon: "settings", run: () => setDialog("settings") },
    download,
    ...(isRunning || website.libraryId !== null ? [] : [reprocess]),
    {
      id: "remove",
      label: text("websites.remove"),
      icon: "close",
      isDangerous: true,
      run: () => setDialog("remove"),
    },
  ];
  async function remove(key: string) {
    await removal.run({ websiteId }, key);
    toast(text("websites.removed"));
    router.history.push(websitesPath(courseId));
  }
  return (
    <>
      {mayChange && (
        <Button
          icon="again"
          isDisabled={isRunning}
          isPending={check.isPending}
          onPress={() => report(check.run({ websiteId }))}
        >
          {text("websites.check")}
        </Button>
      )}
      <Menu label={text("websites.more")} actions={mayChange ? all : [download]} />
      {dialog === "settings" && <SettingsDialog website={website} onClose={() => setDialog(null)} />}
      <ConfirmDialog
        title={text("websites.removeTitle", { title })}
        isOpen={dialog === "remove"}
        onClose={() => setDialog(null)}
        confirmLabel={text("websites.remove")}
        cancelLabel={text("cancel")}
        onConfirm={remove}
        isDanger
      >
        <p>{text(courseId === null ? "websites.removeLibraryHint" : "websites.removeHint")}</p>
      </ConfirmDialog>
    </>
  );
}
