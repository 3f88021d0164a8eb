/** What the section and the editor for an assignment's tests share. */
import { useParams } from "@tanstack/react-router";
import { type ReactNode, useEffect, useEffectEvent } from "react";
import { Loaded } from "../../app/frame/loaded.tsx";
import { useMe } from "../../app/frame/me.ts";
import type { Assignment, ReadOutput } from "../../client/contract.ts";
import { useCommand, useRead } from "../../client/data.ts";
import { PlaceLink, places } from "../../shared/links/place-link.tsx";
import { Breadcrumbs } from "../../ui/breadcrumbs.tsx";
import { PageHead } from "../../ui/elements.tsx";
import { Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import "./autograders.css";
import "./messages.ts";

export interface TestsProps {
  readonly assignment: Assignment;
  readonly tests: ReadOutput<"autograders.getTests">;
  /** The path of the page with the tests. */
  readonly path: string;
}

export function TestsFrame({
  title,
  children,
}: {
  /** For the editor, which is a page of its own. */
  readonly title?: string;
  readonly children: (props: TestsProps) => ReactNode;
}) {
  const { courseId = "", assignmentId = "" } = useParams({ strict: false });
  const foundAssignment = useRead("assignments.getAssignment", { assignmentId });
  const foundTests = useRead("autograders.getTests", { assignmentId });
  const home = places.assignment(courseId, assignmentId);
  return (
    <Loaded of={foundAssignment}>
      {(assignment) => (
        <>
          {title !== undefined && (
            <PageHead
              title={title}
              documentTitle={`${title} · ${assignment.title}`}
              path={
                <Breadcrumbs>
                  <PlaceLink href={`${home}/tests`}>{assignment.title}</PlaceLink>
                </Breadcrumbs>
              }
            />
          )}
          <Loaded of={foundTests}>
            {(tests) => (
              <div className="stack-wide">
                {tests.runner !== "ready" && <RunnerProblem readiness={tests.runner} />}
                {children({ assignment, tests, path: `${home}/tests` })}
              </div>
            )}
          </Loaded>
        </>
      )}
    </Loaded>
  );
}

/** Asks the server to check the test runner once, when a page opens. Teaching assistants aren't allowed to, and see the last result. */
export function useRunnerCheck(): void {
  const { run } = useCommand("autograders.checkTestRunner");
  const check = useEffectEvent(() => void run({}).catch(() => undefined));
  useEffect(() => check(), []);
}

function RunnerProblem({
  readiness,
}: {
  readonly readiness: Exclude<TestsProps["tests"]["runner"], "ready">;
}) {
  useRunnerCheck();
  const isAdmin = useMe().person.roles.includes("admin");
  if (readiness === "unchecked") return <Notice>{text("runner.checking")}</Notice>;
  return (
    <Notice tone="warm" title={text("runner.notReady")}>
      <p>{text(`runner.forStaff.${readiness}`)}</p>
      {isAdmin && <PlaceLink href="/integrations/test-runner">{text("runner.open")}</PlaceLink>}
    </Notice>
  );
}
