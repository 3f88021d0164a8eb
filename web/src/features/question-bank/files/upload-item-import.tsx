/** Where an import of questions starts. */
import { useMutation } from "@tanstack/react-query";
import { useNavigate, useParams } from "@tanstack/react-router";
import { command, read } from "../../../client/client.ts";
import { usePages } from "../../../client/data.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { csvTypes, EarlierImports, ImportUpload } from "../../../shared/imports/start-import.tsx";
import { Button } from "../../../ui/button.tsx";
import { saveCsv } from "../../../ui/csv-chunks.ts";
import { PageHead } from "../../../ui/elements.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { BankPath } from "../bank/bank-path.tsx";
import "./messages.ts";

const accepted = [".xml", ".zip", ".imscc", ".qti", ".gift", ".aiken", ...csvTypes];

export function ItemImportsPage() {
  const { courseId = "" } = useParams({ strict: false });
  const navigate = useNavigate();
  const imports = usePages("question-bank.listItemImports", { courseId });
  const template = useMutation({
    mutationFn: () => read("question-bank.getItemImportTemplate", { courseId }),
    onSuccess: (file) => saveCsv(file.fileName, file.text),
  });
  async function start(uploadId: string, key: string) {
    const { importId } = await command("question-bank.uploadItemImport", { courseId, uploadId }, key);
    await navigate({
      to: "/courses/$courseId/question-bank/imports/$importId",
      params: { courseId, importId },
    });
  }
  return (
    <>
      <PageHead title={text("itemFiles.importTitle")} path={<BankPath courseId={courseId} />} />
      <div className="stack">
        {imports.data && (
          <IfOpen>
            <div className="stack">
              <p className="soft">{text("itemFiles.importLead")}</p>
              <ImportUpload accept={accepted} hint={text("itemFiles.dropHint")} onUploaded={start} />
              <div className="row">
                <Button icon="download" isPending={template.isPending} onPress={() => template.mutate()}>
                  {text("itemFiles.template")}
                </Button>
              </div>
              <ErrorNotice error={template.error} />
            </div>
          </IfOpen>
        )}
        <EarlierImports
          of={imports}
          pathOf={({ importId }) => `/courses/${courseId}/question-bank/imports/${importId}`}
        />
      </div>
    </>
  );
}
