/** Exports grades as CSV and imports them again. */
import { useNavigate } from "@tanstack/react-router";
import { useState } from "react";
import { command, read } from "../../../client/client.ts";
import { usePages } from "../../../client/data.ts";
import { IfOpen, UnlessLimited, useIsOpen } from "../../../shared/course/if-open.tsx";
import { csvTypes, EarlierImports, ImportUpload } from "../../../shared/imports/start-import.tsx";
import { Button } from "../../../ui/button.tsx";
import { saveCsv } from "../../../ui/csv-chunks.ts";
import { Dialog } from "../../../ui/dialog.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import "../messages.ts";

const forms = {
  plain: { separator: "comma", decimal: "point" },
  excel: { separator: "semicolon", decimal: "comma" },
  tab: { separator: "tab", decimal: "point" },
} as const;
type Form = keyof typeof forms;

export function CsvDialog({
  courseId,
  onClose,
}: {
  readonly courseId: string;
  readonly onClose: () => void;
}) {
  return (
    <Dialog title={text("csv.title")} isOpen={true} onClose={onClose}>
      <Export courseId={courseId} />
      <UnlessLimited>
        <Import courseId={courseId} />
      </UnlessLimited>
    </Dialog>
  );
}

function Import({ courseId }: { readonly courseId: string }) {
  const navigate = useNavigate();
  async function start(uploadId: string, key: string) {
    const { importId } = await command("grades.uploadGradeImport", { courseId, uploadId }, key);
    await navigate({ to: "/courses/$courseId/grades/imports/$importId", params: { courseId, importId } });
  }
  const imports = usePages("grades.listGradeImports", { courseId });
  return (
    <>
      <IfOpen>
        <section className="section" aria-labelledby="csv-in">
          <h3 id="csv-in">{text("csv.in")}</h3>
          <p className="soft">{text("csv.inText")}</p>
          <ImportUpload accept={csvTypes} hint={text("csv.dropHint")} onUploaded={start} />
        </section>
      </IfOpen>
      <EarlierImports
        of={imports}
        heading="h3"
        pathOf={({ importId }) => `/courses/${courseId}/grades/imports/${importId}`}
      />
    </>
  );
}

function Export({ courseId }: { readonly courseId: string }) {
  const isOpenCourse = useIsOpen();
  const [form, setForm] = useState<Form>("plain");
  const [isPending, setPending] = useState(false);
  const [error, setError] = useState<unknown>(null);
  function save() {
    setPending(true);
    setError(null);
    read("grades.exportGradebook", { courseId, ...forms[form] })
      .then((file) => saveCsv(file.fileName, file.text), setError)
      .finally(() => setPending(false));
  }
  return (
    <section className="section" aria-labelledby="csv-out">
      <h3 id="csv-out">{text("csv.out")}</h3>
      <p className="soft">
        {text("csv.outText")} {isOpenCourse && text("csv.outBack")}
      </p>
      <div className="progress-filters">
        <Select
          label={text("csv.form")}
          options={(["plain", "excel", "tab"] as const).map((value) => ({
            value,
            label: text(`csv.form.${value}`),
          }))}
          value={form}
          onChange={setForm}
        />
        <Button icon="download" isPending={isPending} onPress={save}>
          {text("csv.save")}
        </Button>
      </div>
      <ErrorNotice error={error} />
    </section>
  );
}
