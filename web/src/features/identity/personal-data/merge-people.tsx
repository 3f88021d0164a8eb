/** Merges two accounts: find the other one, compare them, type the name to confirm, then follow the progress. */
import { Link, useNavigate, useParams, useSearch } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded, Paged } from "../../../app/frame/loaded.tsx";
import type { Person } from "../../../client/contract.ts";
import { usePages, useRead } from "../../../client/data.ts";
import { JobProgress } from "../../../shared/job.tsx";
import { Breadcrumbs } from "../../../ui/breadcrumbs.tsx";
import { Button } from "../../../ui/button.tsx";
import { Avatar, PageHead } from "../../../ui/elements.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { Notice } from "../../../ui/notice.tsx";
import { useSettled } from "../../../ui/settled.ts";
import { text } from "../../../ui/text.ts";
import { type MergeAddress, readMergeAddress } from "./merge-address.ts";
import { MergePreview } from "./merge-preview.tsx";
import "../messages.ts";
import "../people/people.css";
import "../people/people-messages.ts";

export function MergePeoplePage() {
  const navigate = useNavigate();
  const { personId = "" } = useParams({ strict: false });
  const address = readMergeAddress(useSearch({ strict: false }));
  const person = useRead("identity.getPerson", { personId });
  const go = (search: MergeAddress) =>
    void navigate({ to: "/people/$personId/merge", params: { personId }, search });
  const { other, merge } = address;
  const [fromId, intoId] = address.ends === "this" ? [personId, other ?? ""] : [other ?? "", personId];
  return (
    <Loaded of={person}>
      {(one) => (
        <>
          <PageHead
            title={text("merge.title")}
            documentTitle={`${text("merge.title")} · ${one.name}`}
            path={
              <Breadcrumbs>
                <Link to="/people">{text("person.title")}</Link>
                <Link to="/people/$personId" params={{ personId }}>
                  {one.name}
                </Link>
              </Breadcrumbs>
            }
            lead={<p className="soft prose">{text("merge.lead")}</p>}
          />
          {merge !== undefined ? (
            <MergeProgress mergeId={merge} />
          ) : other === undefined ? (
            <OtherAccount one={one} onChoose={(id) => go({ other: id })} />
          ) : (
            <MergePreview
              key={fromId}
              fromId={fromId}
              intoId={intoId}
              onSwap={() => go(address.ends === "this" ? { other } : { other, ends: "this" })}
              onAnother={() => go({})}
              onBegun={(mergeId) => go({ ...address, merge: mergeId })}
            />
          )}
        </>
      )}
    </Loaded>
  );
}

interface OtherAccountProps {
  readonly one: Pick<Person, "id" | "name">;
  readonly onChoose: (personId: string) => void;
}

/** Duplicates usually have the same name, so search for that first. */
function OtherAccount({ one, onChoose }: OtherAccountProps) {
  const [search, setSearch] = useState(one.name.split(" ")[0] ?? "");
  const asked = useSettled(search.trim());
  const people = usePages("identity.listPeople", asked === "" ? {} : { search: asked });
  return (
    <section className="section stack" aria-labelledby="other">
      <h2 id="other">{text("merge.other", { name: one.name })}</h2>
      <TextField
        label={text("person.search")}
        type="search"
        maxLength={limitOf("identity.listPeople", "search")}
        value={search}
        onChange={setSearch}
      />
      <Paged of={people}>
        {(items) => {
          const others = items.filter(({ id }) => id !== one.id);
          return others.length === 0 ? (
            <p className="soft" role="status">
              {text("merge.noOther")}
            </p>
          ) : (
            <ul className="list">
              {others.map((person) => (
                <li key={person.id}>
                  <div className="person grow">
                    <Avatar name={person.name} />
                    <div>
                      <p className="item-title">{person.name}</p>
                      <p className="faint">{person.email}</p>
                    </div>
                  </div>
                  <Button
                    onPress={() => onChoose(person.id)}
                    aria-label={text("merge.chooseOf", { name: person.name, email: person.email })}
                  >
                    {text("merge.choose")}
                  </Button>
                </li>
              ))}
            </ul>
          );
        }}
      </Paged>
    </section>
  );
}

function MergeProgress({ mergeId }: { readonly mergeId: string }) {
  const merge = useRead("identity.getPersonMerge", { mergeId });
  return (
    <Loaded of={merge}>
      {({ state, fromName, into, job, shares }) =>
        state === "running" ? (
          <div className="card stack">
            <JobProgress job={job} label={text("merge.running", { name: fromName })} />
            <p className="soft">{text("merge.leave")}</p>
          </div>
        ) : (
          <div className="stack">
            <div role="status">
              <Notice tone="good" title={text("merge.doneTitle")}>
                <p>{text("merge.done", { email: into.email })}</p>
                <p>
                  {text("merge.report", {
                    moved: shares.reduce((sum, share) => sum + share.moved, 0),
                    ended: shares.reduce((sum, share) => sum + share.ended, 0),
                  })}
                </p>
              </Notice>
            </div>
            <p>
              <Link
                className="button"
                data-look="primary"
                to="/people/$personId"
                params={{ personId: into.id }}
              >
                {text("merge.toKept", { name: into.name })}
              </Link>
            </p>
          </div>
        )
      }
    </Loaded>
  );
}
