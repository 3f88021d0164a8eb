/** Adds a website by its address, or from the school's library. */
import { useRouter } from "@tanstack/react-router";
import { useState } from "react";
import { useCommand, useRead } from "../../../client/data.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Checkbox, Select } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { websitePath } from "./paths.ts";
import { CheckFields } from "./update-website.tsx";
import "../messages.ts";

const form = formFor("websites.addWebsite", ["interval", "pagesMax", "url", "followsLinks"]);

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
  const shared = library.find(({ websiteId }) => websiteId === libraryId);
  async function add(values: ValuesOf<typeof form>, key: string) {
    const source = shared === undefined ? values : { url: shared.url, followsLinks: shared.kind !== "page" };
    const website = await run({ ...(courseId === null ? {} : { courseId }), ...source }, key);
    toast(text("websites.added"));
    router.history.push(websitePath(website));
  }
  return (
    <FormDialog
      form={form}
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
            {...form.field("url")}
            label={text("websites.url")}
            hint={text("websites.urlHint")}
            inputMode="url"
            autoComplete="off"
          />
          <Checkbox {...form.field("followsLinks")} defaultSelected>
            {text("websites.followsLinks")}
          </Checkbox>
          <CheckFields interval="weekly" pagesMax={300} />
        </>
      ) : (
        <p className="soft website-address">{`${shared.url} · ${text("websites.pages", { count: shared.pages })}`}</p>
      )}
    </FormDialog>
  );
}
