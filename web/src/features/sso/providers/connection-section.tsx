/** The addresses that the provider needs from us, and what we need from it. */
import { useCommand } from "../../../client/data.ts";
import { CopyField } from "../../../shared/copy-field.tsx";
import { Button } from "../../../ui/button.tsx";
import { dateTimeText } from "../../../ui/elements.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { formFor, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { type MessageKey, text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import type { Provider, ProviderProps } from "./provider.tsx";

const form = formFor("sso.updateProvider", [
  "name",
  "secret",
  "connection.url",
  "connection.clientId",
  "connection.scopes",
  "connection.metadataXml",
  "connection.bindDn",
  "connection.baseDn",
  "connection.userFilter",
  "connection.caCertificate",
]);

interface Field {
  readonly name: keyof Provider["connection"] | "secret";
  readonly label: MessageKey;
  readonly hint?: MessageKey;
  readonly rows?: number;
  readonly isRequired?: true;
}

const client: readonly Field[] = [
  { name: "clientId", label: "sso.field.clientId", isRequired: true },
  { name: "secret", label: "sso.field.clientSecret", isRequired: true },
];
const scopes: Field = { name: "scopes", label: "sso.field.scopes", hint: "sso.field.scopesHint" };

const fieldsByPreset: Readonly<Record<Provider["preset"], readonly Field[]>> = {
  google: client,
  microsoft: [{ name: "url", label: "sso.field.tenant", isRequired: true }, ...client],
  github: [...client, { name: "url", label: "sso.field.server", hint: "sso.field.serverHint" }],
  auth0: [
    { name: "url", label: "sso.field.domain", hint: "sso.field.domainHint", isRequired: true },
    ...client,
  ],
  oidc: [
    { name: "url", label: "sso.field.issuer", hint: "sso.field.issuerHint", isRequired: true },
    ...client,
    scopes,
  ],
  saml: [
    { name: "url", label: "sso.field.metadataUrl" },
    { name: "metadataXml", label: "sso.field.metadataXml", rows: 3 },
  ],
  ldap: [
    { name: "url", label: "sso.field.ldapUrl", hint: "sso.field.ldapUrlHint", isRequired: true },
    { name: "bindDn", label: "sso.field.bindDn", hint: "sso.field.bindDnHint" },
    { name: "secret", label: "sso.field.bindPassword" },
    { name: "baseDn", label: "sso.field.baseDn", hint: "sso.field.baseDnHint", isRequired: true },
    { name: "userFilter", label: "sso.field.userFilter", hint: "sso.field.userFilterHint", isRequired: true },
    { name: "caCertificate", label: "sso.field.caCertificate", hint: "sso.field.caCertificateHint", rows: 3 },
  ],
};

export function ConnectionSection({ provider }: ProviderProps) {
  const update = useCommand("sso.updateProvider");
  const { providerId, version, preset, connection, hasSecret, certificateExpiresAt } = provider;

  async function save({ name, secret, ...entered }: ValuesOf<typeof form>, key: string) {
    await update.run({ providerId, version, name, secret, connection: entered }, key);
    toast(text("sso.connected"));
  }

  return (
    <section className="section" aria-labelledby="connect">
      <h3 id="connect">{text("sso.step.connect")}</h3>
      <div className="card stack prose">
        <p>{text(`sso.howTo.${preset}`)}</p>
        {preset === "saml" && (
          <CopyField
            label={text("sso.ourMetadata")}
            value={provider.metadataUrl}
            action={text("sso.copyMetadata")}
          />
        )}
        {preset !== "ldap" && (
          <CopyField
            label={text(preset === "saml" ? "sso.acsUrl" : "sso.redirectUri")}
            value={provider.callbackUrl}
            action={text(preset === "saml" ? "sso.copyAcsUrl" : "sso.copyRedirectUri")}
          />
        )}
        <Form form={form} draft={`provider-connection ${providerId}`} version={version} onSubmit={save}>
          {({ isPending }) => (
            <>
              <TextField
                {...form.field("name")}
                label={text("sso.field.name")}
                defaultValue={provider.name}
              />
              {fieldsByPreset[preset].map(({ name, label, hint, rows, isRequired = false }) =>
                name === "secret" ? (
                  <TextField
                    key={name}
                    label={text(label)}
                    {...form.field(name)}
                    type="password"
                    autoComplete="new-password"
                    isRequired={isRequired && !hasSecret}
                    {...(hasSecret && { hint: text("sso.field.secretKept") })}
                  />
                ) : (
                  <TextField
                    key={name}
                    label={text(label)}
                    {...form.field(name)}
                    autoComplete="off"
                    defaultValue={connection[name]}
                    isRequired={isRequired}
                    {...(hint && { hint: text(hint) })}
                    {...(rows && { rows })}
                  />
                ),
              )}
              {certificateExpiresAt !== null && (
                <p className="soft">
                  {text("sso.certificateExpires", { date: dateTimeText(certificateExpiresAt, true) })}
                </p>
              )}
              <div>
                <Button
                  type="submit"
                  look={provider.issuer === null ? "primary" : "plain"}
                  isPending={isPending}
                >
                  {text("sso.saveConnection")}
                </Button>
              </div>
            </>
          )}
        </Form>
      </div>
    </section>
  );
}
