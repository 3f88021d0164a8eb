/** The pairs of an assignment's programs that are alike. */
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { hasStopped, JobProgress, useJob } from "../../../shared/job.tsx";
import { PlaceLink, places } from "../../../shared/links/place-link.tsx";
import { Button } from "../../../ui/button.tsx";
import { dateTimeText, EmptyState } from "../../../ui/elements.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { Table } from "../../../ui/table.tsx";
import { text } from "../../../ui/text.ts";
import { percentText } from "../task/task.ts";
import { CodeHead, useAddress } from "./code-frame.tsx";

type Report = ReadOutput<"ai-grading.getCodeSimilarity">;

export function CodeSimilarityPage() {
  const { assignmentId } = useAddress();
  const found = useJob("ai-grading.getCodeSimilarity", { assignmentId });
  const compare = useCommand("ai-grading.compareCode");
  return (
    <>
      <CodeHead lead={`${text("code.lead")} ${text("code.starter")}`} />
      <Loaded of={found}>
        {(report) => {
          const { job, madeAt, compared, isOutdated } = report;
          return (
            <div className="stack">
              {isOutdated && <Notice tone="warm">{text("code.outdated")}</Notice>}
              <ErrorNotice error={compare.error} />
              <div className="row">
                <IfOpen>
                  <Button
                    look={madeAt === null || isOutdated ? "primary" : "plain"}
                    isPending={compare.isPending || (job !== null && !hasStopped(job))}
                    onPress={() => void compare.run({ assignmentId }).catch(() => undefined)}
                  >
                    {text(madeAt === null ? "code.compare" : "code.again")}
                  </Button>
                </IfOpen>
                <span className="soft" role="status">
                  {madeAt !== null && text("code.compared", { count: compared, when: dateTimeText(madeAt) })}
                </span>
              </div>
              {job !== null && <JobProgress job={job} label={text("code.working")} />}
              {madeAt !== null && <Pairs {...report} />}
              {report.partial.length > 0 && <NotInFull partial={report.partial} />}
            </div>
          );
        }}
      </Loaded>
    </>
  );
}

function Pairs({ pairs, compared, leftOut, isOutdated }: Report) {
  const { path } = useAddress();
  if (compared < 2)
    return <EmptyState icon="grade" title={text("code.tooFew")} hint={text("code.tooFewHint")} />;
  if (pairs.length === 0)
    return isOutdated ? null : (
      <EmptyState icon="check" title={text("code.noPairs")} hint={text("code.noPairsHint")} />
    );
  return (
    <>
      <Table
        caption={text("code.title")}
        rows={pairs}
        keyOf={({ one, other }) => `${one.submissionId} ${other.submissionId}`}
        columns={[
          {
            title: text("code.programs"),
            isLead: true,
            cell: ({ one, other }) => (
              <PlaceLink href={`${path}/${one.submissionId}/${other.submissionId}`}>
                {text("code.pair", { one: one.name, other: other.name })}
              </PlaceLink>
            ),
          },
          { title: text("code.alike"), align: "end", cell: ({ share }) => percentText(share) },
        ]}
      />
      {leftOut > 0 && <p className="soft">{text("code.leftOut", { count: leftOut })}</p>}
    </>
  );
}

function NotInFull({ partial }: Pick<Report, "partial">) {
  const { courseId, assignmentId } = useAddress();
  return (
    <Notice title={text("code.partial")}>
      <p>{text("code.partialHint")}</p>
      <div className="row">
        {partial.map(({ submissionId, name }) => (
          <PlaceLink key={submissionId} href={places.grade(courseId, assignmentId, submissionId)}>
            {name}
          </PlaceLink>
        ))}
      </div>
    </Notice>
  );
}
