/** Each student's attempts and grade. During an exam, it shows how far everyone is. */

import { useState } from "react";
import { Paged } from "../../../app/frame/loaded.tsx";
import { read } from "../../../client/client.ts";
import type { ReadOutput } from "../../../client/contract.ts";
import { usePages } from "../../../client/data.ts";
import { IfOpen, UnlessLimited } from "../../../shared/course/if-open.tsx";
import { SectionFilter, useSectionFilter } from "../../../shared/course/section-filter.tsx";
import { StepsLine } from "../../../shared/grading/grade-steps.tsx";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { quizPath } from "../../../shared/links/quiz-path.ts";
import { StudentName } from "../../../shared/people/student-name.tsx";
import { Button, IconButton } from "../../../ui/button.tsx";
import { saveCsv } from "../../../ui/csv-chunks.ts";
import { dateTimeText, EmptyState } from "../../../ui/elements.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { useSettled } from "../../../ui/settled.ts";
import { type Column, Table } from "../../../ui/table.tsx";
import { text } from "../../../ui/text.ts";
import { WorkStateBadge } from "../../activities/activity/activity-facts.tsx";
import { ExtensionDialog } from "../../activities/extensions/set-extension.tsx";
import { AddTime } from "../exams/add-time.tsx";
import { type Quiz, useQuiz } from "../quiz/quiz-context.ts";
import { gradeText } from "../quiz/quiz-facts.tsx";
import { timeLimitText } from "../quiz/rules-text.ts";
import { Release } from "./release-results.tsx";
import "./messages.ts";

type Result = ReadOutput<"quizzes.listResults">["items"][number];
const filters = ["all", "in_progress", "submitted", "not_started"] as const;

export function Results() {
  const quiz = useQuiz();
  const { quizId, courseId } = quiz;
  const [filter, setFilter] = useState<(typeof filters)[number]>("all");
  const [typed, setTyped] = useState("");
  const section = useSectionFilter(courseId);
  const list = usePages("quizzes.listResults", { quizId, filter, search: useSettled(typed), ...section });
  const [accommodated, accommodate] = useState<Result | null>(null);
  const [isExporting, setExporting] = useState(false);
  const [error, setError] = useState<unknown>(null);

  function download() {
    setExporting(true);
    setError(null);
    read("quizzes.exportResults", { quizId, ...section })
      .then((file) => saveCsv(file.fileName, file.text), setError)
      .finally(() => setExporting(false));
  }

  const columns: Column<Result>[] = [
    {
      title: text("name"),
      isLead: true,
      cell: ({ studentId, name, rules }) => (
        <div>
          <StudentName personId={studentId} name={name} />
          {rules.timeLimitMinutes !== rules.baseMinutes && <p className="faint">{timeLimitText(rules)}</p>}
        </div>
      ),
    },
    { title: text("status"), cell: ({ state }) => <WorkStateBadge state={state} /> },
    {
      title: text("quiz.field.attemptsMax"),
      cell: ({ attempts }) =>
        attempts.length === 0 ? null : (
          <ol className="stack-tight">
            {attempts.map((attempt, at) => (
              <li key={attempt.attemptId}>
                <PlaceLink href={`${quizPath(quiz)}/attempts/${attempt.attemptId}`}>
                  {text("results.attempt", { number: at + 1 })}
                </PlaceLink>
                <p className="faint">{attemptText(attempt, quiz)}</p>
              </li>
            ))}
          </ol>
        ),
    },
    {
      title: text("results.grade"),
      align: "end",
      cell: ({ points, steps }) =>
        (steps ?? points) === null ? null : (
          <div>
            <span className="number one-line">{gradeText(steps?.points ?? points ?? 0, quiz.pointsMax)}</span>
            <StepsLine steps={steps} />
          </div>
        ),
    },
    {
      title: text("results.moreTime"),
      align: "end",
      cell: (row) => (
        <IfOpen>
          <IconButton
            icon="clock"
            label={text("extensions.title", { name: row.name })}
            onPress={() => accommodate(row)}
          />
        </IfOpen>
      ),
    },
  ];
  return (
    <div className="stack">
      <Release />
      <div className="row grading-bar">
        <TextField label={text("quiz.findStudent")} type="search" value={typed} onChange={setTyped} />
        <SectionFilter courseId={courseId} />
        <Select
          label={text("show")}
          value={filter}
          onChange={setFilter}
          options={filters.map((value) => ({ value, label: text(`results.filter.${value}`) }))}
        />
        <IfOpen>
          <UnlessLimited>
            <AddTime />
          </UnlessLimited>
        </IfOpen>
        <Button icon="download" isPending={isExporting} onPress={download}>
          {text("results.export")}
        </Button>
      </div>
      <ErrorNotice error={error} />
      <Paged of={list}>
        {(rows) =>
          rows.length === 0 ? (
            <EmptyState
              icon="people"
              title={text(quiz.counts?.students === 0 ? "noStudents" : "noOneFound")}
            />
          ) : (
            <Table
              caption={text("quiz.tab.results")}
              columns={columns}
              rows={rows}
              keyOf={(row) => row.studentId}
            />
          )
        }
      </Paged>
      {accommodated !== null && (
        <ExtensionDialog
          courseId={courseId}
          target={{
            activityId: quizId,
            studentId: accommodated.studentId,
            groupId: null,
            name: accommodated.name,
          }}
          onClose={() => accommodate(null)}
        />
      )}
    </div>
  );
}

function attemptText(attempt: Result["attempts"][number], quiz: Quiz): string {
  const { startedAt, submittedAt, endsAt, answered, points, toGrade } = attempt;
  const parts =
    submittedAt === null
      ? [
          text("results.answered", { count: answered ?? 0, total: quiz.itemCount }),
          endsAt !== null && text("results.endsAt", { when: dateTimeText(endsAt) }),
        ]
      : [
          points === null ? text("quiz.toGrade", { count: toGrade }) : text("quiz.points", { count: points }),
          text("quiz.minutes", { count: Math.ceil((submittedAt - startedAt) / 60_000) }),
          dateTimeText(submittedAt),
        ];
  return parts.filter(Boolean).join(" · ");
}
