/** Imports people from a file. Admins see a preview before anything changes. */
import { useNavigate } from "@tanstack/react-router";
import { useState } from "react";
import { command } from "../../../client/client.ts";
import { usePages } from "../../../client/data.ts";
import { csvTypes, EarlierImports, ImportUpload } from "../../../shared/imports/start-import.tsx";
import { PageHead } from "../../../ui/elements.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { text } from "../../../ui/text.ts";
import "../messages.ts";
import "../people/people-messages.ts";
import "../people/people.css";
import { PeoplePath } from "../people/people-path.tsx";

export function ImportPeoplePage() {
  const navigate = useNavigate();
  const [deactivateMissing, setDeactivateMissing] = useState(false);
  async function start(uploadId: string, key: string) {
    const input = { uploadId, deactivateMissing };
    const { id } = await command("identity.uploadPeopleImport", input, key);
    await navigate({ to: "/people/imports/$importId", params: { importId: id } });
  }
  const imports = usePages("identity.listPeopleImports", {});
  return (
    <>
      <PageHead
        title={text("import.title")}
        path={<PeoplePath />}
        lead={<p className="soft prose">{text("import.lead")}</p>}
      />
      <div className="stack-wide">
        <section className="section stack" aria-labelledby="file">
          <h2 id="file">{text("import.file")}</h2>
          <p className="soft prose">{text("import.columns")}</p>
          <pre className="import-example" tabIndex={0}>
            {
              "name,email,roles\nAda Lovelace,ada@school.example,student\nGrace Hopper,grace@school.example,instructor"
            }
          </pre>
          <Checkbox isSelected={deactivateMissing} onChange={setDeactivateMissing}>
            {text("import.deactivateMissing")}{" "}
            <span className="faint">{text("import.deactivateMissingHint")}</span>
          </Checkbox>
          <ImportUpload accept={csvTypes} hint={text("import.dropHint")} onUploaded={start} />
        </section>
        <EarlierImports of={imports} pathOf={({ id }) => `/people/imports/${id}`} />
      </div>
    </>
  );
}
