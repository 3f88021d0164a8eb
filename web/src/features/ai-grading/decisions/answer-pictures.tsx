/** A handwritten answer as its student wrote it. No one grades from what a model has read alone. */
import { useRead } from "../../../client/data.ts";
import { atNode } from "../../../client/nodes.ts";
import { PatientImage } from "../../../shared/files/patient-image.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";

export function AnswerPictures({ answerId, alt }: Readonly<Record<"answerId" | "alt", string>>) {
  const { data, error, refetch } = useRead("paper-exams.getPaperAnswer", { answerId });
  return (
    <>
      <ErrorNotice error={error} onRetry={() => void refetch()} />
      {data?.pictures.map(({ file, box }) => (
        <PatientImage
          key={file.fileName}
          className="ai-picture"
          style={{ aspectRatio: (box.right - box.left) / (box.bottom - box.top) }}
          src={"url" in file ? atNode(String(file.url)) : ""}
          alt={alt}
        />
      ))}
    </>
  );
}
