/** A test run: which claims arrive, and what a real sign-in would do with them. */

import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import type { ValuesOf } from "../../../ui/forms/form-for.ts";
import { listText } from "../../../ui/list-text.ts";
import { Notice } from "../../../ui/notice.tsx";
import { Table } from "../../../ui/table.tsx";
import { text } from "../../../ui/text.ts";
import { DirectoryFields, directoryForm } from "../attempts/directory-fields.tsx";
import type { ProviderProps } from "./provider.tsx";

type TestedSignIn = NonNullable<ReadOutput<"sso.getTestResult">["signIn"]>;

export function TestSection({ provider }: ProviderProps) {
  const { providerId, preset, issuer, testedAt, isEnabled } = provider;
  const begin = useCommand("sso.beginTest");
  const result = useRead("sso.getTestResult", { providerId }).data;
  const isNext = issuer !== null && testedAt === null && !isEnabled;

  async function run(fields: ValuesOf<typeof directoryForm>) {
    const { url } = await begin.run({ providerId, ...fields });
    if (url !== null) location.assign(url);
  }

  return (
    <section className="section" aria-labelledby="test" ref={scrollHereAfterTest}>
      <h3 id="test">{text("sso.step.test")}</h3>
      <div className="card stack prose">
        <p>{text("sso.testLead")}</p>
        <Form form={directoryForm} draft={null} onSubmit={run}>
          {({ isPending }) => (
            <>
              {preset === "ldap" && <DirectoryFields />}
              <div>
                <Button
                  type="submit"
                  look={isNext ? "primary" : "plain"}
                  isDisabled={issuer === null}
                  isPending={isPending}
                >
                  {text("sso.runTest")}
                </Button>
              </div>
            </>
          )}
        </Form>
        {result?.failure && (
          <Notice tone="danger" title={text("sso.testFailed")}>
            <p>{result.failure}</p>
          </Notice>
        )}
        {result?.signIn && <TestResult signIn={result.signIn} roleClaim={provider.rules.roleClaim} />}
      </div>
    </section>
  );
}

/** The page loads its data first, so the browser can't jump here automatically. */
function scrollHereAfterTest(section: Element | null): void {
  if (location.hash === "#test") section?.scrollIntoView();
}

function TestResult({ signIn, roleClaim }: { readonly signIn: TestedSignIn; readonly roleClaim: string }) {
  const { outcome, subject, name, email, accountName, roles, claims } = signIn;
  const getsIn = ["sign_in", "link", "prove", "create"].includes(outcome);
  const missing = text("sso.notSent");
  return (
    <>
      <Notice
        tone={getsIn ? "good" : "warm"}
        title={text(`sso.outcome.${outcome}`, { name: accountName ?? "" })}
      >
        {getsIn && (
          <p>{text("sso.testRoles", { roles: listText(roles.map((role) => text(`role.${role}`))) })}</p>
        )}
        <p className="sso-value">
          {text("sso.testPerson", { name: name ?? missing, email: email ?? missing, subject })}
        </p>
        {outcome === "no_email" && <p>{text("sso.noEmailHint")}</p>}
      </Notice>
      {signIn.lacksGroups && (
        <Notice tone="warm" title={text("sso.lacksGroups", { claim: roleClaim })}>
          <p>{text("sso.lacksGroupsHint")}</p>
        </Notice>
      )}
      <Table
        caption={text("sso.claims")}
        rows={claims}
        keyOf={(claim) => claim.name}
        columns={[
          {
            title: text("sso.claim"),
            isLead: true,
            cell: (claim) => <span className="sso-value sso-claim">{claim.name}</span>,
          },
          {
            title: text("sso.claimValues"),
            cell: ({ values }) => <span className="sso-value">{values.join("\n")}</span>,
          },
        ]}
      />
    </>
  );
}
