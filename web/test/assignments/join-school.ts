import { type Demo, demoPassword } from "../demo.ts";

/** Adds a student to the demo school, and returns their token. */
export async function joinSchool(
  demo: Demo,
  person: { readonly name: string; readonly email: string },
): Promise<string> {
  const { invitationLink } = await demo.call<{ invitationLink: string }>("rowan", "identity.addPerson", {
    ...person,
    roles: ["student"],
  });
  const input = { invitationToken: invitationLink, password: demoPassword };
  return (await demo.post<{ token: string }>("identity.acceptInvitation", input)).token;
}
