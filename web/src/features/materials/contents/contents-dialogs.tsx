/** The dialogs of the contents. They load when the first one opens. */

import { useNavigate } from "@tanstack/react-router";
import { useCommand } from "../../../client/data.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { places } from "../../../shared/links/place-link.tsx";
import { NewWorkDialog } from "../../../shared/work/new-work.tsx";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { CaptionsDialog } from "../captions/captions-dialog.tsx";
import { AddFolderDialog } from "../folder/add-folder.tsx";
import { DownloadMaterialsDialog } from "../material/download-materials.tsx";
import { UpdateMaterialDialog } from "../material/update-material.tsx";
import { MaterialHistoryDialog } from "../revisions/material-history.tsx";
import type { ContentsEditor, OpenDialog } from "./contents-editor.ts";
import { focusMovedRow } from "./drag-and-drop.ts";
import { titleOfModule } from "./module-card.tsx";
import { PlaceAssignmentDialog } from "./place-assignment.tsx";
import { PublishDraftsDialog } from "./publish-drafts.tsx";
import { MaterialReleaseDialog } from "./set-material-release.tsx";
import type { Contents } from "./use-contents.ts";
import "../messages.ts";

const form = formFor("materials.addLink", ["title", "url"]);

interface DialogsProps {
  readonly dialog: OpenDialog;
  readonly editor: ContentsEditor;
  readonly contents: Contents;
  readonly onClose: () => void;
}

export function ContentsDialog({ dialog, editor, contents, onClose }: DialogsProps) {
  const { courseId } = editor;
  const { materials } = contents;
  switch (dialog.about) {
    case "edit":
      return <UpdateMaterialDialog material={dialog.material} onClose={onClose} />;
    case "release":
      return <MaterialReleaseDialog material={dialog.material} materials={materials} onClose={onClose} />;
    case "captions":
      return <CaptionsDialog material={dialog.material} onClose={onClose} />;
    case "history":
      return <MaterialHistoryDialog material={dialog.material} onClose={onClose} />;
    case "download":
      return <DownloadMaterialsDialog courseId={courseId} materials={materials} onClose={onClose} />;
    case "folder":
      return <AddFolderDialog courseId={courseId} onClose={onClose} />;
    case "publish":
      return <PublishDraftsDialog drafts={dialog.drafts} editor={editor} onClose={onClose} />;
    case "move":
      return <MoveDialog ids={dialog.ids} editor={editor} contents={contents} onClose={onClose} />;
    case "activity":
      return (
        <PlaceAssignmentDialog
          courseId={courseId}
          moduleId={dialog.moduleId}
          activities={contents.unplacedActivities}
          onClose={onClose}
        />
      );
    case "assignment":
      return (
        <NewWorkDialog name="assignment" courseId={courseId} moduleId={dialog.moduleId} onClose={onClose} />
      );
    case "page":
    case "link":
      return (
        <AddDialog courseId={courseId} kind={dialog.about} moduleId={dialog.moduleId} onClose={onClose} />
      );
    case "module":
    case "heading":
      return <AddDialog courseId={courseId} kind={dialog.about} moduleId={null} onClose={onClose} />;
  }
}

interface AddDialogProps {
  readonly courseId: string;
  readonly kind: "page" | "link" | "module" | "heading";
  /** Where a page or link goes. */
  readonly moduleId: string | null;
  readonly onClose: () => void;
}

function AddDialog({ courseId, kind, moduleId, onClose }: AddDialogProps) {
  const navigate = useNavigate();
  const link = useCommand("materials.addLink");
  const page = useCommand("materials.createPage");
  const heading = useCommand("courses.createHeading");
  const module = useCommand("courses.createModule");
  async function add({ title, url }: ValuesOf<typeof form>, key: string) {
    if (kind === "link") await link.run({ courseId, moduleId, title, url }, key);
    else if (kind === "heading") await heading.run({ courseId, title }, key);
    else if (kind === "module") showModule((await module.run({ courseId, title }, key)).moduleId);
    else {
      const { materialId } = await page.run({ courseId, moduleId, title }, key);
      await navigate({ to: places.editPage(courseId, materialId) });
    }
  }
  return (
    <FormDialog
      form={form}
      title={text(`add.${kind}`)}
      submitLabel={text("add.create")}
      draft={`new-${kind}:${courseId}`}
      onSubmit={add}
      onClose={onClose}
    >
      {(kind === "module" || kind === "heading") && <p className="soft">{text(`add.${kind}Hint`)}</p>}
      <TextField {...form.field("title")} label={text("title")} autoFocus />
      {kind === "link" && (
        <TextField {...form.field("url")} label={text("add.url")} hint={text("add.urlHint")} />
      )}
    </FormDialog>
  );
}

/** A new module can be far below the button that created it. Waits until the dialog has given the focus back. */
function showModule(moduleId: string): void {
  setTimeout(() => document.getElementById(`module=${moduleId}`)?.focus(), 100);
}

function MoveDialog({
  ids,
  editor,
  contents,
  onClose,
}: Omit<DialogsProps, "dialog"> & { readonly ids: readonly string[] }) {
  function moveTo(moduleId: string | null) {
    onClose();
    void editor.move(ids, { moduleId, beforeId: null }).then(() => focusMovedRow(ids[0] ?? ""));
  }
  return (
    <Dialog title={text("materials.moveTitle", { count: ids.length })} isOpen onClose={onClose}>
      <ul className="contents-targets">
        {contents.parts.flatMap(({ heading, groups }) =>
          groups.map(({ module }) => (
            <li key={module?.moduleId ?? ""}>
              <Button look="quiet" onPress={() => moveTo(module?.moduleId ?? null)}>
                <bdi>{titleOfModule(module)}</bdi> <bdi className="faint">{heading?.title}</bdi>
              </Button>
            </li>
          )),
        )}
      </ul>
      <div className="dialog-actions">
        <Button onPress={onClose}>{text("cancel")}</Button>
      </div>
    </Dialog>
  );
}
