/** Talks to the certificate authority (RFC 8555). Only import this when it's needed, because the library is large. */
import acme from "acme-client";
import { CertificateUnavailable } from "./attempts.ts";

// The library would wait as long as a rate limit lasts, which can be days, and lose the reason for network errors.
acme.axios.interceptors.request.clear();
acme.axios.interceptors.response.clear();
acme.axios.defaults.timeout = 30_000;

/** Asks for up to two minutes whether the authority has finished. */
const polling = { backoffAttempts: 26, backoffMin: 500, backoffMax: 5_000 };

/** A key for an account or a certificate, in PEM. */
export async function newKey(): Promise<string> {
  return String(await acme.crypto.createPrivateEcdsaKey());
}

/** The address of the authority's terms, or null if it has none. This creates no account. */
export async function termsOf(directoryUrl: string): Promise<string | null> {
  const client = new acme.Client({ directoryUrl, accountKey: await newKey() });
  return client.getTermsOfServiceUrl().catch((error: unknown) => {
    throw unreachable(directoryUrl, error);
  });
}

export interface Order {
  readonly directoryUrl: string;
  readonly accountKey: string;
  readonly names: readonly string[];
  /** The answers to the authority's challenges, by token. The server on port 80 serves them. */
  readonly answers: Map<string, string>;
}

/** Returns the chain and its new key, in PEM. Throws `CertificateUnavailable`. */
export async function orderCertificate({ directoryUrl, accountKey, names, answers }: Order): Promise<string> {
  const [key, csr] = await acme.crypto.createCsr({ altNames: [...names] }, await newKey());
  let isBeingChecked = false;
  const client = new acme.Client({ directoryUrl, accountKey, ...polling });
  // `auto` creates the account if this finds none. For an existing one, it would send an update that authorities can refuse.
  await client.createAccount({ onlyReturnExisting: true }).catch(() => {});
  try {
    const chain = await client.auto({
      csr,
      termsOfServiceAgreed: true,
      challengePriority: ["http-01"],
      skipChallengeVerification: true,
      async challengeCreateFn(_authorization, { token }, answer) {
        isBeingChecked = true;
        answers.set(token, answer);
      },
      challengeRemoveFn: async (_authorization, { token }) => void answers.delete(token),
    });
    return `${chain.trim()}\n${key}`;
  } catch (error) {
    if (error instanceof Error && "isAxiosError" in error) throw unreachable(directoryUrl, error);
    const advice = isBeingChecked
      ? ` It must reach ${names.join(" and ")} on port 80 from the internet, so check the name's records and the firewall.`
      : "";
    throw new CertificateUnavailable(
      `The certificate authority ${new URL(directoryUrl).host} refused: "${reasonOf(error)}".${advice}`,
    );
  }
}

function unreachable(directoryUrl: string, error: unknown): CertificateUnavailable {
  return new CertificateUnavailable(
    `Can't reach the certificate authority at ${directoryUrl} (${reasonOf(error)}). Check that this server can connect to the internet.`,
  );
}

/** A failed connection to several addresses only has a code. */
function reasonOf(error: unknown): string {
  const { message, code } = error as NodeJS.ErrnoException;
  return (message || String(code)).slice(0, 500);
}
