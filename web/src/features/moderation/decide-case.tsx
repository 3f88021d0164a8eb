/** A reported or flagged post, why it's here, and what a moderator can do about it. */
import { Link } from "@tanstack/react-router";
import type { Course, ReadOutput } from "../../client/contract.ts";
import { useCommand } from "../../client/data.ts";
import { isOpen } from "../../shared/course/course-context.ts";
import { Markdown } from "../../shared/markdown/markdown.tsx";
import { Button } from "../../ui/button.tsx";
import { Avatar, Badge, DateTime } from "../../ui/elements.tsx";
import { labelOf, text } from "../../ui/text.ts";
import { reasonOf, toast } from "../../ui/toast.tsx";
import "./messages.ts";
import "./moderation.css";

export type Case = ReadOutput<"moderation.getCase">;

export function CaseCard({ item, course }: { readonly item: Case; readonly course: Course }) {
  const { author, state, path } = item;
  return (
    <article className="moderation-case stack">
      <header className="row">
        <Avatar name={author.name} />
        <div className="grow">
          <p className="item-title">{author.name}</p>
          <p className="faint">
            {labelOf(`kind.${item.kind}`)} · <DateTime at={item.openedAt} />
          </p>
        </div>
        {item.isEdited && <Badge tone="warm">{text("moderation.edited")}</Badge>}
        {item.isDeleted && <Badge tone="warm">{text("moderation.deleted")}</Badge>}
        {state !== "open" && (
          <Badge tone={state === "hidden" ? "danger" : undefined}>
            {text(`moderation.state.${state}`, { name: item.decidedBy?.name ?? "" })}
          </Badge>
        )}
      </header>
      <blockquote>
        <Markdown source={item.text} />
      </blockquote>
      <Reasons item={item} />
      <div className="row row-apart">
        {isOpen(course) && <Decisions item={item} />}
        {path !== null && <Link to={path}>{text("moderation.context")}</Link>}
      </div>
    </article>
  );
}

function Reasons({ item: { concern, flaggedText, reports, text: whole } }: { readonly item: Case }) {
  if (flaggedText === null && reports.length === 0) return null;
  return (
    <ul className="moderation-reasons stack-tight" aria-label={text("moderation.reasons")}>
      {flaggedText !== null && (
        <li>
          <strong>{text(`moderation.flagged.${concern}`)}</strong>{" "}
          {flaggedText !== whole && <q>{flaggedText}</q>}
        </li>
      )}
      {reports.map(({ reporter, reason, note }) => (
        <li key={reporter.personId}>
          <strong>{text(`moderation.reported.${reason}`, { name: reporter.name })}</strong>{" "}
          {note !== "" && <q>{note}</q>}
        </li>
      ))}
    </ul>
  );
}

/** Every decision can be undone, so none asks for confirmation. */
function Decisions({ item: { caseId, concern, state, version, isDeleted } }: { readonly item: Case }) {
  const { run, isPending } = useCommand("moderation.decideCase");
  function decide(next: Case["state"], seen = version) {
    run({ caseId, version: seen, state: next }).then(
      (saved) =>
        toast(
          text(`moderation.done.${next}`),
          next === "open" ? undefined : () => decide("open", saved.version),
        ),
      (error: unknown) => toast(reasonOf(error)),
    );
  }
  const choice = (next: Case["state"], label: string) => (
    <Button isDisabled={isPending} onPress={() => decide(next)}>
      {label}
    </Button>
  );
  if (state !== "open") return choice("open", text("moderation.undo"));
  return (
    <div className="row">
      {concern === "abuse" && !isDeleted && choice("hidden", text("moderation.hide"))}
      {choice("confirmed", text(`moderation.confirm.${concern}`))}
      {choice("dismissed", text(`moderation.dismiss.${concern}`))}
    </div>
  );
}
