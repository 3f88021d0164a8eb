/** Turns a class into materials: a page with its notes, and a file with its recording. */
import { useRouter } from "@tanstack/react-router";
import { type RefObject, useState } from "react";
import { useCommand, useRead } from "../../../client/data.ts";
import { UploadList } from "../../../shared/files/upload-list.tsx";
import { useUploads } from "../../../shared/files/upload-queue.ts";
import { places } from "../../../shared/links/place-link.tsx";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Checkbox, Select } from "../../../ui/forms/choices.tsx";
import { FileDrop } from "../../../ui/forms/file-drop.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { pictureFile } from "../board/board-picture.tsx";
import type { LiveClass } from "../classes.ts";

interface AddProps {
  readonly liveClass: LiveClass;
  /** The whiteboard on the page. Empty if no one drew. */
  readonly picture: RefObject<SVGSVGElement | null>;
  readonly onClose: () => void;
}

const noModule = "none";

export function AddToMaterials({ liveClass, picture, onClose }: AddProps) {
  const { history } = useRouter();
  const { classId, courseId, title, notes } = liveClass;
  const outline = useRead("courses.getOutline", { courseId }).data;
  const modules = (outline ? [outline, ...outline.headings] : []).flatMap((part) => part.modules);
  const uploadFile = useCommand("live-classes.uploadClassFile");
  const uploadMaterial = useCommand("materials.courseMaterialUpload");
  const add = useCommand("live-classes.addToMaterials");
  const [module, setModule] = useState(noModule);
  const [published, setPublished] = useState(false);
  const [includesChat, setIncludesChat] = useState(true);
  const [recording, setRecording] = useState<File | null>(null);
  const placement = { moduleId: module === noModule ? null : module, published };

  async function finish(recordingId?: string) {
    const { materialId } = await add.run({
      classId,
      ...placement,
      includesChat,
      ...(recordingId && { recordingId }),
    });
    toast(text("live-classes.after.added"));
    history.push(places.material(courseId, notes === null ? materialId : (recordingId ?? materialId)));
  }

  // One after the other: the picture, the recording, and then the page that shows both.
  const { queue, items, pending } = useUploads(async (uploadId, file, key) => {
    if (file === recording) {
      const named = { title: text("live-classes.after.recordingTitle", { title: title.slice(0, 180) }) };
      await finish(
        (await uploadMaterial.run({ courseId, ...placement, ...named, uploadId }, key)).materialId,
      );
    } else {
      await uploadFile.run({ classId, kind: "board", uploadId }, key);
      await addRecording();
    }
  });
  const addRecording = async () => (recording === null ? finish() : queue.add([recording]));
  const start = async () =>
    notes === null && picture.current !== null
      ? queue.add([await pictureFile(picture.current)])
      : addRecording();

  return (
    <Dialog
      title={text(notes === null ? "live-classes.after.add" : "live-classes.after.addRecording")}
      isOpen
      onClose={onClose}
    >
      <Form draft={null} onSubmit={start}>
        {({ isPending }) => (
          <>
            {notes === null && <p className="soft">{text("live-classes.after.hint")}</p>}
            <FileDrop
              label={text("live-classes.after.chooseRecording")}
              hint={recording?.name ?? text("live-classes.after.recordingHint")}
              accept={["video/*", "audio/*"]}
              isDisabled={pending > 0}
              onFiles={([file]) => setRecording(file ?? null)}
            />
            {modules.length > 0 && (
              <Select
                label={text("live-classes.after.module")}
                options={[
                  { value: noModule, label: text("live-classes.after.noModule") },
                  ...modules.map((each) => ({ value: each.moduleId, label: each.title })),
                ]}
                value={module}
                onChange={setModule}
              />
            )}
            {notes === null && (
              <Checkbox isSelected={includesChat} onChange={setIncludesChat}>
                {text("live-classes.after.includesChat")}
              </Checkbox>
            )}
            <Checkbox isSelected={published} onChange={setPublished}>
              {text("live-classes.after.publish")}
            </Checkbox>
            <UploadList queue={queue} items={items} />
            <div className="dialog-actions">
              <Button onPress={onClose}>{text("cancel")}</Button>
              <Button
                type="submit"
                look="primary"
                isDisabled={notes !== null && recording === null}
                isPending={isPending || pending > 0}
              >
                {text("live-classes.after.add")}
              </Button>
            </div>
          </>
        )}
      </Form>
    </Dialog>
  );
}
