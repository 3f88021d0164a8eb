/** The questions that a student missed in a game, each with a way to learn it. */

import { useMe } from "../../../app/frame/me.ts";
import { useRead } from "../../../client/data.ts";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { text } from "../../../ui/text.ts";
import { MistakeHelp } from "../../tutor/chat/mistake-help.tsx";
import type { Game } from "../game-types.ts";
import { gameImageUrl } from "../paths.ts";
import "../messages.ts";

export function OwnMistakes({ game: { courseId, gameId } }: { readonly game: Game }) {
  const enabled = useMe().view === null;
  const mistakes = useRead("games.listOwnMistakes", { gameId }, { enabled }).data?.items ?? [];
  if (mistakes.length === 0) return null;
  return (
    <section className="section" aria-labelledby="mistakes">
      <h2 id="mistakes">{text("games.ownMistakes")}</h2>
      <ul className="list">
        {mistakes.map(({ answerId, number, text: question }) => (
          <li key={number}>
            <div className="grow stack-tight">
              <Markdown source={question} imageUrl={gameImageUrl(gameId)} />
              <MistakeHelp
                courseId={courseId}
                subjectId={gameId}
                answerId={answerId}
                number={number}
                question={question}
              />
            </div>
          </li>
        ))}
      </ul>
    </section>
  );
}
