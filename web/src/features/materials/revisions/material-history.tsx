/** The revisions of a material, with buttons to open or restore one. */

import { Loaded } from "../../../app/frame/loaded.tsx";
import type { Material } from "../../../client/contract.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { UploadField } from "../../../shared/attachments/upload-field.tsx";
import { useUploads } from "../../../shared/files/upload-queue.ts";
import { PlaceLink, places } from "../../../shared/links/place-link.tsx";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Badge, DateTime } from "../../../ui/elements.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../messages.ts";

export interface MaterialHistoryDialogProps {
  readonly material: Material | null;
  readonly onClose: () => void;
}

export function MaterialHistoryDialog({ material, onClose }: MaterialHistoryDialogProps) {
  return (
    <Dialog title={text("history.title")} isOpen={material !== null} onClose={onClose}>
      {material && <History material={material} onClose={onClose} />}
    </Dialog>
  );
}

function History({ material, onClose }: { readonly material: Material; readonly onClose: () => void }) {
  const { materialId, courseId, kind, title } = material;
  const now = useRead("materials.getMaterial", { materialId });
  const revisions = useRead("materials.listMaterialRevisions", { materialId });
  const restore = useCommand("materials.restoreMaterialRevision");
  const withdraw = useCommand("materials.withdrawMaterialRevision");
  const replace = useCommand("materials.replaceMaterialFile");
  const version = now.data?.version ?? material.version;
  const uploads = useUploads(async (uploadId, _file, key) => {
    await replace.run({ materialId, version, uploadId }, key);
    toast(text("history.replaced", { title }));
  });
  return (
    <div className="stack">
      {kind === "file" && (
        <UploadField
          uploads={uploads}
          label={text("history.drop")}
          hint={text("history.dropHint")}
          room={1}
          showsDone
        />
      )}
      <ErrorNotice error={restore.error ?? withdraw.error} />
      <Loaded of={revisions}>
        {({ items: all }) => (
          <ul className="list" aria-label={text("history.title")}>
            {all.map(({ revision, isCurrent, madeBy, madeAt, note, file, url, access }) => (
              <li key={revision}>
                <div className="grow stack-tight">
                  <p className="row">
                    <PlaceLink className="item-title" href={places.revision(courseId, materialId, revision)}>
                      {text("history.revision", { revision })}
                    </PlaceLink>
                    {isCurrent && <Badge tone="good">{text("history.current")}</Badge>}
                    {access === "withdrawn" && <Badge>{text("history.withdrawn")}</Badge>}
                    {access === "never_shown" && <Badge>{text("history.neverShown")}</Badge>}
                  </p>
                  <p className="faint">
                    {madeBy.name} · <DateTime at={madeAt} />
                  </p>
                  {(note !== "" || file !== null || url !== null) && (
                    <p className="soft">{[note, file?.fileName ?? url ?? ""].filter(Boolean).join(" · ")}</p>
                  )}
                </div>
                {(access === "open" || access === "withdrawn") && (
                  <Button
                    isPending={withdraw.isPending}
                    onPress={() =>
                      void withdraw.run({ materialId, revision, withdrawn: access === "open" }).then(
                        () =>
                          toast(
                            text(access === "open" ? "history.nowWithdrawn" : "history.nowOpen", {
                              revision,
                            }),
                          ),
                        () => {},
                      )
                    }
                  >
                    {text(access === "open" ? "history.withdraw" : "history.giveBack")}
                  </Button>
                )}
                {!isCurrent && (
                  <Button
                    isPending={restore.isPending}
                    onPress={() =>
                      void restore.run({ materialId, version, revision }).then(
                        () => toast(text("history.restored", { revision })),
                        () => {},
                      )
                    }
                  >
                    {text("restore")}
                  </Button>
                )}
              </li>
            ))}
          </ul>
        )}
      </Loaded>
      <div className="dialog-actions">
        <Button onPress={onClose}>{text("close")}</Button>
      </div>
    </div>
  );
}
