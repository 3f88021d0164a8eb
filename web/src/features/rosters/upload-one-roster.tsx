/** Where an import of a roster starts. */
import { useNavigate } from "@tanstack/react-router";
import { useState } from "react";
import { command } from "../../client/client.ts";
import { usePages } from "../../client/data.ts";
import { EarlierImports, ImportUpload } from "../../shared/imports/start-import.tsx";
import { Checkbox } from "../../ui/forms/choices.tsx";
import { text } from "../../ui/text.ts";
import "./messages.ts";

export function RostersPage() {
  const navigate = useNavigate();
  const imports = usePages("rosters.listOneRosterImports", {});
  const [combineClasses, setCombineClasses] = useState(false);
  async function start(uploadId: string, key: string) {
    const { importId } = await command("rosters.uploadOneRoster", { uploadId, combineClasses }, key);
    await navigate({ to: "/integrations/rosters/$importId", params: { importId } });
  }
  return (
    <div className="stack-wide">
      <section className="section" aria-labelledby="roster">
        <h2 id="roster">{text("rosters.title")}</h2>
        <p className="soft prose">{text("rosters.lead")}</p>
        <Checkbox isSelected={combineClasses} onChange={setCombineClasses}>
          {text("rosters.combine")}
        </Checkbox>
        <ImportUpload accept={[".zip"]} hint={text("rosters.dropHint")} onUploaded={start} />
      </section>
      <EarlierImports of={imports} pathOf={({ importId }) => `/integrations/rosters/${importId}`} />
    </div>
  );
}
