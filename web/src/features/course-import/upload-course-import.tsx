/** Where a course is imported and exported. */

import { useMutation } from "@tanstack/react-query";
import { useNavigate } from "@tanstack/react-router";
import { leftOutOfExport } from "../../../../src/shared/work-and-study.ts";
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

export function CourseImportsPage() {
  const navigate = useNavigate();
  const { courseId, mayTeach } = useCourse();
  const imports = usePages("course-import.listCourseImports", { courseId });
  async function start(uploadId: string, key: string) {
    const { importId } = await command("course-import.uploadCourseImport", { courseId, uploadId }, key);
    await navigate({ to: "/courses/$courseId/imports/$importId", params: { courseId, importId } });
  }
  return (
    <div className="stack">
      {mayTeach && (
        <IfOpen>
          <section className="stack" aria-labelledby="import">
            <h2 id="import">{text("course-import.importTitle")}</h2>
            <p className="soft prose">{text("course-import.importLead")}</p>
            <ImportUpload accept={accepted} hint={text("course-import.dropHint")} onUploaded={start} />
            <details className="prose import-help">
              <summary>{text("course-import.how")}</summary>
              <p>{text("course-import.howLyceum")}</p>
              <p>{text("course-import.howCanvas")}</p>
              <p>{text("course-import.howMoodle")}</p>
              <p>{text("course-import.howOthers")}</p>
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
    mutationFn: () => read("course-import.exportCourse", { courseId }),
    onSuccess: ({ url }) => location.assign(atNode(url)),
  });
  return (
    <section className="section" aria-labelledby="export">
      <h2 id="export">{text("course-import.exportTitle")}</h2>
      <p className="soft prose">{text("course-import.exportLead")}</p>
      <details className="prose import-help">
        <summary>{text("course-import.leftOutTitle")}</summary>
        <ul>
          {leftOutOfExport.map(([name]) => (
            <li key={name}>{text(`course-import.leftOut.${name}`)}</li>
          ))}
        </ul>
      </details>
      <div className="row">
        <Button icon="download" isPending={download.isPending} onPress={() => download.mutate()}>
          {text("course-import.export")}
        </Button>
      </div>
      <ErrorNotice error={download.error} />
    </section>
  );
}
