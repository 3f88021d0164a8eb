/** On an assignment's Statistics tab: which tests most students fail, who they are, and the export. */
import { useState } from "react";
import { Loaded } from "../../app/frame/loaded.tsx";
import { RefreshButton } from "../../app/frame/refresh-button.tsx";
import { read } from "../../client/client.ts";
import type { Assignment, ReadOutput } from "../../client/contract.ts";
import { useRead } from "../../client/data.ts";
import { PlaceLink, places } from "../../shared/links/place-link.tsx";
import { Button } from "../../ui/button.tsx";
import { saveCsv } from "../../ui/csv-chunks.ts";
import { Icon } from "../../ui/icon.tsx";
import { ErrorNotice, Notice } from "../../ui/notice.tsx";
import { addMessages, text } from "../../ui/text.ts";
import messages from "./en/statistics.json";
import "./test-statistics.css";

addMessages(messages);

declare module "../../ui/text.ts" {
  interface Catalogs {
    testStatistics: typeof messages;
  }
}

type Statistics = ReadOutput<"autograders.getTestStatistics">;

export function TestStatistics({ assignment }: { readonly assignment: Assignment }) {
  const found = useRead("autograders.getTestStatistics", { assignmentId: assignment.assignmentId });
  return (
    <section className="section" aria-labelledby="test-statistics">
      <h2 id="test-statistics">{text("testStatistics.title")}</h2>
      <Loaded of={found}>
        {({ submissions, tests, withoutResults, outdated }) => (
          <>
            <p className="soft prose">
              {submissions.length === 0
                ? text("testStatistics.none")
                : text("testStatistics.basis", { count: submissions.length })}{" "}
              {withoutResults > 0 && text("testStatistics.without", { count: withoutResults })}
            </p>
            {outdated > 0 && (
              <Notice tone="warm">{text("testStatistics.outdated", { count: outdated })}</Notice>
            )}
            {tests.length > 0 && (
              <ul className="failed-tests">
                {tests.map((test) => (
                  <li key={test.name}>
                    <Test test={test} submissions={submissions} assignment={assignment} />
                  </li>
                ))}
              </ul>
            )}
            <div className="row">
              {submissions.length + withoutResults > 0 && <Export assignmentId={assignment.assignmentId} />}
              <RefreshButton of={found} />
            </div>
          </>
        )}
      </Loaded>
    </section>
  );
}

interface TestProps {
  readonly test: Statistics["tests"][number];
  readonly submissions: Statistics["submissions"];
  readonly assignment: Assignment;
}

/** One test. The students who failed it are only rendered once it's expanded, because a class can have a thousand. */
function Test({ test: { name, passed, failedBy }, submissions, assignment }: TestProps) {
  const [isOpen, setOpen] = useState(false);
  const [count, total] = [failedBy.length, failedBy.length + passed];
  const head = (
    <>
      <span className="failed-test-name" dir="auto">
        {name}
      </span>
      <span className="failed-test-bar" aria-hidden="true">
        <span style={{ inlineSize: `${(100 * count) / total}%` }} />
      </span>
      <span className="failed-test-count">
        {count === 0 ? text("testStatistics.allPass") : text("testStatistics.fail", { count, total })}
      </span>
    </>
  );
  if (count === 0) return <div className="failed-test">{head}</div>;
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary className="failed-test">
        {head}
        <Icon name="down" />
      </summary>
      {isOpen && (
        <ul className="failed-by" aria-label={text("testStatistics.failedBy", { name })}>
          {failedBy
            .flatMap((at) => submissions[at] ?? [])
            .map(({ submissionId, name: student }) => (
              <li key={submissionId}>
                <PlaceLink href={places.grade(assignment.courseId, assignment.assignmentId, submissionId)}>
                  {student}
                </PlaceLink>
              </li>
            ))}
        </ul>
      )}
    </details>
  );
}

function Export({ assignmentId }: { readonly assignmentId: string }) {
  const [isPending, setPending] = useState(false);
  const [error, setError] = useState<unknown>(null);
  function download() {
    setPending(true);
    setError(null);
    read("autograders.exportTestResults", { assignmentId })
      .then((file) => saveCsv(file.fileName, file.text), setError)
      .finally(() => setPending(false));
  }
  return (
    <>
      <ErrorNotice error={error} />
      <Button icon="download" isPending={isPending} onPress={download}>
        {text("testStatistics.export")}
      </Button>
    </>
  );
}
