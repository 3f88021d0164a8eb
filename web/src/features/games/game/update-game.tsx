import { useRead } from "../../../client/data.ts";
import { CourseDateField } from "../../../shared/dates/course-date-field.tsx";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import type { Game } from "../game-types.ts";
import { GradingFields } from "./settings-fields.tsx";

const form = formFor("games.updateGame", ["title", "closesAt", "categoryId", "isGraded"]);

export function UpdateGame({ game, onClose }: { readonly game: Game; readonly onClose: () => void }) {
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
      {!isPractice && <GradingFields courseId={courseId} pace={game.settings.pace} game={game} />}
    </FormDialog>
  );
}
