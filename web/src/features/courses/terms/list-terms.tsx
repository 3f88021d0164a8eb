import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useMe } from "../../../app/frame/me.ts";
import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { dayText } from "../../../shared/dates/day-text.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { SystemPath } from "../../../shared/system-path.tsx";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { Badge, EmptyState, PageHead } from "../../../ui/elements.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { Menu } from "../../../ui/menu.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../settings-messages.ts";

const form = formFor("courses.createTerm", ["name", "firstDay", "lastDay", "isCurrent"]);

type Terms = ReadOutput<"courses.listTerms">;
type Term = Terms["items"][number];
/** A term to edit, or the name of a new one. */
type Edited = { readonly term: Term | null; readonly name: string };

export function TermsPage() {
  const isAdmin = useMe().roles.includes("admin");
  const terms = useRead("courses.listTerms", {});
  const [edited, setEdited] = useState<Edited | null>(null);
  const [removed, setRemoved] = useState<Term | null>(null);
  const remove = useCommand("courses.removeTerm");
  const add = () => setEdited({ term: null, name: "" });
  const addButton = (
    <Button look="primary" icon="plus" onPress={add}>
      {text("terms.add")}
    </Button>
  );
  return (
    <>
      <PageHead
        title={text("terms.title")}
        path={isAdmin ? <SystemPath /> : undefined}
        lead={<p className="soft prose">{text(isAdmin ? "terms.lead" : "terms.adminsOnly")}</p>}
        actions={isAdmin && terms.data?.items.length !== 0 ? addButton : undefined}
      />
      <Loaded of={terms}>
        {({ items, unlisted }) => (
          <div className="stack-wide">
            {items.length === 0 ? (
              <EmptyState icon="calendar" title={text("terms.empty")}>
                {isAdmin && <div className="row">{addButton}</div>}
              </EmptyState>
            ) : (
              <ul className="list">
                {items.map((term) => (
                  <li key={term.termId}>
                    <div className="grow stack-tight">
                      <p className="row">
                        <span className="item-title">{term.name}</span>
                        {term.isCurrent && <Badge tone="good">{text("terms.isCurrent")}</Badge>}
                      </p>
                      <p className="soft">
                        {dayText(term.firstDay)} – {dayText(term.lastDay)} ·{" "}
                        {text("terms.courses", { count: term.courses })}
                      </p>
                    </div>
                    {isAdmin && (
                      <Menu
                        label={text("actionsFor", { name: term.name })}
                        actions={[
                          {
                            id: "edit",
                            label: text("terms.edit", { name: term.name }),
                            run: () => setEdited({ term, name: term.name }),
                          },
                          {
                            id: "remove",
                            label: text("terms.remove", { name: term.name }),
                            isDangerous: true,
                            run: () => setRemoved(term),
                          },
                        ]}
                      />
                    )}
                  </li>
                ))}
              </ul>
            )}
            {isAdmin && unlisted.length > 0 && (
              <Unlisted terms={unlisted} onAdd={(name) => setEdited({ term: null, name })} />
            )}
          </div>
        )}
      </Loaded>
      {edited !== null && <TermDialog edited={edited} onClose={() => setEdited(null)} />}
      {removed !== null && (
        <ConfirmDialog
          title={text("terms.remove", { name: removed.name })}
          isOpen
          onClose={() => setRemoved(null)}
          confirmLabel={text("terms.remove", { name: removed.name })}
          cancelLabel={text("cancel")}
          isDanger
          onConfirm={async (key) => {
            await remove.run({ termId: removed.termId }, key);
            toast(text("terms.removed"));
          }}
        >
          <p>{text("terms.removeText")}</p>
        </ConfirmDialog>
      )}
    </>
  );
}

function Unlisted({
  terms,
  onAdd,
}: {
  readonly terms: Terms["unlisted"];
  readonly onAdd: (name: string) => void;
}) {
  return (
    <section className="section" aria-labelledby="unlisted">
      <h2 id="unlisted">{text("terms.unlisted")}</h2>
      <p className="soft prose">{text("terms.unlistedHint")}</p>
      <ul className="list">
        {terms.map(({ name, courses }) => (
          <li key={name}>
            <div className="grow">
              <p className="item-title">{name}</p>
              <p className="soft">{text("terms.courses", { count: courses })}</p>
            </div>
            <Button aria-label={`${text("terms.addDays")}: ${name}`} onPress={() => onAdd(name)}>
              {text("terms.addDays")}
            </Button>
          </li>
        ))}
      </ul>
    </section>
  );
}

function TermDialog({ edited, onClose }: { readonly edited: Edited; readonly onClose: () => void }) {
  const { term } = edited;
  const create = useCommand("courses.createTerm");
  const update = useCommand("courses.updateTerm");
  const title = term === null ? text("terms.add") : text("terms.edit", { name: term.name });

  async function save(fields: ValuesOf<typeof form>, key: string) {
    if (term === null) await create.run(fields, key);
    else await update.run({ termId: term.termId, version: term.version, ...fields }, key);
    toast(text("terms.saved"));
  }

  return (
    <FormDialog
      form={form}
      title={title}
      onClose={onClose}
      draft={`term:${term?.termId ?? `new:${edited.name}`}`}
      version={term?.version}
      onSubmit={save}
    >
      <TextField {...form.field("name")} label={text("name")} defaultValue={edited.name} autoFocus />
      <div className="field-row">
        <TextField
          {...form.field("firstDay")}
          label={text("terms.firstDay")}
          type="date"
          defaultValue={term?.firstDay ?? ""}
        />
        <TextField
          {...form.field("lastDay")}
          label={text("terms.lastDay")}
          type="date"
          defaultValue={term?.lastDay ?? ""}
        />
      </div>
      <Checkbox {...form.field("isCurrent")} defaultSelected={term?.isCurrent ?? false}>
        {text("terms.current")}
      </Checkbox>
    </FormDialog>
  );
}
