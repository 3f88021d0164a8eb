/** Starts a game in two clicks: every field has a default. */
import { useRouter } from "@tanstack/react-router";
import { useState } from "react";
import { CallError } from "../../../client/client.ts";
import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand, usePages, useRead } from "../../../client/data.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Button } from "../../../ui/button.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import type { Game } from "../game-types.ts";
import { gamePath, hostPath } from "../paths.ts";
import { PollFields, pollOf, type TypedPoll } from "./poll-fields.tsx";
import { defaultSettings, form, type Settings, SettingsFields, usedSettings } from "./settings-fields.tsx";
import "../messages.ts";

type Source = { readonly quizId: string } | { readonly itemIds: string[] } | { readonly replayOf: string };

interface CreateGameProps {
  readonly courseId: string;
  /** Without it, the dialog offers the course's quizzes. */
  readonly source?: Source;
  readonly settings?: Settings;
  /** What happens with a new live game, instead of opening the host's page. */
  readonly onLive?: (game: Game) => void;
  readonly onClose: () => void;
}

const onlyPolls = "polls";

export function PlayLiveButton({ courseId, source }: { readonly courseId: string; readonly source: Source }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button icon="play" onPress={() => setOpen(true)}>
        {text("games.playLive")}
      </Button>
      {isOpen && <CreateGame courseId={courseId} source={source} onClose={() => setOpen(false)} />}
    </>
  );
}

export function CreateGame({
  courseId,
  source: given,
  settings: first = defaultSettings,
  onLive = ({ gameId }) => location.assign(hostPath(gameId)),
  onClose,
}: CreateGameProps) {
  const { history } = useRouter();
  const create = useCommand("games.createGame");
  const [chosen, setChosen] = useState(first);
  const [polls, setPolls] = useState<readonly TypedPoll[]>([]);
  const [picked, pick] = useState<string | null>(null);
  const pages = usePages("quizzes.listQuizzes", { courseId }, { enabled: given === undefined }).data?.pages;
  const quizzes = pages?.flatMap(({ items }) => items).filter(({ itemCount }) => itemCount > 0) ?? [];
  const quizId = picked ?? quizzes[0]?.quizId ?? onlyPolls;
  const source = given ?? (quizId === onlyPolls ? {} : { quizId });
  const preview = useRead("games.previewGame", { courseId, ...source }).data;
  const timeZone = useRead("courses.getCourse", { courseId }).data?.timeZone ?? "UTC";
  const settings = usedSettings(chosen);
  const isHomework = settings.pace === "homework";
  // The server can warn even if the preview didn't, because a random draw can pick a question of an upcoming exam.
  const wasWarned = create.error instanceof CallError && create.error.code === "reveals_exam";
  const revealsExam = wasWarned || (preview?.upcomingExams.length ?? 0) > 0;
  return (
    <FormDialog
      form={form}
      title={(given && preview?.title) ?? text("games.new")}
      submitLabel={text(revealsExam ? "games.anyway" : isHomework ? "games.assign" : "games.create")}
      draft={`game:new:${courseId}`}
      onClose={onClose}
      onSubmit={async (fields, key) => {
        const input = { courseId, ...source, ...fields, settings, polls: polls.map(pollOf), revealsExam };
        const game = await create.run(input, key);
        if (isHomework) history.push(gamePath(game));
        else onLive(game);
      }}
    >
      {given === undefined && (
        <div className="stack-tight">
          <Select
            label={text("games.source")}
            value={quizId}
            onChange={pick}
            options={[
              ...quizzes.map((quiz) => ({ value: quiz.quizId, label: quiz.title })),
              { value: onlyPolls, label: text("games.source.polls") },
            ]}
          />
          <p className="faint">{text("games.sourceHint")}</p>
        </div>
      )}
      {preview !== undefined && <Preview preview={preview} />}
      {!("quizId" in source || "replayOf" in source) && (
        <TextField label={text("title")} {...form.field("title")} isRequired={false} />
      )}
      <SettingsFields
        courseId={courseId}
        settings={settings}
        onChange={(changes) => setChosen((before) => ({ ...before, ...changes }))}
        timeZone={timeZone}
        needsPolls={given === undefined && pages !== undefined && quizId === onlyPolls}
      >
        <PollFields polls={polls} onChange={setPolls} />
      </SettingsFields>
    </FormDialog>
  );
}

function Preview({ preview }: { readonly preview: ReadOutput<"games.previewGame"> }) {
  const { questionCount, skipped, examsInProgress, upcomingExams } = preview;
  const title = examsInProgress[0] ?? upcomingExams[0];
  const titles = [...skipped.slice(0, 3), ...(skipped.length > 3 ? ["…"] : [])].join(" · ");
  if (questionCount + skipped.length === 0) return null;
  return (
    <>
      <div>
        <p>{text("games.questions", { count: questionCount })}</p>
        {skipped.length > 0 && (
          <p className="faint">{text("games.skipped", { count: skipped.length, titles })}</p>
        )}
      </div>
      {title !== undefined && (
        <Notice tone="warm">
          <p>{text(examsInProgress.length > 0 ? "games.examRunning" : "games.examUpcoming", { title })}</p>
        </Notice>
      )}
    </>
  );
}
