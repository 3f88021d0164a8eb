/** The pairs of an assignment's programs that are alike. */
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { hasStopped, JobProgress } from "../../../shared/job.tsx";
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
  const found = useRead("ai-grading.getCodeSimilarity", { assignmentId });
  const compare = useCommand("ai-grading.compareCode");
  return (
    <>
      <CodeHead lead={`${text("similarCode.lead")} ${text("similarCode.starter")}`} />
      <Loaded of={found}>
        {(report) => {
          const { job, madeAt, compared, isOutdated } = report;
          return (
            <div className="stack">
              {isOutdated && <Notice tone="warm">{text("similarCode.outdated")}</Notice>}
              <ErrorNotice error={compare.error} />
              <div className="row">
                <IfOpen>
                  <Button
                    look={madeAt === null || isOutdated ? "primary" : "plain"}
                    isPending={compare.isPending || (job !== null && !hasStopped(job))}
                    onPress={() => void compare.run({ assignmentId }).catch(() => undefined)}
                  >
                    {text(madeAt === null ? "similarCode.compare" : "similarCode.again")}
                  </Button>
                </IfOpen>
                <span className="soft" role="status">
                  {madeAt !== null &&
                    text("similarCode.compared", { count: compared, when: dateTimeText(madeAt) })}
                </span>
              </div>
              {job !== null && <JobProgress job={job} label={text("similarCode.working")} />}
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
    return (
      <EmptyState icon="grade" title={text("similarCode.tooFew")} hint={text("similarCode.tooFewHint")} />
    );
  if (pairs.length === 0)
    return isOutdated ? null : (
      <EmptyState icon="check" title={text("similarCode.noPairs")} hint={text("similarCode.noPairsHint")} />
    );
  return (
    <>
      <Table
        caption={text("similarCode.title")}
        rows={pairs}
        keyOf={({ one, other }) => `${one.submissionId} ${other.submissionId}`}
        columns={[
          {
            title: text("similarCode.programs"),
            isLead: true,
            cell: ({ one, other }) => (
              <PlaceLink href={`${path}/${one.submissionId}/${other.submissionId}`}>
                {text("similarCode.pair", { one: one.name, other: other.name })}
              </PlaceLink>
            ),
          },
          { title: text("similarCode.alike"), align: "end", cell: ({ share }) => percentText(share) },
        ]}
      />
      {leftOut > 0 && <p className="soft">{text("similarCode.leftOut", { count: leftOut })}</p>}
    </>
  );
}

function NotInFull({ partial }: Pick<Report, "partial">) {
  const { courseId, assignmentId } = useAddress();
  return (
    <Notice title={text("similarCode.partial")}>
      <p>{text("similarCode.partialHint")}</p>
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
