/** An input for each operation of the sso slice. */
import type { TestKernel } from "#kernel/testing.ts";

export async function ssoInputs(kernel: TestKernel, adminToken: string) {
  const { providerId } = await kernel.must<{ providerId: string }>(adminToken, "sso.addProvider", {
    preset: "oidc",
  });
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
    beginLink: { providerId },
    linkAccount: tokens,
    acceptResponse: { providerId, state: "0", response: "" },
    getSamlCertificate: { providerId },
  };
}
