/** A real Keycloak with a realm of its own, set up through its admin API. */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { answers, startChildServer } from "#app/cluster/local/child-server.ts";
import { findPrograms } from "#app/fleet/local/programs.ts";
import { freePorts } from "#base/free-ports.ts";

export const keycloakPassword = "the password at Keycloak";

/** Starts one, unless KEYCLOAK_URL names one that is running, with the user admin and the password admin. */
export async function openKeycloak(folder: string, cleanUp: AsyncDisposableStack) {
  const url = process.env.KEYCLOAK_URL ?? (await start(folder, cleanUp));
  const realm = `school-${randomUUID().slice(0, 8)}`;

  async function manage(method: string, path: string, body?: object | string): Promise<string> {
    const form = { grant_type: "password", client_id: "admin-cli", username: "admin", password: "admin" };
    const granted = await fetch(`${url}/realms/master/protocol/openid-connect/token`, {
      method: "POST",
      body: new URLSearchParams(form),
    });
    const { access_token: token } = (await granted.json()) as { access_token: string };
    const response = await fetch(`${url}/admin/realms${path}`, {
      method,
      headers: { authorization: `Bearer ${token}`, "content-type": "application/json" },
      body: typeof body === "object" ? JSON.stringify(body) : (body ?? null),
    });
    const text = await response.text();
    assert(response.ok, `Keycloak answered ${response.status} for ${path}: ${text}`);
    return text;
  }

  const mapper = (protocol: string, protocolMapper: string, config: Record<string, string>) => ({
    name: Object.values(config).join(" "),
    protocol,
    protocolMapper,
    config,
  });

  await manage("POST", "", { realm, enabled: true, groups: [{ name: "staff" }] });
  cleanUp.defer(async () => void (await manage("DELETE", `/${realm}`)));
  return {
    issuer: `${url}/realms/${realm}`,
    async addUser(name: string, email: string, { groups = [] as string[], emailVerified = true } = {}) {
      const [firstName = "", lastName] = name.split(" ");
      const credentials = [{ type: "password", value: keycloakPassword }];
      const user = { username: firstName.toLowerCase(), firstName, lastName, email, emailVerified, groups };
      await manage("POST", `/${realm}/users`, { ...user, credentials, enabled: true });
    },
    async addOidcClient(clientId: string, secret: string, redirectUri: string) {
      const groups = { "claim.name": "groups", "full.path": "false", "userinfo.token.claim": "true" };
      await manage("POST", `/${realm}/clients`, {
        clientId,
        secret,
        redirectUris: [redirectUri],
        attributes: { "pkce.code.challenge.method": "S256" },
        protocolMappers: [mapper("openid-connect", "oidc-group-membership-mapper", groups)],
      });
    },
    /** Keycloak reads our metadata itself. Returns the attributes that it took from there. */
    async addSamlClient(metadata: string): Promise<Record<string, string>> {
      const converted = await manage("POST", `/${realm}/client-description-converter`, metadata);
      const client = JSON.parse(converted) as { attributes: Record<string, string> };
      const properties = ["email", "firstName", "lastName"].map((name) =>
        mapper("saml", "saml-user-property-mapper", { "user.attribute": name, "attribute.name": name }),
      );
      const groups = mapper("saml", "saml-group-membership-mapper", {
        "attribute.name": "groups",
        "full.path": "false",
      });
      await manage("POST", `/${realm}/clients`, { ...client, protocolMappers: [...properties, groups] });
      return client.attributes;
    },
  };
}

async function start(folder: string, cleanUp: AsyncDisposableStack): Promise<string> {
  const [port] = await freePorts(1);
  // Another site than the school's 127.0.0.1, as in real life, so that the browser's rules for cookies apply.
  const url = `http://localhost:${port}`;
  const server = startChildServer({
    name: "Keycloak",
    command: [
      findPrograms(["kc.sh"])["kc.sh"],
      "start-dev",
      "--db=dev-mem",
      "--http-host=127.0.0.1",
      `--http-port=${port}`,
    ],
    logFile: join(folder, "keycloak.log"),
    spawnOptions: {
      env: { ...process.env, KC_BOOTSTRAP_ADMIN_USERNAME: "admin", KC_BOOTSTRAP_ADMIN_PASSWORD: "admin" },
    },
    isReady: () => answers(`${url}/realms/master`),
  });
  cleanUp.defer(async () => void (await server.stop()));
  await server.ready();
  return url;
}
