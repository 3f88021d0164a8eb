/** Says where a scanned page belongs. It starts with what its codes or its neighbors suggest. */
import type { ReactNode } from "react";
import { useState } from "react";
import { useCommand } from "../../../client/data.ts";
import { Button, IconButton } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { Menu } from "../../../ui/menu.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { pageName, QuestionChoice, Scan, useExam } from "../exam-page.tsx";

export interface PageToPlace {
  readonly pageId: string;
  readonly paperNumber: number | null;
  readonly pageNumber: number;
  readonly turns?: number;
}

interface PlacePageProps {
  readonly page: PageToPlace;
  /** The page, turned as it will be. */
  readonly picture: (turns: number) => ReactNode;
  readonly label: string;
  readonly onDone?: () => void;
  /** Other buttons. */
  readonly children?: ReactNode;
}

export function PlacePage({ page, picture, label, onDone, children }: PlacePageProps) {
  const { examId, found } = useExam();
  const placing = useCommand("paper-exams.placeScannedPages");
  const [paper, setPaper] = useState(String(page.paperNumber ?? ""));
  const [pageNumber, setPageNumber] = useState(page.pageNumber);
  const [questionIds, setQuestionIds] = useState<readonly string[]>([]);
  const [turns, setTurns] = useState(page.turns ?? 0);
  const numbers = Array.from({ length: (found.data?.progress?.pages ?? 0) + 1 }, (_, at) => at);

  async function place(paperNumber: number | null) {
    const placed = await placing.run({
      examId,
      pageIds: [page.pageId],
      paperNumber,
      pageNumber,
      questionIds: [...questionIds],
      turns,
    });
    toast(text("paper.placed", { number: placed.paperNumber }));
    onDone?.();
  }
  const isNumber = /^\d{1,4}$/.test(paper.trim());

  return (
    <div className="paper-placing">
      <div className="paper-pair">{picture(turns)}</div>
      <div className="stack">
        <div className="paper-question">
          <NumberField
            label={text("paper.paperNumber")}
            min={1}
            isKept={false}
            isRequired
            value={paper}
            onChange={setPaper}
          />
          <Select
            label={text("paper.pageNumber")}
            options={numbers.map((number) => ({ value: String(number), label: pageName(number) }))}
            value={String(pageNumber)}
            onChange={(number) => setPageNumber(Number(number))}
          />
          <IconButton icon="again" label={text("paper.turn")} onPress={() => setTurns((turns + 1) % 4)} />
        </div>
        {pageNumber === 0 && (
          <QuestionChoice
            questions={found.data?.questions ?? []}
            chosen={questionIds}
            onChange={setQuestionIds}
          />
        )}
        <ErrorNotice error={placing.error} />
        <div className="row">
          <Button
            isDisabled={!isNumber}
            isPending={placing.isPending}
            onPress={() => void place(Number(paper)).catch(() => {})}
          >
            {label}
          </Button>
          {children}

          <Menu
            label={text("paper.otherPlaces")}
            actions={[
              { id: "new", label: text("paper.newPaper"), run: () => void place(null).catch(() => {}) },
            ]}
          />
        </div>
      </div>
    </div>
  );
}

export function PlaceDialog({
  page,
  file,
  onClose,
}: {
  readonly page: PageToPlace;
  readonly file: object;
  readonly onClose: () => void;
}) {
  return (
    <Dialog title={text("paper.place")} isOpen isLive onClose={onClose}>
      <p className="soft">{text("paper.moveHint")}</p>
      <PlacePage
        page={page}
        picture={(turns) => <Scan file={file} alt={pageName(page.pageNumber)} turns={turns} />}
        label={text("paper.place")}
        onDone={onClose}
      >
        <Button onPress={onClose}>{text("cancel")}</Button>
      </PlacePage>
    </Dialog>
  );
}
