/** The page editor. Saves a draft while people type, and helps if someone else has changed the page. */

import { Navigate, useParams, useRouter } from "@tanstack/react-router";
import { useEffect, useRef, useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { CallError, command, read } from "../../../client/client.ts";
import type { Material } from "../../../client/contract.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { draftOf, forgetDraft, keepField } from "../../../client/drafts.ts";
import { PageConflict } from "../../../shared/conflicts/page-conflict.tsx";
import { useIsOpen } from "../../../shared/course/if-open.tsx";
import { RichTextField } from "../../../shared/editor/rich-text-field.tsx";
import { PlaceLink, places } from "../../../shared/links/place-link.tsx";
import { imageUrlOf } from "../../../shared/markdown/markdown-image.tsx";
import { Button } from "../../../ui/button.tsx";
import { PageTitle } from "../../../ui/elements.tsx";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../messages.ts";
import "../../../shared/files/reader.css";
import "../../../shared/messages.ts";

const keptAfterMs = 1_200;

export function EditPagePage() {
  const { courseId = "", materialId = "" } = useParams({ strict: false });
  const material = useRead("materials.getMaterial", { materialId });
  const page = useRead("materials.getPage", { materialId });
  const draft = useRead("materials.getPageDraft", { materialId });
  const isOpenCourse = useIsOpen();
  if (!isOpenCourse)
    return (
      <Navigate to="/courses/$courseId/materials/$materialId" params={{ courseId, materialId }} replace />
    );
  const first = material.error ? material : page.error ? page : draft;
  if (material.data === undefined || page.data === undefined || draft.data === undefined)
    return (
      <div className="stack">
        <Loaded of={first as typeof material}>{() => null}</Loaded>
      </div>
    );
  const { draft: kept } = draft.data;
  return <Editor key={materialId} material={material.data} saved={page.data} begun={kept} />;
}

interface PageDraft {
  readonly text: string;
  readonly baseRevision: number;
}

/** The text that hasn't reached the server yet. */
function unsentOf(name: string): PageDraft | null {
  const { text, baseRevision } = (draftOf(name).page ?? {}) as Partial<PageDraft>;
  return typeof text === "string" && typeof baseRevision === "number" ? { text, baseRevision } : null;
}

interface PageText {
  readonly revision: number;
  readonly text: string;
  readonly images: readonly { readonly imageId: string; readonly file: object }[];
}

interface EditorProps {
  readonly material: Material;
  readonly saved: PageText;
  readonly begun: PageDraft | null;
}

type Kept = "kept" | "keeping" | "failed";

function Editor({ material, saved, begun }: EditorProps) {
  const router = useRouter();
  const { materialId, courseId, title } = material;
  // If the page closed before its text was saved, the browser's copy is newer than the server's.
  const name = `page:${materialId}`;
  const [unsent] = useState(() => unsentOf(name));
  const newest = unsent ?? begun;
  const [source, setSource] = useState(newest?.text ?? saved.text);
  const [base, setBase] = useState(newest?.baseRevision ?? saved.revision);
  const [images, setImages] = useState(saved.images);
  const [kept, setKept] = useState<Kept>("kept");
  const [conflict, setConflict] = useState<{ base: string; theirs: string; revision: number } | null>(null);
  const save = useCommand("materials.savePage");
  const discard = useCommand("materials.discardPageDraft");
  const isDraft = material.state === "draft";
  const isUntouched = useRef(unsent === null);

  useEffect(() => {
    if (isUntouched.current) return;
    keepField(name, "page", { text: source, baseRevision: base });
    setKept("keeping");
    let isLatest = true;
    const timer = setTimeout(
      () =>
        void command("materials.savePageDraft", { materialId, baseRevision: base, text: source }).then(
          () => {
            if (isLatest) forgetDraft(name);
            setKept("kept");
          },
          () => setKept("failed"),
        ),
      keptAfterMs,
    );
    return () => {
      isLatest = false;
      clearTimeout(timer);
    };
  }, [source, base, materialId, name]);

  function write(next: string) {
    isUntouched.current = false;
    setSource(next);
  }

  async function compare() {
    const [theirs, before] = await Promise.all([
      read("materials.getPage", { materialId }),
      read("materials.getPage", { materialId, revision: base }).catch(() => null),
    ]);
    setConflict({ base: before?.text ?? "", theirs: theirs.text, revision: theirs.revision });
  }

  async function saveNow({ publishes = false } = {}) {
    try {
      await save.run({ materialId, baseRevision: base, text: source, publish: publishes });
    } catch (error) {
      if (error instanceof CallError && error.code === "stale_revision") await compare();
      return;
    }
    forgetDraft(name);
    toast(text(publishes ? "page.published" : "page.saved", { title }));
    router.history.push(places.material(courseId, materialId));
  }

  function settle(next: string, revision: number) {
    setBase(revision);
    write(next);
    setConflict(null);
  }

  async function addImage(uploadId: string, key: string) {
    const { imageId } = await command("materials.addPageImage", { materialId, uploadId }, key);
    setImages((await read("materials.getPage", { materialId })).images);
    return `image:${imageId}`;
  }

  return (
    <article className="stack">
      <div className="row">
        <PlaceLink look="quiet" icon="back" href={places.material(courseId, materialId)}>
          {text("page.view")}
        </PlaceLink>
        <div className="grow">
          <PageTitle title={title} />
        </div>
        <span className="faint" role="status">
          {text(`page.${kept}`)}
        </span>
        <Button
          look="quiet"
          onPress={() =>
            void discard.run({ materialId }).then(
              () => {
                isUntouched.current = true;
                forgetDraft(name);
                setSource(saved.text);
                setBase(saved.revision);
                toast(text("page.discarded"), () => settle(source, base));
              },
              () => {},
            )
          }
        >
          {text("page.discard")}
        </Button>
        <Button
          look={isDraft ? "plain" : "primary"}
          isPending={save.isPending}
          onPress={() => void saveNow()}
        >
          {text("page.save")}
        </Button>
        {isDraft && (
          <Button look="primary" isPending={save.isPending} onPress={() => void saveNow({ publishes: true })}>
            {text("page.publish")}
          </Button>
        )}
      </div>
      {conflict === null ? (
        <ErrorNotice error={save.error ?? discard.error} />
      ) : (
        <PageConflict conflict={conflict} mine={source} onSettle={settle} />
      )}
      <RichTextField
        label={text("page.text")}
        value={source}
        onChange={write}
        rows={20}
        maxLength={limitOf("materials.savePage", "text")}
        marksOptional={false}
        images={{ add: addImage, url: imageUrlOf(images) }}
      />
    </article>
  );
}
