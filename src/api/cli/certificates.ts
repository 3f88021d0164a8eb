/**
 * Certificate authorities chosen by the user, to reach a school with its own certificate without turning checks off.
 */
import { X509Certificate } from "node:crypto";
import { readFile } from "node:fs/promises";
import { getCACertificates, setDefaultCACertificates } from "node:tls";
import { CliFailure, fileExit } from "./failure.ts";

/** Makes every connection of this process also trust the authorities in the PEM file at `path`. */
export async function trustAuthority(path: string): Promise<void> {
  const text = await readFile(path, "utf8").catch((error: Error) => {
    throw unreadable(`Can't read ${path}: ${error.message}.`);
  });
  const certificates = text.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
  if (certificates.length === 0 || !certificates.every(isCertificate))
    throw unreadable(`${path} doesn't contain a PEM certificate.`);
  setDefaultCACertificates([...getCACertificates("default"), ...certificates]);
}

function isCertificate(pem: string): boolean {
  try {
    return new X509Certificate(pem).subject !== "";
  } catch {
    return false;
  }
}

function unreadable(message: string): CliFailure {
  return new CliFailure(message, { exitStatus: fileExit, code: "certificate_unreadable" });
}
