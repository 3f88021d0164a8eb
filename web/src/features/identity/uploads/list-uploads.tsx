/** Unfinished uploads, so that people can cancel them. Hidden if there are none. */
import { useCommand, useRead } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { bytesText, DateTime } from "../../../ui/elements.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";

export function UploadsSection() {
  const uploads = useRead("identity.listUploads", {});
  const cancel = useCommand("identity.cancelUpload");
  const items = uploads.data?.items ?? [];
  if (items.length === 0) return null;
  return (
    <section className="section" aria-labelledby="uploads">
      <h2 id="uploads">{text("uploads.title")}</h2>
      <p className="soft prose">{text("uploads.lead")}</p>
      <ErrorNotice error={cancel.error} />
      <ul className="list">
        {items.map(({ id, fileName, bytes, bytesReceived, expiresAt }) => (
          <li key={id}>
            <div className="grow stack-tight">
              <span className="item-title">{fileName}</span>
              <p className="faint row">
                <span>
                  {bytes === null
                    ? bytesText(bytesReceived)
                    : text("uploads.arrived", { sent: bytesText(bytesReceived), total: bytesText(bytes) })}
                </span>
                <span>
                  {text("uploads.until")} <DateTime at={expiresAt} />
                </span>
              </p>
            </div>
            <Button
              onPress={() =>
                void cancel.run({ uploadId: id }).then(
                  () => toast(text("uploads.cancelled")),
                  () => undefined,
                )
              }
              aria-label={text("uploads.cancelOf", { name: fileName })}
            >
              {text("uploads.cancel")}
            </Button>
          </li>
        ))}
      </ul>
    </section>
  );
}
