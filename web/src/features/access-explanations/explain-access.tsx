/** "Who can see this?": what everyone in the course can do with a thing, and for one person also why. */
import { Link, useNavigate, useSearch } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded, Paged } from "../../app/frame/loaded.tsx";
import { useMe } from "../../app/frame/me.ts";
import { RefreshButton } from "../../app/frame/refresh-button.tsx";
import { usePages, useRead } from "../../client/data.ts";
import { things } from "../../shared/features.ts";
import { FindPerson } from "../../shared/people/find-person.tsx";
import { Badge, EmptyState, PageHead } from "../../ui/elements.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { Table } from "../../ui/table.tsx";
import { labelOf, text } from "../../ui/text.ts";
import "./access.css";
import { ExplanationView } from "./explanation.tsx";
import "./messages.ts";
import { type AccessAddress, accessAddress, thingAt } from "./thing-address.ts";

export function AccessPage() {
  const { roles } = useMe();
  const address = accessAddress(useSearch({ strict: false }));
  const { kind, id, person } = address;
  return (
    <>
      <PageHead title={text("access.title")} lead={<p className="soft prose">{text("access.lead")}</p>} />
      <div className="stack-wide">
        <div className="access-fields">
          <ThingField address={address} />
          {id !== undefined && roles.includes("admin") && <PersonField address={address} />}
        </div>
        {kind === undefined || id === undefined ? (
          <EmptyState icon="search" title={text("access.start")} hint={text("access.startHint")} />
        ) : person === undefined ? (
          <Everybody kind={kind} id={id} />
        ) : (
          <OnePerson kind={kind} id={id} person={person} />
        )}
      </div>
    </>
  );
}

function ThingField({ address }: { readonly address: AccessAddress }) {
  const navigate = useNavigate();
  const [pasted, setPasted] = useState("");
  const thing = thingAt(pasted, things);

  function look(value: string) {
    setPasted(value);
    const found = thingAt(value, things);
    if (found === null) return;
    const kept = address.person === undefined ? {} : { person: address.person };
    void navigate({ to: "/access", search: { ...found, ...kept } });
    setPasted("");
  }
  return (
    <search className="prose">
      <TextField
        label={text("access.thing")}
        hint={pasted !== "" && thing === null ? text("access.notAThing") : text("access.thingHint")}
        type="search"
        autoComplete="off"
        spellCheck="false"
        value={pasted}
        onChange={look}
      />
    </search>
  );
}

/** Lets admins check anyone in the school. */
function PersonField({ address }: { readonly address: AccessAddress }) {
  const navigate = useNavigate();
  return (
    <search className="prose">
      <FindPerson
        label={text("access.personSearch")}
        hint={text("access.personHint")}
        none={text("noOneFound")}
        onChoose={({ id }) => void navigate({ to: "/access", search: { ...address, person: id } })}
      />
    </search>
  );
}

type Asked = Required<Omit<AccessAddress, "person">>;

function ThingTitle({ kind, id, person }: Asked & { readonly person: string }) {
  const thing = useRead("access.explainAccess", { kind, id, personId: person }).data?.thing;
  if (thing == null) return null;
  return (
    <p>
      {labelOf(`kind.${thing.kind}`)}: <strong>{thing.title}</strong>
    </p>
  );
}

function Everybody({ kind, id }: Asked) {
  const me = useMe();
  const people = usePages("access.listAccess", { kind, id });
  return (
    <section className="section">
      <div className="row row-apart">
        <h2>{text("access.people")}</h2>
        <RefreshButton of={people} />
      </div>
      <ThingTitle kind={kind} id={id} person={me.person.id} />
      <p className="soft">{text("access.peopleLead")}</p>
      <Paged of={people}>
        {(lines) =>
          lines.length === 0 ? (
            <EmptyState icon="people" title={text("access.nobody")} />
          ) : (
            <Table
              caption={text("access.people")}
              rows={lines}
              keyOf={({ personId }) => personId}
              columns={[
                {
                  title: text("access.person"),
                  isLead: true,
                  cell: ({ name, personId }) => (
                    <Link to="/access" search={{ kind, id, person: personId }} className="item-title">
                      {name}
                    </Link>
                  ),
                },
                {
                  title: text("access.sees"),
                  cell: ({ sees }) => (
                    <Badge tone={sees ? "good" : "warm"}>{text(sees ? "access.yes" : "access.no")}</Badge>
                  ),
                },
                {
                  title: text("access.may"),
                  cell: ({ may, reason }) =>
                    may.length === 0 ? (
                      <span className="soft">{reason}</span>
                    ) : (
                      may.map((act) => labelOf(`access.act.${act}`)).join(" · ")
                    ),
                },
              ]}
            />
          )
        }
      </Paged>
    </section>
  );
}

function OnePerson({ kind, id, person }: Asked & { readonly person: string }) {
  const explanation = useRead("access.explainAccess", { kind, id, personId: person });
  return (
    <>
      <p>
        <Link to="/access" search={{ kind, id }}>
          {text("access.everybody")}
        </Link>
      </p>
      <Loaded of={explanation}>{(found) => <ExplanationView explanation={found} />}</Loaded>
    </>
  );
}
