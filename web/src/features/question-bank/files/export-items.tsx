/** Exports questions, and first shows what the format does to each one. */
import { useMutation } from "@tanstack/react-query";
import { useParams } from "@tanstack/react-router";
import { useEffect, useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { read } from "../../../client/client.ts";
import type { ReadOutput } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { atNode } from "../../../client/nodes.ts";
import { Button } from "../../../ui/button.tsx";
import { saveText } from "../../../ui/csv-chunks.ts";
import { EmptyState, PageHead } from "../../../ui/elements.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { BankPath } from "../bank/bank-path.tsx";
import { PoolFields } from "../bank/pool-fields.tsx";
import type { ItemPool } from "../item-types.ts";
import { type Outcome, Report, ReportLine } from "./report.tsx";
import "./messages.ts";

const formats = ["moodle_xml", "qti_1", "qti_2", "qti_3", "gift", "aiken", "csv"] as const;
const shownAtOnce = 100;

type Page = ReadOutput<"question-bank.checkItemExport">;
interface Choice {
  readonly courseId: string;
  readonly pool: ItemPool;
  readonly format: (typeof formats)[number];
}

export function ExportItemsPage() {
  const { courseId = "" } = useParams({ strict: false });
  const bank = useRead("question-bank.getBank", { courseId });
  const [pool, setPool] = useState<ItemPool>({ category: [], tags: [] });
  const [format, setFormat] = useState<Choice["format"]>("moodle_xml");
  return (
    <>
      <PageHead title={text("itemFiles.exportTitle")} path={<BankPath courseId={courseId} />} />
      <Loaded of={bank}>
        {() => (
          <div className="stack">
            <div className="report-field">
              <Select
                label={text("itemFiles.format")}
                value={format}
                onChange={setFormat}
                options={formats.map((value) => ({ value, label: text(`itemFiles.format.${value}`) }))}
              />
            </div>
            <PoolFields courseId={courseId} pool={pool} onChange={setPool} />
            <Checked key={JSON.stringify([pool, format])} courseId={courseId} pool={pool} format={format} />
          </div>
        )}
      </Loaded>
    </>
  );
}

/** All pages of the report. It isn't live, because each page takes a while to make. */
function useCheck({ courseId, pool, format }: Choice) {
  const [check, setCheck] = useState<{ lines: Page["items"]; isDone: boolean; error?: unknown }>({
    lines: [],
    isDone: false,
  });
  useEffect(() => {
    const leaving = new AbortController();
    async function from(before: Page["items"], cursor?: string): Promise<void> {
      const { items, nextCursor } = await read(
        "question-bank.checkItemExport",
        { courseId, ...pool, format, cursor },
        leaving.signal,
      );
      const lines = [...before, ...items];
      setCheck({ lines, isDone: nextCursor === null });
      if (nextCursor !== null) await from(lines, nextCursor);
    }
    from([]).catch(
      (error: unknown) => leaving.signal.aborted || setCheck({ lines: [], isDone: true, error }),
    );
    return () => leaving.abort();
  }, [courseId, pool, format]);
  return check;
}

async function download({ courseId, pool, format }: Choice): Promise<void> {
  const input = { courseId, ...pool, skipRefused: true };
  if (format === "qti_1" || format === "qti_2" || format === "qti_3")
    location.assign(atNode((await read("question-bank.exportItemPackage", { ...input, format })).url));
  else saveText(await read("question-bank.exportItems", { ...input, format }));
}

function Checked(choice: Choice) {
  const { lines, isDone, error } = useCheck(choice);
  const [shown, setShown] = useState<Outcome | "all">("all");
  const [shownMax, setShownMax] = useState(shownAtOnce);
  const saving = useMutation({ mutationFn: download });
  if (error) return <ErrorNotice error={error} />;
  if (!isDone)
    return (
      <p role="status" className="soft">
        {text("itemFiles.checking", { number: lines.length })}
      </p>
    );
  if (lines.length === 0)
    return <EmptyState icon="task" title={text("itemFiles.nothing")} hint={text("itemFiles.nothingHint")} />;
  const only = (wanted: Outcome | "all") =>
    lines.filter(({ outcome }) => wanted === "all" || outcome === wanted);
  const counts = {
    exact: only("exact").length,
    degraded: only("degraded").length,
    refused: only("refused").length,
  };
  const count = lines.length - counts.refused;
  return (
    <>
      <div className="row">
        <Button
          look="primary"
          icon="download"
          isDisabled={count === 0}
          isPending={saving.isPending}
          onPress={() => saving.mutate(choice)}
        >
          {text("itemFiles.download", { count })}
        </Button>
        <p role="status">{text("import.counts", counts)}</p>
      </div>
      <ErrorNotice error={saving.error} />
      <Report counts={counts} shown={shown} onShow={setShown}>
        <ul className="list">
          {only(shown)
            .slice(0, shownMax)
            .map((line) => (
              <ReportLine key={line.itemId} courseId={choice.courseId} line={line} />
            ))}
        </ul>
        {only(shown).length > shownMax && (
          <Button onPress={() => setShownMax(shownMax + shownAtOnce)}>{text("itemFiles.more")}</Button>
        )}
      </Report>
    </>
  );
}
