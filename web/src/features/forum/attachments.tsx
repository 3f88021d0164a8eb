/** Files attached to a question or an answer. */

import { command, read } from "../../client/client.ts";
import type { ThreadDetail } from "../../client/contract.ts";
import { AttachmentList } from "../../shared/attachments/attachment-list.tsx";
import { useFiles } from "../../shared/attachments/attachments-field.tsx";
import "./forum.css";

type Attachment = ThreadDetail["attachments"][number];

/** The attached files of the form `draft`. Call `forget` after sending it. */
export function useAttachments(courseId: string, draft: string) {
  return useFiles(draft, (uploadId, key) => command("forum.addAttachment", { courseId, uploadId }, key));
}

export function ThreadFiles({ attachments }: { readonly attachments: readonly Attachment[] }) {
  if (attachments.length === 0) return null;
  return (
    <div className="attachments">
      <AttachmentList
        items={attachments}
        keyOf={({ attachmentId }) => attachmentId}
        linkOf={({ attachmentId }) => read("forum.getAttachment", { attachmentId })}
      />
    </div>
  );
}
