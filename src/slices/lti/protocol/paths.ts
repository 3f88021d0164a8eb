/** Our fixed addresses. Other systems store them, so they must never change. */

export const paths = {
  jwks: "/lti/jwks",
  // For tools that Lyceum launches.
  configuration: "/lti/configuration",
  registration: "/lti/registrations",
  registrationPage: "/lti/registrations/begin",
  authorize: "/lti/authorize",
  token: "/lti/token",
  deepLinkReturn: "/lti/deep-links",
  lineItems: (courseId: string) => `/lti/courses/${courseId}/line-items`,
  members: (courseId: string) => `/lti/courses/${courseId}/members`,
  // For platforms that launch Lyceum.
  register: "/lti/register",
  login: "/lti/login",
  launch: "/lti/launch",
  selection: "/lti/selection",
} as const;

/** `url` with these parameters added to those that it has. */
export function withQuery(url: string, parameters: Readonly<Record<string, string | null>>): string {
  const target = new URL(url);
  for (const [name, value] of Object.entries(parameters))
    if (value !== null) target.searchParams.set(name, value);
  return target.href;
}
