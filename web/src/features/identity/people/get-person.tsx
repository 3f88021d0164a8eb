/** A person's page, for admins. */

import { Link, useParams } from "@tanstack/react-router";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useMe } from "../../../app/frame/me.ts";
import type { ReadOutput } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { Breadcrumbs } from "../../../ui/breadcrumbs.tsx";
import { Badge, DateTime, PageHead } from "../../../ui/elements.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { type MessageKey, text } from "../../../ui/text.ts";
import { PersonPrivacySection } from "../../consent/privacy-links.tsx";
import { PersonLinks } from "../../observers/person-links.tsx";
import { ExternalId } from "../../rosters/set-external-id.tsx";
import { LinkedAccountsSection } from "../external/list-external-identities.tsx";
import { PersonDataSection } from "../personal-data/erase-person.tsx";
import { PersonState } from "./person-state.tsx";
import "../messages.ts";
import "./people.css";
import "./people-messages.ts";
import { PersonAccess } from "./person-access.tsx";
import { UpdatePersonForm } from "./update-person.tsx";

export type PersonDetails = ReadOutput<"identity.getPerson">;

export function PersonPage() {
  const { personId = "" } = useParams({ strict: false });
  const person = useRead("identity.getPerson", { personId });
  return <Loaded of={person}>{(details) => <PersonView key={details.id} person={details} />}</Loaded>;
}

function PersonView({ person }: { readonly person: PersonDetails }) {
  const me = useMe();
  return (
    <>
      <PageHead
        title={person.name}
        path={
          <Breadcrumbs>
            <Link to="/people">{text("person.title")}</Link>
          </Breadcrumbs>
        }
        lead={
          <p>
            <PersonState person={person} />
          </p>
        }
      />
      <div className="stack-wide">
        {person.mergedIntoId !== null && (
          <Notice tone="warm" title={text("person.mergedTitle")}>
            <p>{text("person.mergedText", { email: person.email })}</p>
            <p>
              <Link to="/people/$personId" params={{ personId: person.mergedIntoId }}>
                {text("person.toKept")}
              </Link>
            </p>
          </Notice>
        )}
        {person.pendingEmail !== null && (
          <Notice tone="warm" title={text("person.pendingTitle")}>
            <p>{text("person.pendingText", { email: person.pendingEmail, old: person.email })}</p>
          </Notice>
        )}
        {person.mergedIntoId === null && (
          <>
            <section className="section" aria-labelledby="details">
              <h2 id="details">{text("person.details")}</h2>
              <div className="card prose">
                <UpdatePersonForm key={person.version} person={person} />
              </div>
              <ExternalId kind="person" id={person.id} />
            </section>
            <PersonAccess person={person} isMe={person.id === me.person.id} />
            <PersonLinks person={person} />
            <PersonPrivacySection personId={person.id} />
          </>
        )}
        <p className="row">
          <Link to="/audit" search={{ actor: `person:${person.id}` }}>
            {text("person.didWhat")}
          </Link>
          <Link to="/audit" search={{ about: person.id }}>
            {text("person.doneWith")}
          </Link>
          <Link to="/access" search={{ person: person.id }}>
            {text("person.seesWhat")}
          </Link>
        </p>
        <Mails person={person} />
        <LinkedAccountsSection personId={person.id} />
        <PersonDataSection person={person} isMe={person.id === me.person.id} />
      </div>
    </>
  );
}

const mailKinds: readonly string[] = [
  "invitation",
  "password_reset",
  "password_changed",
  "confirm_address",
  "address_changed",
];

function Mails({ person }: { readonly person: PersonDetails }) {
  const nameOf = (kind: string) =>
    text(`person.mail.${mailKinds.includes(kind) ? kind : "message"}` as MessageKey);
  return (
    <section className="section" aria-labelledby="mails">
      <h2 id="mails">{text("person.mails")}</h2>
      {person.mails.length === 0 ? (
        <p className="soft">{text("person.noMails")}</p>
      ) : (
        <ul className="list">
          {person.mails.map((mail) => (
            <li key={`${mail.kind} ${mail.madeAt}`}>
              <div className="grow stack-tight">
                <span className="row row-apart">
                  <span>
                    {nameOf(mail.kind)}{" "}
                    <span className="faint">
                      <DateTime at={mail.madeAt} />
                    </span>
                  </span>
                  {mail.sentAt !== null ? (
                    <Badge tone="good">{text("person.mailSent")}</Badge>
                  ) : mail.failedAt !== null ? (
                    <Badge tone="danger">{text("person.mailFailed")}</Badge>
                  ) : (
                    <Badge>{text("person.mailWaits")}</Badge>
                  )}
                </span>
                {mail.failedAt !== null && mail.reason !== null && (
                  <span className="soft">{mail.reason}</span>
                )}
              </div>
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}
