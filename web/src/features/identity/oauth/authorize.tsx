/** The authorization endpoint of OAuth, where people let the command line or an AI assistant in. */
import { AuthorizeAssistantPage } from "./authorize-assistant.tsx";
import { AuthorizeCliPage } from "./authorize-cli.tsx";

export function AuthorizePage() {
  const clientId = new URLSearchParams(location.search).get("client_id");
  return clientId === null || clientId === "lyceum-cli" ? <AuthorizeCliPage /> : <AuthorizeAssistantPage />;
}
