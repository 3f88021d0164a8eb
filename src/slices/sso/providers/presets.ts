/** What differs between well-known providers. */
import { firstValue, type Profile } from "#engines/sign-in/port.ts";
import type { Preset } from "../schema.ts";

export type Protocol = "oidc" | "github" | "saml" | "ldap";

interface PresetSpec {
  readonly protocol: Protocol;
  /** The name that the provider has when it's added. */
  readonly name: string;
  readonly roleClaim: string;
  /** Anyone in the world can have an account there. */
  readonly isPublic?: true;
  /** The whole address, from what an admin has entered. */
  readonly urlOf?: (entered: string) => string;
  /** If the claim `email_verified` isn't the whole truth. */
  readonly isEmailVerified?: (profile: Profile) => boolean;
}

export const presets: Readonly<Record<Preset, PresetSpec>> = {
  google: {
    protocol: "oidc",
    name: "Google",
    roleClaim: "hd",
    isPublic: true,
    urlOf: () => "https://accounts.google.com",
    // A private Google account can keep a school's address after its owner has left. Only managed ones have `hd`.
    isEmailVerified: ({ isEmailVerified, email, claims }) =>
      isEmailVerified === true && (firstValue(claims, "hd") !== null || (email ?? "").endsWith("@gmail.com")),
  },
  microsoft: {
    protocol: "oidc",
    name: "Microsoft",
    roleClaim: "roles",
    urlOf: (tenant) =>
      /^[\w.-]+$/.test(tenant) ? `https://login.microsoftonline.com/${tenant}/v2.0` : tenant,
    // Entra ID passes on any address. `xms_edov` says that the tenant owns its domain.
    isEmailVerified: ({ claims }) =>
      ["true", "1"].includes(firstValue(claims, "xms_edov")?.toLowerCase() ?? ""),
  },
  github: {
    protocol: "github",
    name: "GitHub",
    roleClaim: "teams",
    isPublic: true,
    urlOf: (server) => server.replace(/\/$/, "") || "https://github.com",
  },
  auth0: {
    protocol: "oidc",
    name: "Auth0",
    roleClaim: "",
    urlOf: (domain) => (/^[\w.-]+$/.test(domain) ? `https://${domain}/` : domain),
  },
  oidc: {
    protocol: "oidc",
    name: "Single sign-on",
    roleClaim: "groups",
    urlOf: (issuer) => issuer.replace(/\/\.well-known\/.*/, ""),
  },
  saml: { protocol: "saml", name: "Single sign-on", roleClaim: "groups" },
  ldap: { protocol: "ldap", name: "School account", roleClaim: "memberOf" },
};
