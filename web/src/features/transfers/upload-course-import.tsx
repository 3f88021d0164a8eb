/** Where a course is imported and exported. */
import { useMutation } from "@tanstack/react-query";
import { useNavigate } from "@tanstack/react-router";
import { command, read } from "../../client/client.ts";
import { usePages } from "../../client/data.ts";
import { atNode } from "../../client/nodes.ts";
import { useCourse } from "../../shared/course/course-context.ts";
import { IfOpen } from "../../shared/course/if-open.tsx";
import { EarlierImports, ImportUpload } from "../../shared/imports/start-import.tsx";
import { Button } from "../../ui/button.tsx";
import { ErrorNotice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import "./messages.ts";

const accepted = [".imscc", ".mbz", ".zip"];

export function TransfersPage() {
  const navigate = useNavigate();
  const { courseId, mayTeach } = useCourse();
  const imports = usePages("transfers.listCourseImports", { courseId });
  async function start(uploadId: string, key: string) {
    const { importId } = await command("transfers.uploadCourseImport", { courseId, uploadId }, key);
    await navigate({ to: "/courses/$courseId/imports/$importId", params: { courseId, importId } });
  }
  return (
    <div className="stack">
      {mayTeach && (
        <IfOpen>
          <section className="stack" aria-labelledby="import">
            <h2 id="import">{text("transfers.importTitle")}</h2>
            <p className="soft prose">{text("transfers.importLead")}</p>
            <ImportUpload accept={accepted} hint={text("transfers.dropHint")} onUploaded={start} />
            <details className="prose import-help">
              <summary>{text("transfers.how")}</summary>
              <p>{text("transfers.howCanvas")}</p>
              <p>{text("transfers.howMoodle")}</p>
              <p>{text("transfers.howOthers")}</p>
            </details>
          </section>
        </IfOpen>
      )}
      <EarlierImports of={imports} pathOf={({ importId }) => `/courses/${courseId}/imports/${importId}`} />
      {mayTeach && <Export courseId={courseId} />}
    </div>
  );
}

function Export({ courseId }: { readonly courseId: string }) {
  const download = useMutation({
    mutationFn: () => read("transfers.exportCourse", { courseId }),
    onSuccess: ({ url }) => location.assign(atNode(url)),
  });
  return (
    <section className="section" aria-labelledby="export">
      <h2 id="export">{text("transfers.exportTitle")}</h2>
      <p className="soft prose">{text("transfers.exportLead")}</p>
      <div className="row">
        <Button icon="download" isPending={download.isPending} onPress={() => download.mutate()}>
          {text("transfers.export")}
        </Button>
      </div>
      <ErrorNotice error={download.error} />
    </section>
  );
}
