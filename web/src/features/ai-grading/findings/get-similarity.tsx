/** Pairs of answers that share wording, with the passages side by side. */
import { useRead } from "../../../client/data.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Badge, dateTimeText, EmptyState } from "../../../ui/elements.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { StartStep } from "../task/start-step.tsx";
import { percentText, type Task } from "../task/task.ts";
import { TaskFrame } from "../task/task-frame.tsx";

export function SimilarityPage() {
  return <TaskFrame>{(task) => <Similarity task={task} />}</TaskFrame>;
}

function Similarity({ task }: { readonly task: Task }) {
  const { data, error, refetch } = useRead("ai-grading.getSimilarity", { taskId: task.taskId });
  return (
    <>
      <p className="prose">{text("ai.similarityHint")}</p>
      {task.path.includes("/assignments/") && (
        <p>
          <PlaceLink href={task.path.replace(/grading$/, "similarity")}>{text("ai.compareCode")}</PlaceLink>
        </p>
      )}
      <ErrorNotice error={error} onRetry={() => void refetch()} />
      <StartStep
        task={task}
        step="similarity"
        isPrimary={!data?.madeAt}
        label={text(data?.madeAt ? "ai.updateReport" : "ai.compare")}
      />
      {data?.madeAt && (
        <>
          <p className="faint">
            {text("ai.covered", {
              covered: data.covered,
              total: task.answers.length,
              when: dateTimeText(data.madeAt),
            })}
          </p>
          {data.pairs.length === 0 && <EmptyState icon="check" title={text("ai.noPairs")} />}
          {data.pairs.map((pair, at) => (
            <details key={`${pair.one.answerId} ${pair.other.answerId}`} className="ai-pair" open={at === 0}>
              <summary>
                <span className="item-title">
                  {text("ai.pair", { one: pair.one.label, other: pair.other.label })}
                </span>{" "}
                <Badge tone="warm">{text("ai.shared", { share: percentText(pair.share) })}</Badge>
              </summary>
              <div className="ai-sides">
                {(["one", "other"] as const).map((side) => (
                  <div key={side} className="stack-tight">
                    <PlaceLink href={pair[side].path}>{pair[side].label}</PlaceLink>
                    {[...new Set(pair.passages.map((passage) => passage[side]))].map((words) => (
                      <blockquote key={words} className="ai-quote" dir="auto">
                        {words}
                      </blockquote>
                    ))}
                  </div>
                ))}
              </div>
            </details>
          ))}
          {data.leftOut > 0 && <p className="soft">{text("ai.leftOut", { count: data.leftOut })}</p>}
        </>
      )}
    </>
  );
}
