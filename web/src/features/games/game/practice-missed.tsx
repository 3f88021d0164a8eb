/** Opens the practice game of what most players missed. The first person to ask creates it. */
import { useRouter } from "@tanstack/react-router";
import { CallError } from "../../../client/client.ts";
import { useCommand } from "../../../client/data.ts";
import { IfOpen, UnlessLimited } from "../../../shared/course/if-open.tsx";
import { Button } from "../../../ui/button.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import type { Game } from "../game-types.ts";
import { gamePath, homeworkPath } from "../paths.ts";

export function PracticeMissed({ game: { gameId, courseId, canHost } }: { readonly game: Game }) {
  const { history } = useRouter();
  const { run, isPending, error } = useCommand("games.practiceMissed");
  const refusal = error instanceof CallError ? error : null;
  const revealsExam = canHost && refusal?.code === "reveals_exam";
  function open(practice: { readonly gameId: string }) {
    if (canHost) history.push(gamePath({ courseId, ...practice }));
    else location.assign(homeworkPath(practice.gameId));
  }
  return (
    <IfOpen>
      {refusal !== null && (
        <Notice tone={refusal.code === "nothing_missed" ? "good" : "warm"}>
          <p>{refusal.message || text("error.offline")}</p>
        </Notice>
      )}
      <UnlessLimited>
        <div>
          <Button
            look="primary"
            icon="again"
            isPending={isPending}
            onPress={() => run({ gameId, revealsExam }).then(open, () => {})}
          >
            {text(revealsExam ? "games.anyway" : "games.practiceMissed")}
          </Button>
        </div>
      </UnlessLimited>
    </IfOpen>
  );
}
