/** An input for each operation of the sso slice. */
import { tablesOf } from "#engines/store/port.ts";
import type { TestKernel } from "#kernel/testing.ts";
import type { BuiltSchool } from "#slices/identity/fixtures.ts";
import type { IdentityTables } from "#slices/identity/tables.ts";

export async function ssoInputs(kernel: TestKernel, { admin, student }: BuiltSchool) {
  const { providerId } = await kernel.must<{ providerId: string }>(admin.token, "sso.addProvider", {
    preset: "oidc",
  });
  // So that the tests of exporting, merging and erasing have a link to find.
  const link = {
    protocol: "oidc",
    issuer: "https://idp.example",
    subject: "s-1815",
    label: "Campus login",
  } as const;
  await kernel.kernel.store.write(({ database }) =>
    tablesOf<IdentityTables>(database)
      .insertInto("external_identities")
      .values({ ...link, id: providerId, person_id: student.id, linked_at: kernel.clock.now() })
      .execute(),
  );
  const tokens = { attemptToken: "any", resultToken: "any" };
  return {
    listProviders: {},
    addProvider: { preset: "google" },
    updateProvider: { providerId, version: 1, name: "Campus login" },
    removeProvider: { providerId },
    beginTest: { providerId },
    getTestResult: { providerId },
    listSignInOptions: {},
    beginSignIn: { providerId },
    finishSignIn: tokens,
    sendLinkCode: tokens,
    beginLink: { providerId },
    linkAccount: tokens,
    acceptResponse: { providerId, state: "0", response: "" },
    getSamlCertificate: { providerId },
  };
}
