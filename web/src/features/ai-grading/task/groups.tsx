/** Answers that say the same, to grade once. It needs no chat model, so its page doesn't speak of AI. */
import { useParams } from "@tanstack/react-router";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useRead } from "../../../client/data.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Breadcrumbs } from "../../../ui/breadcrumbs.tsx";
import { EmptyState, PageHead } from "../../../ui/elements.tsx";
import { listText } from "../../../ui/list-text.ts";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { StartStep } from "./start-step.tsx";
import { answerPath, type Task } from "./task.ts";
import "../messages.ts";

const namesMax = 3;

export function GroupsPage() {
  const { taskId = "" } = useParams({ strict: false });
  const found = useRead("ai-grading.getTask", { taskId });
  return (
    <Loaded of={found}>
      {(task) => (
        <>
          <PageHead
            title={text("ai.group.title")}
            documentTitle={`${text("ai.group.title")} · ${task.title}`}
            lead={task.handwriting === null && <p className="soft">{text("ai.group.lead")}</p>}
            path={
              <Breadcrumbs>
                <PlaceLink href={task.path}>{task.title}</PlaceLink>
              </Breadcrumbs>
            }
          />
          <div className="stack">
            <Groups task={task} />
          </div>
        </>
      )}
    </Loaded>
  );
}

function Groups({ task }: { readonly task: Task }) {
  const { groups, answers, unread } = task;
  if (task.byHandBecause !== null) return <Notice title={text(`ai.group.not.${task.byHandBecause}`)} />;
  if (answers.length === 0)
    return <EmptyState icon="grade" title={text("ai.empty")} hint={text("ai.emptyHint")} />;
  if (!task.isSorted || unread > 0 || (task.step === "prepare" && task.job !== null))
    return <StartStep task={task} step="prepare" isPrimary label={text("ai.group.find")} />;
  if (groups.length === 0)
    return (
      <EmptyState icon="grade" title={text("ai.group.none")} hint={text("ai.group.noneHint")}>
        <PlaceLink look="primary" href={task.path}>
          {text("ai.group.rest")}
        </PlaceLink>
      </EmptyState>
    );
  const labels = new Map(answers.map(({ answerId, label }) => [answerId, label]));
  return (
    <ul className="list">
      {groups.map(({ answerIds }, at) => {
        const [firstId = ""] = answerIds;
        const names = answerIds.slice(0, namesMax).map((id) => labels.get(id) ?? "");
        return (
          <li key={firstId}>
            <div className="grow">
              <p className="item-title">{text("ai.group.size", { count: answerIds.length })}</p>
              <p className="faint">
                {answerIds.length > namesMax ? `${names.join(", ")}, …` : listText(names)}
              </p>
            </div>
            <PlaceLink look={at === 0 ? "primary" : "plain"} href={answerPath(task, firstId, true)}>
              {text("ai.group.grade")}
            </PlaceLink>
          </li>
        );
      })}
    </ul>
  );
}
