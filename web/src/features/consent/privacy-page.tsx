/** One person's privacy page, for themselves, their guardians and admins. */
import { Link, useParams } from "@tanstack/react-router";
import { Loaded } from "../../app/frame/loaded.tsx";
import { useRead } from "../../client/data.ts";
import { Breadcrumbs } from "../../ui/breadcrumbs.tsx";
import { PageHead } from "../../ui/elements.tsx";
import { text } from "../../ui/text.ts";
import "./consent.css";
import { CorrectionsSection } from "./list-corrections.tsx";
import { DisclosuresSection } from "./list-disclosures.tsx";
import "./messages.ts";
import { ChoicesSection, type Privacy } from "./set-choice.tsx";
import { GuardiansSection } from "./set-guardians.tsx";

export function PrivacyPage() {
  const { personId } = useParams({ strict: false });
  const privacy = useRead("consent.getChoices", personId === undefined ? {} : { personId });
  return <Loaded of={privacy}>{(data) => <PrivacyView key={data.person.personId} privacy={data} />}</Loaded>;
}

function PrivacyView({ privacy }: { readonly privacy: Privacy }) {
  const { person, capacity } = privacy;
  const isOwn = capacity === "self";
  const parent =
    capacity === "admin" ? (
      <Link to="/people/$personId" params={{ personId: person.personId }}>
        {person.name}
      </Link>
    ) : (
      <Link to="/account">{text("privacy.account")}</Link>
    );
  return (
    <>
      <PageHead
        title={isOwn ? text("privacy.title") : text("privacy.titleOf", { name: person.name })}
        path={<Breadcrumbs>{parent}</Breadcrumbs>}
        lead={<p className="soft">{text(isOwn ? "privacy.lead" : "privacy.leadOf")}</p>}
      />
      <ChoicesSection privacy={privacy} />
      {capacity === "admin" && <GuardiansSection privacy={privacy} />}
      <DisclosuresSection privacy={privacy} />
      <CorrectionsSection privacy={privacy} />
    </>
  );
}
