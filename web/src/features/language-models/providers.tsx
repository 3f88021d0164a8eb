/** Hosted providers, and the address of those that have one for each customer or region. */
import { TextField } from "../../ui/forms/fields.tsx";
import { formFor } from "../../ui/forms/form-for.ts";
import { text } from "../../ui/text.ts";
import "./messages.ts";

const form = formFor("language-models.setServer", ["url"]);

export interface ChatProvider {
  readonly name: string;
  /** The provider's address. If `own.host` is set, this is only the form's initial value. */
  readonly url: string;
  /** Where people create keys. */
  readonly keysAt: string;
  /** For a provider whose address the admin enters. It can't list its models for a key. */
  readonly own?: { readonly id: "azure" | "bedrock"; readonly host: RegExp };
}

export const firstProvider = {
  name: "OpenAI",
  url: "https://api.openai.com/v1",
  keysAt: "platform.openai.com",
};

export const chatProviders: readonly ChatProvider[] = [
  firstProvider,
  { name: "Anthropic", url: "https://api.anthropic.com/v1", keysAt: "console.anthropic.com" },
  {
    name: "Google",
    url: "https://generativelanguage.googleapis.com/v1beta/openai",
    keysAt: "aistudio.google.com",
  },
  { name: "Microsoft Azure", url: "", keysAt: "ai.azure.com", own: { id: "azure", host: /\.azure\.com\// } },
  {
    name: "Amazon Bedrock",
    url: "",
    keysAt: "console.aws.amazon.com/bedrock",
    own: { id: "bedrock", host: /^https:\/\/bedrock-runtime\./ },
  },
  { name: "Mistral", url: "https://api.mistral.ai/v1", keysAt: "console.mistral.ai" },
  { name: "Groq", url: "https://api.groq.com/openai/v1", keysAt: "console.groq.com" },
  { name: "OpenRouter", url: "https://openrouter.ai/api/v1", keysAt: "openrouter.ai" },
];

/** The provider of a saved address. */
export function providerOf(url: string): ChatProvider | undefined {
  return chatProviders.find((each) => (each.own ? each.own.host.test(url) : each.url === url));
}

interface AddressProps {
  readonly provider: "azure" | "bedrock";
  readonly value: string;
  readonly onChange: (url: string) => void;
}

/** The field for a provider's address. Azure shows admins an endpoint to copy. For Amazon Bedrock, they only enter their region. */
export function ProviderAddress({ provider, value, onChange }: AddressProps) {
  const asRegion = provider === "bedrock" && {
    value: /^https:\/\/bedrock-runtime\.(.*)\.amazonaws\.com/.exec(value)?.[1] ?? "",
    onChange: (typed: string) => {
      const region = typed.toLowerCase().replaceAll(/[^a-z\d-]/g, "");
      onChange(region && `https://bedrock-runtime.${region}.amazonaws.com`);
    },
  };
  return (
    <TextField
      {...form.field("url")}
      value={value}
      onChange={onChange}
      {...asRegion}
      label={text(`language-models.${provider}.url`)}
      hint={text(`language-models.${provider}.urlHint`)}
      autoComplete="off"
    />
  );
}
