/** Who has more time or attempts, in all quizzes of a course or in one. */
import { useState } from "react";
import { Paged } from "../../../app/frame/loaded.tsx";
import { useCommand, usePages } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { dateTimeIn } from "../../../shared/dates/course-dates.ts";
import { pointsText } from "../../../shared/grading/points-text.ts";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { Badge, EmptyState } from "../../../ui/elements.tsx";
import { Menu } from "../../../ui/menu.tsx";
import { text } from "../../../ui/text.ts";
import { useQuiz } from "../quiz/quiz-context.ts";
import { type Accommodation, AccommodationDialog, type Scope } from "./set-accommodation.tsx";

export function CourseAccommodationsPage() {
  const { courseId, timeZone } = useCourse();
  return <Accommodations scope={{ courseId, timeZone, quizId: null }} />;
}

export function QuizAccommodationsPage() {
  return <Accommodations scope={useQuiz()} />;
}

function Accommodations({ scope }: { readonly scope: Scope }) {
  const { courseId, quizId } = scope;
  const list = usePages("quizzes.listAccommodations", quizId === null ? { courseId } : { courseId, quizId });
  const [isAdding, setAdding] = useState(false);
  return (
    <section className="section" aria-labelledby="accommodations">
      <div className="row row-apart">
        <h2 id="accommodations">{text("quiz.tab.accommodations")}</h2>
        <IfOpen>
          <Button icon="plus" onPress={() => setAdding(true)}>
            {text("accommodation.add")}
          </Button>
        </IfOpen>
      </div>
      <p className="soft prose">
        {text(quizId === null ? "accommodation.leadCourse" : "accommodation.leadQuiz")}
      </p>
      <Paged of={list}>
        {(all) =>
          all.length === 0 ? (
            <EmptyState icon="clock" title={text("accommodation.none")} />
          ) : (
            <ul className="list">
              {all.map((each) => (
                <Row key={each.accommodationId} scope={scope} accommodation={each} />
              ))}
            </ul>
          )
        }
      </Paged>
      {isAdding && <AccommodationDialog scope={scope} onClose={() => setAdding(false)} />}
    </section>
  );
}

function Row({ scope, accommodation }: { readonly scope: Scope; readonly accommodation: Accommodation }) {
  const remove = useCommand("quizzes.removeAccommodation");
  const [dialog, open] = useState<"edit" | "remove" | null>(null);
  const { accommodationId, name, quizId, timeFactor, extraMinutes, extraAttempts, opensAt, closesAt } =
    accommodation;
  const facts = [
    timeFactor !== null && text("accommodation.factorOf", { factor: pointsText(timeFactor) }),
    extraMinutes > 0 && text("accommodation.minutesOf", { count: extraMinutes }),
    extraAttempts > 0 && text("accommodation.attemptsOf", { count: extraAttempts }),
    opensAt !== null && text("quiz.opensOn", { when: dateTimeIn(opensAt, scope.timeZone) }),
    closesAt !== null && text("quiz.closesOn", { when: dateTimeIn(closesAt, scope.timeZone) }),
  ];
  return (
    <li>
      <div className="grow">
        <p className="item-title">{name}</p>
        <p className="faint">{facts.filter(Boolean).join(" · ")}</p>
        {accommodation.warnings.length > 0 && (
          <p className="field-error">{accommodation.warnings.join(" ")}</p>
        )}
      </div>
      <Badge>{text(quizId === null ? "accommodation.allQuizzes" : "accommodation.thisQuiz")}</Badge>
      <IfOpen>
        <Menu
          label={text("actionsFor", { name })}
          actions={(["edit", "remove"] as const).map((id) => ({
            id,
            label: text(id),
            isDangerous: id === "remove",
            run: () => open(id),
          }))}
        />
      </IfOpen>
      {dialog === "edit" && (
        <AccommodationDialog
          scope={{ ...scope, quizId }}
          student={accommodation}
          onClose={() => open(null)}
        />
      )}
      <ConfirmDialog
        title={text("accommodation.removeTitle", { name })}
        isOpen={dialog === "remove"}
        onClose={() => open(null)}
        confirmLabel={text("remove")}
        cancelLabel={text("cancel")}
        isDanger
        onConfirm={async (key) => void (await remove.run({ accommodationId }, key))}
      >
        <p>{text("accommodation.removeHint")}</p>
      </ConfirmDialog>
    </li>
  );
}
