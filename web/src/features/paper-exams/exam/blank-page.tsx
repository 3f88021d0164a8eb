/** One page of the blank exam, with its regions. */

import { Region } from "../../../shared/regions/region.tsx";
import { Menu } from "../../../ui/menu.tsx";
import { text } from "../../../ui/text.ts";
import { PaperPicture, pageName } from "../exam-page.tsx";
import type { Edited, Layout, Question } from "./layout.ts";
import { letterOfBox, withQuestion } from "./layout.ts";
import { withNewQuestion } from "./new-question.ts";

interface BlankPageProps {
  readonly page: Layout["pages"][number];
  readonly number: number;
  readonly edited: Edited;
  readonly selected: Question | undefined;
  readonly onSelect: (key: string) => void;
  readonly onChange: (edited: Edited) => void;
}

export function BlankPage({
  page: { width, height, file },
  number,
  edited,
  selected,
  onSelect,
  onChange,
}: BlankPageProps) {
  const page = { left: 0, top: 0, right: width, bottom: height };
  const { questions, nameBox, numberGrid } = edited;
  const fresh = { left: 0.1 * width, top: 0.4 * height, right: 0.9 * width, bottom: 0.6 * height };
  const change = ({ key }: Question, changes: Partial<Question>) =>
    onChange(withQuestion(edited, key, changes));

  function addQuestion() {
    const key = crypto.randomUUID();
    onChange(withNewQuestion(edited, key, { ...fresh, page: number }));
    onSelect(key);
  }
  const grid = { box: { left: width - 160, top: 60, right: width - 48, bottom: 214 }, digits: 8 };
  const actions = [
    { id: "question", label: text("paper.addQuestion"), run: addQuestion },
    selected && {
      id: "region",
      label: text("paper.addRegion", { label: selected.label }),
      run: () => change(selected, { areas: [...selected.areas, { ...fresh, page: number }] }),
    },
    number === 1 &&
      nameBox === null && {
        id: "name",
        label: text("paper.nameRegion"),
        run: () => onChange({ ...edited, nameBox: fresh }),
      },
    number === 1 &&
      numberGrid === null && {
        id: "grid",
        label: text("paper.grid"),
        run: () => onChange({ ...edited, numberGrid: grid }),
      },
  ].flatMap((each) => each || []);
  const own = { page, kind: "name", isSelected: true, onSelect() {} } as const;

  return (
    <section className="stack-tight" aria-label={pageName(number)}>
      <div className="row row-apart">
        <h2 className="field-label">{pageName(number)}</h2>
        <Menu
          label={text("paper.addTo", { number })}
          button={{ text: text("paper.add"), icon: "plus" }}
          actions={actions}
        />
      </div>
      <PaperPicture picture={{ pageId: "", box: page, file }} alt={pageName(number)}>
        {questions.map((question) => {
          const { key, label, areas, boxes, correct } = question;
          const shared = { page, isSelected: key === selected?.key, onSelect: () => onSelect(key) };
          const regions = areas.map((area, at) =>
            area.page !== number ? null : (
              <Region
                {...shared}
                key={`${key} area ${at.toString()}`}
                kind="question"
                box={area}
                label={label}
                name={text("paper.question", { label })}
                onChange={(box) => change(question, { areas: areas.with(at, { ...box, page: number }) })}
                onRemove={() =>
                  change(question, {
                    areas: areas.toSpliced(at, 1),
                    ...(at === 0 && { boxes: [], correct: [] }),
                  })
                }
              />
            ),
          );
          const choices = (areas[0]?.page === number ? boxes : []).map((box, at) => (
            <Region
              {...shared}
              key={`${key} ${letterOfBox(at)}`}
              kind={correct.includes(at) ? "correct" : "choice"}
              box={box}
              label={letterOfBox(at)}
              name={text("paper.boxName", { label, letter: letterOfBox(at) })}
              onChange={(next) => change(question, { boxes: boxes.with(at, next) })}
              onRemove={() =>
                change(question, {
                  boxes: boxes.toSpliced(at, 1),
                  correct: correct.flatMap((each) => (each === at ? [] : each - Number(each > at))),
                })
              }
            />
          ));
          return [...regions, ...choices];
        })}
        {number === 1 && nameBox !== null && (
          <Region
            {...own}
            box={nameBox}
            label={text("name")}
            name={text("paper.nameRegion")}
            onChange={(box) => onChange({ ...edited, nameBox: box })}
            onRemove={() => onChange({ ...edited, nameBox: null })}
          />
        )}
        {number === 1 && numberGrid !== null && (
          <Region
            {...own}
            kind="grid"
            box={numberGrid.box}
            label={text("paper.gridShort")}
            name={text("paper.grid")}
            onChange={(box) => onChange({ ...edited, numberGrid: { ...numberGrid, box } })}
            onRemove={() => onChange({ ...edited, numberGrid: null })}
          />
        )}
      </PaperPicture>
    </section>
  );
}
