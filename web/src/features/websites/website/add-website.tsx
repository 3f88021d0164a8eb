/** Adds a website by its address, or from the school's library. */
import { useRouter } from "@tanstack/react-router";
import { useState } from "react";
import { numberIn } from "../../../../../src/base/typed-number.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Checkbox, Select } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { type Website, websitePath } from "./paths.ts";
import { CheckFields } from "./update-website.tsx";
import "../messages.ts";

interface AddWebsiteDialogProps {
  readonly courseId: string | null;
  readonly usesLibrary: boolean;
  readonly onClose: () => void;
}

export function AddWebsiteDialog({ courseId, usesLibrary, onClose }: AddWebsiteDialogProps) {
  const router = useRouter();
  const { run } = useCommand("websites.addWebsite");
  const library = useRead("websites.listWebsites", {}, { enabled: usesLibrary }).data?.items ?? [];
  const [libraryId, setLibraryId] = useState("");
  const [followsLinks, setFollowsLinks] = useState(true);
  const [interval, chooseInterval] = useState<Website["interval"]>("weekly");
  const shared = library.find(({ websiteId }) => websiteId === libraryId);
  async function add({ url = "", pagesMax }: Readonly<Record<string, string>>, key: string) {
    const source =
      shared === undefined
        ? { url, followsLinks, interval, ...(pagesMax ? { pagesMax: numberIn(pagesMax) } : {}) }
        : { url: shared.url, followsLinks: shared.kind !== "page" };
    const website = await run({ ...(courseId === null ? {} : { courseId }), ...source }, key);
    toast(text("websites.added"));
    router.history.push(websitePath(website));
  }
  return (
    <FormDialog
      title={text("websites.add")}
      submitLabel={text("websites.add")}
      draft={`new-website:${courseId ?? "library"}`}
      onSubmit={add}
      onClose={onClose}
    >
      {usesLibrary && library.length > 0 && (
        <Select
          label={text("websites.source")}
          options={[
            { value: "", label: text("websites.ownAddress") },
            ...library.map(({ websiteId, title }) => ({ value: websiteId, label: title })),
          ]}
          value={libraryId}
          onChange={setLibraryId}
        />
      )}
      {shared === undefined ? (
        <>
          <TextField
            name="url"
            label={text("websites.url")}
            hint={text("websites.urlHint")}
            inputMode="url"
            autoComplete="off"
            maxLength={1_500}
            isRequired
          />
          <Checkbox isSelected={followsLinks} onChange={setFollowsLinks}>
            {text("websites.followsLinks")}
          </Checkbox>
          <CheckFields interval={interval} onInterval={chooseInterval} pagesMax={300} />
        </>
      ) : (
        <p className="soft website-address">{`${shared.url} · ${text("websites.pages", { count: shared.pages })}`}</p>
      )}
    </FormDialog>
  );
}
