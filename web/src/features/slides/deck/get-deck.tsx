/** A deck: first its outline, then its slides. */
import { Link, useNavigate, useParams, useSearch } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useCommand, useRead } from "../../../client/data.ts";
import { useIsOpen } from "../../../shared/course/if-open.tsx";
import { JobProgress } from "../../../shared/job.tsx";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Breadcrumbs } from "../../../ui/breadcrumbs.tsx";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { PageHead } from "../../../ui/elements.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { Menu } from "../../../ui/menu.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { ExportDialog } from "../exports/export-deck.tsx";
import { SlideEditor } from "../slides/editor.tsx";
import { RegenerateDialog } from "../slides/regenerate-slides.tsx";
import type { DeckView } from "./decks.ts";
import { OutlineEditor } from "./edit-outline.tsx";
import { DeckSettings } from "./update-deck.tsx";

export function DeckPage() {
  const { deckId = "" } = useParams({ strict: false });
  const { slide = 1 } = useSearch({ strict: false });
  return (
    <Loaded of={useRead("slides.getDeck", { deckId })}>
      {(view) => (
        <>
          <DeckHead view={view} slide={slide} />
          <div className="stack">
            <Writing view={view} />
            {view.deck.stage === "slides" ? (
              <SlideEditor view={view} position={Math.max(0, Math.min(slide, view.slides.length) - 1)} />
            ) : (
              view.job === null && <OutlineEditor key={JSON.stringify([deckId, view.outline])} view={view} />
            )}
          </div>
        </>
      )}
    </Loaded>
  );
}

function DeckHead({ view: { deck, slides }, slide }: { readonly view: DeckView; readonly slide: number }) {
  const navigate = useNavigate();
  const mayChange = useIsOpen();
  const remove = useCommand("slides.removeDeck");
  const [dialog, setDialog] = useState<"download" | "share" | "settings" | "regenerate" | "remove" | null>(
    null,
  );
  const close = () => setDialog(null);
  const { courseId, deckId, title } = deck;
  const unlocked = slides.filter(({ isLocked }) => !isLocked).map(({ slideId }) => slideId);
  const actions = [
    { id: "settings", label: text("slides.settings"), run: () => setDialog("settings") },
    ...(unlocked.length > 0
      ? [{ id: "regenerate", label: text("slides.regenerateAll"), run: () => setDialog("regenerate") }]
      : []),
    { id: "remove", label: text("slides.remove"), isDangerous: true, run: () => setDialog("remove") },
  ];
  async function removeDeck(key: string) {
    await remove.run({ deckId }, key);
    await navigate({ to: "/courses/$courseId/slides", params: { courseId } });
  }
  return (
    <>
      <PageHead
        title={title}
        path={<DeckPath courseId={courseId} />}
        actions={
          <>
            {slides.some(({ isWritten }) => isWritten) && (
              <>
                <Link
                  to="/courses/$courseId/slides/$deckId/present"
                  params={{ courseId, deckId }}
                  search={{ slide }}
                  className="button"
                  data-look="primary"
                >
                  <Icon name="play" />
                  {text("slides.present")}
                </Link>
                <Button icon="download" onPress={() => setDialog("download")}>
                  {text("slides.download")}
                </Button>
                {mayChange && (
                  <Button icon="people" onPress={() => setDialog("share")}>
                    {text("slides.shareButton")}
                  </Button>
                )}
              </>
            )}
            {mayChange && <Menu label={text("actionsFor", { name: title })} actions={actions} />}
          </>
        }
      />
      {(dialog === "download" || dialog === "share") && (
        <ExportDialog deck={deck} isForStudents={dialog === "share"} onClose={close} />
      )}
      {dialog === "settings" && <DeckSettings deck={deck} onClose={close} />}
      {dialog === "regenerate" && <RegenerateDialog deck={deck} slideIds={unlocked} onClose={close} />}
      <ConfirmDialog
        title={text("slides.removeNamed", { title })}
        isOpen={dialog === "remove"}
        onClose={close}
        confirmLabel={text("slides.remove")}
        cancelLabel={text("cancel")}
        isDanger
        onConfirm={removeDeck}
      >
        <p>{text("slides.removeHint")}</p>
      </ConfirmDialog>
    </>
  );
}

function DeckPath({ courseId }: { readonly courseId: string }) {
  const course = useRead("courses.getCourse", { courseId }).data;
  return (
    <Breadcrumbs>
      <PlaceLink href={`/courses/${courseId}`}>{course?.title ?? "…"}</PlaceLink>
      <PlaceLink href={`/courses/${courseId}/slides`}>{text("slides.slides")}</PlaceLink>
    </Breadcrumbs>
  );
}

/** The progress of the job, or a way to continue after it has stopped. */
function Writing({ view: { deck, slides, job } }: { readonly view: DeckView }) {
  const stop = useCommand("slides.stopWriting");
  const write = useCommand("slides.regenerateSlides");
  const { deckId, stage } = deck;
  const slideIds = slides
    .filter((each) => each.isWaiting || !(each.isWritten || each.isLocked))
    .map(({ slideId }) => slideId);
  const isRunning = job?.state === "running" || job?.state === "waiting";
  const stopNow = () => void stop.run({ deckId }).catch(() => {});
  if (!useIsOpen() || (job === null && slideIds.length === 0)) return null;
  return (
    <>
      <ErrorNotice error={stop.error ?? write.error} />
      {isRunning ? (
        <div className="card row">
          <div className="grow stack-tight">
            <JobProgress job={job} label={text(`slides.writing.${stage}`)} />
            {slideIds.length > 1 && <p className="faint">{text("slides.mayLeave")}</p>}
          </div>
          <Button onPress={stopNow}>{text("slides.stop")}</Button>
        </div>
      ) : (
        <Notice tone="warm" title={text(`slides.stopped.${stage}`)}>
          <div className="row">
            {slideIds.length > 0 && (
              <Button
                isPending={write.isPending}
                onPress={() => void write.run({ deckId, slideIds }).catch(() => {})}
              >
                {text("slides.write", { count: slideIds.length })}
              </Button>
            )}
            {job !== null && <Button onPress={stopNow}>{text("slides.byHand")}</Button>}
          </div>
        </Notice>
      )}
    </>
  );
}
