/** The addresses that identity providers know. */
import {
  type Endpoint,
  type EndpointReply,
  type EndpointRequest,
  escapeHtml,
  redirectTo,
  textReply,
} from "#kernel/declare/endpoint.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { acceptResponse } from "./attempts/accept-response.ts";
import { getSamlCertificate } from "./providers/get-saml-certificate.ts";
import { addressesOf } from "./providers/providers.ts";
import { responseLengthMax } from "./schema.ts";

export const ssoEndpoints: readonly Endpoint[] = [
  {
    path: "/sso/:providerId/callback",
    methods: ["GET", "POST"],
    bodyBytesMax: 2 * responseLengthMax,
    handle(request) {
      const { method, form, query } = request;
      return method === "POST"
        ? accept(request, form.get("RelayState"), form.get("SAMLResponse"))
        : accept(request, query.get("state"), query.toString());
    },
  },
  {
    path: "/sso/:providerId/metadata",
    methods: ["GET"],
    async handle({ params: { providerId = "" }, services, call }) {
      const { certificate } = await call(getSamlCertificate, { providerId });
      const xml = serviceProviderXml(addressesOf(services.publicUrl(), providerId), certificate);
      return textReply(xml, "application/samlmetadata+xml");
    },
  },
];

/** Always leads to one of our own pages. The token is in the fragment, which is in no log and no Referer. */
async function accept(
  request: EndpointRequest,
  state: string | null,
  response: string | null,
): Promise<EndpointReply> {
  const { providerId = "" } = request.params;
  try {
    const input = { providerId, state: state ?? "", response: response ?? "" };
    const { isTest, resultToken } = await request.call(acceptResponse, input);
    return redirectTo(isTest ? `/integrations/sign-in/${providerId}#test` : `/sso/finish#${resultToken}`);
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    // Also for a response that no one here has asked for. The page offers to start again.
    return redirectTo("/sso/finish#ended");
  }
}

function serviceProviderXml(
  { callbackUrl, metadataUrl }: ReturnType<typeof addressesOf>,
  pem: string,
): string {
  const certificate = pem.replaceAll(/-----[^-]+-----|\s/g, "");
  const keyInfo = `<ds:KeyInfo><ds:X509Data><ds:X509Certificate>${certificate}</ds:X509Certificate></ds:X509Data></ds:KeyInfo>`;
  return `<?xml version="1.0" encoding="UTF-8"?>
<EntityDescriptor xmlns="urn:oasis:names:tc:SAML:2.0:metadata" xmlns:ds="http://www.w3.org/2000/09/xmldsig#" entityID="${escapeHtml(metadataUrl)}">
  <SPSSODescriptor protocolSupportEnumeration="urn:oasis:names:tc:SAML:2.0:protocol" AuthnRequestsSigned="true" WantAssertionsSigned="true">
    <KeyDescriptor use="signing">${keyInfo}</KeyDescriptor>
    <KeyDescriptor use="encryption">
      ${keyInfo}
      <EncryptionMethod Algorithm="http://www.w3.org/2009/xmlenc11#aes256-gcm"/>
      <EncryptionMethod Algorithm="http://www.w3.org/2001/04/xmlenc#rsa-oaep-mgf1p"/>
    </KeyDescriptor>
    <NameIDFormat>urn:oasis:names:tc:SAML:2.0:nameid-format:persistent</NameIDFormat>
    <AssertionConsumerService index="1" Binding="urn:oasis:names:tc:SAML:2.0:bindings:HTTP-POST" Location="${escapeHtml(callbackUrl)}"/>
  </SPSSODescriptor>
</EntityDescriptor>
`;
}
