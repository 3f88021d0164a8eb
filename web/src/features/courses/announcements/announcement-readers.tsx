import { Paged } from "../../../app/frame/loaded.tsx";
import type { Announcement } from "../../../client/contract.ts";
import { usePages } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { dateTimeText } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import "../messages.ts";

export interface ReadersDialogProps {
  readonly announcement: Announcement;
  readonly onClose: () => void;
}

export function ReadersDialog({ announcement: { announcementId, title }, onClose }: ReadersDialogProps) {
  const list = usePages("courses.listAnnouncementReaders", { announcementId });
  return (
    <Dialog title={text("announcements.readers", { title })} isOpen onClose={onClose}>
      <Paged of={list}>
        {(readers) =>
          readers.length === 0 ? (
            <p className="soft">{text("noStudents")}</p>
          ) : (
            <ul className="list announcement-readers">
              {readers.map(({ person, readAt }) => (
                <li key={person.personId}>
                  <span className="grow">{person.name}</span>
                  <span className={readAt === null ? "soft" : "faint"}>
                    {readAt === null
                      ? text("announcements.notRead")
                      : text("announcements.readAt", { when: dateTimeText(readAt) })}
                  </span>
                </li>
              ))}
            </ul>
          )
        }
      </Paged>
      <div className="dialog-actions">
        <Button onPress={onClose} autoFocus>
          {text("close")}
        </Button>
      </div>
    </Dialog>
  );
}
