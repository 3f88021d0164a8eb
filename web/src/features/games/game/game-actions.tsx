/** Play again, edit and delete. */
import { useRouter } from "@tanstack/react-router";
import { useState } from "react";
import { useCommand, useRead } from "../../../client/data.ts";
import { ActionsMenu } from "../../../shared/actions-menu.tsx";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { CourseDateField } from "../../../shared/dates/course-date-field.tsx";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import type { Game } from "../game-types.ts";
import { gamesPath } from "../paths.ts";
import { CreateGame } from "./create-game.tsx";

const form = formFor("games.updateGame", ["title", "closesAt", "isGraded"]);

export function GameActions({ game }: { readonly game: Game }) {
  const { history } = useRouter();
  const { gameId, courseId, title, settings } = game;
  const [asked, ask] = useState<"again" | "edit" | "delete" | null>(null);
  const remove = useCommand("games.deleteGame");
  const close = () => ask(null);
  return (
    <>
      <IfOpen>
        <Button icon="again" onPress={() => ask("again")}>
          {text(game.isOver ? "games.playAgain" : "games.copy")}
        </Button>
      </IfOpen>
      <ActionsMenu
        kind="game"
        id={gameId}
        title={title}
        actions={[
          { id: "edit", label: text("games.edit"), run: () => ask("edit") },
          { id: "delete", label: text("games.delete"), isDangerous: true, run: () => ask("delete") },
        ]}
      />
      {asked === "again" && (
        <CreateGame courseId={courseId} source={{ replayOf: gameId }} settings={settings} onClose={close} />
      )}
      {asked === "edit" && <UpdateGame game={game} onClose={close} />}
      <ConfirmDialog
        title={text("games.deleteTitle", { title })}
        isOpen={asked === "delete"}
        onClose={close}
        confirmLabel={text("games.delete")}
        cancelLabel={text("cancel")}
        isDanger
        onConfirm={async (key) => {
          await remove.run({ gameId }, key);
          history.replace(gamesPath(courseId));
          toast(text("games.deleted"));
        }}
      >
        <p>{text("games.deleteHint")}</p>
      </ConfirmDialog>
    </>
  );
}

function UpdateGame({ game, onClose }: { readonly game: Game; readonly onClose: () => void }) {
  const { gameId, courseId, version, closesAt, isPractice } = game;
  const timeZone = useRead("courses.getCourse", { courseId }).data?.timeZone;
  if (timeZone === undefined) return null;
  return (
    <FormDialog
      form={form}
      title={text("games.edit")}
      draft={`game:${gameId}`}
      onClose={onClose}
      given={{ gameId, version }}
    >
      <TextField {...form.field("title")} label={text("title")} defaultValue={game.title} />
      {game.settings.pace === "homework" && (
        <CourseDateField
          {...form.field("closesAt")}
          label={text("games.closesAt")}
          at={closesAt}
          timeZone={timeZone}
        />
      )}
      {!isPractice && (
        <Checkbox {...form.field("isGraded")} defaultSelected={game.isGraded}>
          {text("games.isGraded")}
        </Checkbox>
      )}
    </FormDialog>
  );
}
