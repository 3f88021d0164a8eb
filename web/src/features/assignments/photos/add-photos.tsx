/** Takes photos of work on paper, and adds them to the draft as one PDF. */
import { useRouter } from "@tanstack/react-router";
import { useEffect, useState } from "react";
import { FileTrigger } from "react-aria-components/FileTrigger";
import { Button, IconButton } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { bytesText } from "../../../ui/elements.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import type { Photo } from "./photo-pdf.ts";
import "../messages.ts";
import "./photos.css";

const photosMax = 50;
const loadTools = () => import("./photo-pdf.ts");

/** Photos that aren't in the draft yet. They are only in this window, so leaving the page asks first. */
export function usePendingPhotos() {
  const [photos, setPhotos] = useState<readonly Photo[]>([]);
  const [isBusy, setBusy] = useState(false);
  const isPending = photos.length > 0 || isBusy;
  const { history } = useRouter();
  useEffect(() => {
    if (!isPending) return;
    return history.block({ blockerFn: () => !confirm(text("photos.leave")), enableBeforeUnload: true });
  }, [history, isPending]);
  return { photos, setPhotos, isBusy, setBusy, isPending };
}

interface AddPhotosProps {
  readonly pending: ReturnType<typeof usePendingPhotos>;
  readonly bytesMax: number;
  /** False if the draft can't take another file. */
  readonly hasRoom: boolean;
  readonly onPdf: (file: File) => void;
}

export function AddPhotos({ pending, bytesMax, hasRoom, onPdf }: AddPhotosProps) {
  const { photos, setPhotos, isBusy, setBusy } = pending;
  const [isOpen, setOpen] = useState(false);
  const [problem, setProblem] = useState<string | null>(null);

  async function attempt(work: () => Promise<void>) {
    setBusy(true);
    setProblem(null);
    await work().catch(() => setProblem(text("photos.failed")));
    setBusy(false);
  }

  async function add(images: readonly File[]) {
    const { preparePhoto } = await loadTools();
    if (images.length > photosMax - photos.length) setProblem(text("photos.tooMany", { count: photosMax }));
    for (const image of images.slice(0, photosMax - photos.length))
      await preparePhoto(image).then(
        (photo) => setPhotos((before) => [...before, photo]),
        () => setProblem(text("photos.unreadable", { file: image.name })),
      );
  }

  async function turn({ id, jpeg }: Photo) {
    const { preparePhoto } = await loadTools();
    const turned = await preparePhoto(jpeg, { isTurned: true });
    setPhotos((before) => before.map((photo) => (photo.id === id ? { ...turned, id } : photo)));
  }

  async function finish() {
    const { pdfOfPhotos } = await loadTools();
    // Not the student's name, which anonymous grading would have to hide.
    const file = await pdfOfPhotos(photos, `${text("photos.fileName")}.pdf`);
    if (file.size > bytesMax)
      return setProblem(text("photos.tooLarge", { size: bytesText(file.size), limit: bytesText(bytesMax) }));
    onPdf(file);
    setPhotos([]);
    setOpen(false);
  }

  const onSelect = (files: FileList | null) => {
    const images = [...(files ?? [])];
    void attempt(() => add(images));
  };
  return (
    <div>
      {photos.length > 0 && !isOpen ? (
        <Notice tone="warm" title={text("photos.pending", { count: photos.length })}>
          {!hasRoom && <p>{text("photos.noRoom")}</p>}
          {problem !== null && <p>{problem}</p>}
          <div className="row">
            <Button
              look="primary"
              isPending={isBusy}
              isDisabled={!hasRoom}
              onPress={() => void attempt(finish)}
            >
              {text("photos.finish")}
            </Button>
            <Button onPress={() => setOpen(true)}>{text("photos.review")}</Button>
          </div>
        </Notice>
      ) : (
        <Button icon="image" onPress={() => setOpen(true)}>
          {text("photos.open")}
        </Button>
      )}
      <Dialog title={text("photos.open")} isOpen={isOpen} onClose={() => setOpen(false)} isLive>
        <p className="soft">{text("photos.hint")}</p>
        {photos.length > 0 && (
          <ol className="photos" aria-label={text("photos.pages")}>
            {photos.map((photo, at) => (
              <PhotoPage
                key={photo.id}
                photo={photo}
                page={at + 1}
                onTurn={() => void attempt(() => turn(photo))}
                onEarlier={() => setPhotos(photos.toSpliced(at, 1).toSpliced(at - 1, 0, photo))}
                onRemove={() => setPhotos(photos.toSpliced(at, 1))}
              />
            ))}
          </ol>
        )}
        {problem !== null && <Notice tone="danger">{problem}</Notice>}
        <div className="row">
          <FileTrigger acceptedFileTypes={["image/*"]} defaultCamera="environment" onSelect={onSelect}>
            <Button icon="camera">{text("photos.take")}</Button>
          </FileTrigger>
          <FileTrigger acceptedFileTypes={["image/*"]} allowsMultiple onSelect={onSelect}>
            <Button icon="image">{text("photos.choose")}</Button>
          </FileTrigger>
        </div>
        <div className="dialog-actions">
          <Button onPress={() => setOpen(false)}>{text("close")}</Button>
          <Button
            look="primary"
            isPending={isBusy}
            isDisabled={photos.length === 0 || !hasRoom}
            onPress={() => void attempt(finish)}
          >
            {text("photos.finish")}
          </Button>
        </div>
      </Dialog>
    </div>
  );
}

interface PhotoPageProps {
  readonly photo: Photo;
  readonly page: number;
  readonly onTurn: () => void;
  readonly onEarlier: () => void;
  readonly onRemove: () => void;
}

function PhotoPage({ photo: { jpeg }, page, onTurn, onEarlier, onRemove }: PhotoPageProps) {
  const [url, setUrl] = useState<string>();
  useEffect(() => {
    const created = URL.createObjectURL(jpeg);
    setUrl(created);
    return () => URL.revokeObjectURL(created);
  }, [jpeg]);
  return (
    <li>
      <img src={url} alt={text("photos.page", { page })} />
      <div>
        <IconButton
          icon="back"
          label={text("photos.earlier", { page })}
          isDisabled={page === 1}
          onPress={onEarlier}
        />
        <IconButton icon="again" label={text("photos.turn", { page })} onPress={onTurn} />
        <IconButton icon="close" label={text("photos.remove", { page })} onPress={onRemove} />
      </div>
    </li>
  );
}
