/** Downloads grades as CSV, in the format that people's spreadsheet expects. */
import { type ReactNode, useState } from "react";
import { Button } from "../../ui/button.tsx";
import { saveCsv } from "../../ui/csv-chunks.ts";
import { Select } from "../../ui/forms/choices.tsx";
import { ErrorNotice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import "./settings-messages.ts";

const formats = {
  plain: { separator: "comma", decimal: "point" },
  excel: { separator: "semicolon", decimal: "comma" },
  tab: { separator: "tab", decimal: "point" },
} as const;
type Format = keyof typeof formats;

interface CsvDownloadProps {
  readonly label: string;
  readonly load: (
    format: (typeof formats)[Format],
  ) => Promise<{ readonly fileName: string; readonly text: string }>;
  /** More choices about the file. */
  readonly children?: ReactNode;
}

export function CsvDownload({ label, load, children }: CsvDownloadProps) {
  const [format, setFormat] = useState<Format>("plain");
  const [isPending, setPending] = useState(false);
  const [error, setError] = useState<unknown>(null);
  function save() {
    setPending(true);
    setError(null);
    load(formats[format])
      .then((file) => saveCsv(file.fileName, file.text), setError)
      .finally(() => setPending(false));
  }
  return (
    <>
      <div className="progress-filters">
        {children}
        <Select
          label={text("csv.form")}
          options={(["plain", "excel", "tab"] as const).map((value) => ({
            value,
            label: text(`csv.form.${value}`),
          }))}
          value={format}
          onChange={setFormat}
        />
        <Button icon="download" isPending={isPending} onPress={save}>
          {label}
        </Button>
      </div>
      <ErrorNotice error={error} />
    </>
  );
}
