/** An empty conversation, with questions to start from. Next to a material, they are about that material. */
import { useRead } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { text } from "../../../ui/text.ts";
import type { About, Question } from "./session.ts";

const topicsMax = 2;
/** A heading over less text than this, or over a list, has objectives or exercises. */
const paragraphCharactersMin = 150;
const headingCharactersMax = 50;

export function Welcome({
  courseId,
  about: { materialId, assignmentId, problemId },
  onAsk,
}: {
  readonly courseId: string;
  readonly about: About;
  readonly onAsk: (question: Question) => void;
}) {
  const passages = useRead(
    "search.readPassages",
    materialId === undefined ? null : { courseId, sourceId: materialId },
  );
  function starters(): string[] {
    if (problemId !== undefined) return [text("chat.starter.problem"), text("chat.starter.begin")];
    if (assignmentId !== undefined) return [text("chat.starter.hint"), text("chat.starter.due")];
    if (materialId === undefined)
      return [text("chat.starter.help"), text("chat.starter.next"), text("chat.starter.grade")];
    return [
      text("chat.starter.summary"),
      text("chat.starter.practice"),
      ...mainTopics(passages.data?.items ?? []).map((topic) => text("chat.starter.topic", { topic })),
    ];
  }
  const hint = materialId === undefined ? "chat.welcomeHint" : "chat.welcomeHintMaterial";
  return (
    <div className="chat-welcome">
      <Icon name="tutor" />
      <p className="chat-welcome-title">{text("chat.welcome")}</p>
      <p className="soft">{text(problemId === undefined ? hint : "chat.welcomeHintProblem")}</p>
      <div className="chat-choices">
        {starters().map((question) => (
          <Button key={question} onPress={() => onAsk({ question, selection: "", attachment: null })}>
            {question}
          </Button>
        ))}
      </div>
    </div>
  );
}

/** The first terms that a material prints in bold, and then its headings. */
function mainTopics(passages: readonly { readonly heading: string; readonly text: string }[]): string[] {
  const terms = passages.flatMap(
    ({ text }) => text.match(/(?<=\s\*\*|^\*\*)\p{L}[\p{L} -]{2,30}(?=\*\*)/gu) ?? [],
  );
  const headings = passages
    .filter(({ text }) => (text.split("\n\n")[0] ?? "").length >= paragraphCharactersMin)
    .map(({ heading }) => heading.split(" › ").at(-1) ?? "")
    .filter((heading) => heading !== "" && heading.length <= headingCharactersMax);
  return [...new Set([...terms, ...headings])].slice(0, topicsMax);
}
