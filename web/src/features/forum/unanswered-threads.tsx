/** The unanswered private questions with one title. Students' questions during an exam have the exam's title. */
import { usePages } from "../../client/data.ts";
import { useWhole } from "../../shared/use-whole.ts";
import { ThreadRow } from "./thread-row.tsx";

interface Props {
  readonly courseId: string;
  readonly title: string;
  readonly heading: string;
}

export function UnansweredThreads({ courseId, title, heading }: Props) {
  const open = usePages("forum.listThreads", {
    courseId,
    state: "open",
    kind: "question",
    order: "recent",
  });
  useWhole(open);
  const threads = (open.data?.pages ?? [])
    .flatMap(({ items }) => items)
    .filter((thread) => thread.visibility === "staff" && thread.title === title);
  if (threads.length === 0) return null;
  return (
    <section className="stack-tight" aria-label={heading}>
      <h2>{heading}</h2>
      <ul className="list">
        {threads.map((thread) => (
          <ThreadRow key={thread.threadId} thread={thread} code={null} />
        ))}
      </ul>
    </section>
  );
}
