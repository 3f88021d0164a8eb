/** How people get to a privacy page from the pages of other features. */
import { Link } from "@tanstack/react-router";
import { useRead } from "../../client/data.ts";
import { Badge } from "../../ui/elements.tsx";
import { text } from "../../ui/text.ts";
import "./messages.ts";

function useMinorsInCare() {
  return useRead("consent.listMinorsInCare", {}).data?.minors ?? [];
}

/** On the account page. Guardians also get a link for each minor. */
export function PrivacySection() {
  const minors = useMinorsInCare();
  return (
    <section className="section" aria-labelledby="privacy">
      <h2 id="privacy">{text("privacy.title")}</h2>
      <p className="prose soft">{text("privacy.lead")}</p>
      <div className="row">
        <Link to="/privacy" className="button" data-look="plain">
          {text("privacy.open")}
        </Link>
        {minors.map((minor) => (
          <PrivacyLink
            key={minor.personId}
            personId={minor.personId}
            label={text("privacy.titleOf", minor)}
          />
        ))}
      </div>
    </section>
  );
}

/** On an observer's page about a student, if they're the guardian. */
export function GuardianLink({ studentId }: { readonly studentId: string }) {
  const isGuardian = useMinorsInCare().some(({ personId }) => personId === studentId);
  return isGuardian && <PrivacyLink personId={studentId} label={text("privacy.title")} />;
}

/** On a person's page, for admins. They must see a directory hold before they answer a caller. */
export function PersonPrivacySection({ personId }: { readonly personId: string }) {
  const choices = useRead("consent.getChoices", { personId }).data?.choices ?? [];
  const isUnlisted = choices.some(({ purpose, isGiven }) => purpose === "directory" && !isGiven);
  return (
    <section className="section" aria-labelledby="privacy">
      <h2 id="privacy">{text("privacy.title")}</h2>
      <p className="prose soft">{text("privacy.leadOf")}</p>
      <div className="row">
        <PrivacyLink personId={personId} label={text("privacy.open")} />
        {isUnlisted && <Badge tone="warm">{text("privacy.unlisted")}</Badge>}
      </div>
    </section>
  );
}

function PrivacyLink({ personId, label }: { readonly personId: string; readonly label: string }) {
  return (
    <Link to="/privacy/$personId" params={{ personId }} className="button" data-look="plain">
      {label}
    </Link>
  );
}
