/** The settings of the school, with links to the other admin pages. */

import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { CallError } from "../../../client/client.ts";
import type { School } from "../../../client/contract.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { showLanguage } from "../../../client/language.ts";
import { Button } from "../../../ui/button.tsx";
import { PageHead } from "../../../ui/elements.tsx";
import { Checkbox, Select } from "../../../ui/forms/choices.tsx";
import { ConflictNotice } from "../../../ui/forms/conflict-notice.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form, notSent } from "../../../ui/forms/form.tsx";
import { TimeZoneSelect } from "../../../ui/forms/time-zone-select.tsx";
import { languageOptions } from "../../../ui/language-names.ts";
import { text } from "../../../ui/text.ts";
import { timeZoneText } from "../../../ui/time-zone-text.ts";
import { toast } from "../../../ui/toast.tsx";
import { BrandingSection } from "./branding.tsx";
import { StorageFields, storageChanges, storageFields, storageTexts } from "./storage-fields.tsx";
import "../../courses/messages.ts";
import "../messages.ts";
import "../two-step/second-step-messages.ts";
import { formFor } from "../../../ui/forms/form-for.ts";
import { SignUpSetting } from "../sign-up/set-sign-up.tsx";
import { KeysSection } from "./rotate-keys.tsx";
import { SchoolNetworks } from "./set-school-networks.tsx";

const form = formFor("identity.updateSchool", ["assistantHosts", "name", "twoStepRequiredFor"]);

const adminPages = [
  { to: "/integrations", title: "nav.integrations", hint: "school.integrationsHint" },
  { to: "/school-privacy", title: "school.privacy", hint: "school.privacyHint" },
  { to: "/language-models", title: "school.models", hint: "school.modelsHint" },
  { to: "/predictions", title: "school.predictions", hint: "school.predictionsHint" },
  { to: "/tutor-rules", title: "school.tutor", hint: "school.tutorHint" },
  { to: "/chat-settings", title: "school.chat", hint: "school.chatHint" },
  { to: "/catalog", title: "courseCatalog", hint: "school.catalogHint" },
  { to: "/terms", title: "terms.title", hint: "storage.termsHint" },
  { to: "/storage", title: "storage.title", hint: "storage.linkHint" },
  { to: "/backups", title: "school.backups", hint: "school.backupsHint" },
  { to: "/cluster", title: "school.cluster", hint: "school.clusterHint" },
  { to: "/jobs", title: "school.jobs", hint: "school.jobsHint" },
  { to: "/audit", title: "school.audit", hint: "school.auditHint" },
] as const;

const smallSchoolPeopleMax = 100;
/**
 * Admin pages without a link in a small school on one node. Its admins still find them through search and the health checks on
 * the home page.
 */
const forLargeSchools: readonly string[] = ["/predictions", "/cluster"];

/** Whether the school has one node and few people. True while that loads, so that links appear rather than vanish. */
function useIsSmall(): boolean {
  const nodes = useRead("cluster.getLeader", {}).data?.nodes.length ?? 1;
  const people = useRead("identity.listPeople", { limit: smallSchoolPeopleMax }, { live: false }).data;
  return nodes === 1 && !people?.nextCursor;
}

export function SchoolPage() {
  const school = useRead("identity.getSchool", {});
  const isSmall = useIsSmall();
  const pages = adminPages.filter(({ to }) => !(isSmall && forLargeSchools.includes(to)));
  return (
    <>
      <PageHead title={text("school.title")} />
      <div className="split">
        <div>
          <Loaded of={school}>
            {(data) => <Settings school={data} onReload={() => school.refetch()} />}
          </Loaded>
          <SignUpSetting />
          {school.data && <BrandingSection school={school.data} />}
          <SchoolNetworks />
          <KeysSection />
        </div>
        <section className="section" aria-labelledby="behind">
          <h2 id="behind">{text("school.behind")}</h2>
          <ul className="list">
            {pages.map(({ to, title, hint }) => (
              <li key={to}>
                <div className="grow">
                  <Link to={to} className="item-title">
                    {text(title)}
                  </Link>
                  <p className="faint">{text(hint)}</p>
                </div>
              </li>
            ))}
          </ul>
        </section>
      </div>
    </>
  );
}

interface SettingsProps {
  readonly school: School;
  readonly onReload: () => Promise<unknown>;
}

/** New data from the server never overwrites what people have typed. */
function Settings({ school, onReload }: SettingsProps) {
  const update = useCommand("identity.updateSchool");
  const [start, setStart] = useState(school);
  const [name, setName] = useState(school.name);
  const [mayCreate, setMayCreate] = useState(school.instructorsCreateCourses);
  const [assistants, setAssistants] = useState(school.allowsAssistants);
  const [hosts, setHosts] = useState(hostsText(school));
  const [twoStep, setTwoStep] = useState(school.twoStepRequiredFor);
  const [timeZone, setTimeZone] = useState(school.timeZone);
  const [language, setLanguage] = useState(school.language);
  const [storage, setStorage] = useState(storageTexts(school));
  const [isOutdated, setOutdated] = useState(false);
  const isChanged =
    name !== start.name ||
    mayCreate !== start.instructorsCreateCourses ||
    assistants !== start.allowsAssistants ||
    hosts !== hostsText(start) ||
    timeZone !== start.timeZone ||
    language !== start.language ||
    twoStep !== start.twoStepRequiredFor ||
    storageFields.some((field) => storage[field] !== storageTexts(start)[field]);

  /** Only sends what changed here, so that other people's changes to the rest are kept. */
  async function save() {
    setOutdated(false);
    try {
      const saved = await update.run({
        // A new logo or color also raises the version, but is no conflict.
        version: hasSameSettings(school, start) ? Math.max(school.version, start.version) : start.version,
        ...(name === start.name ? {} : { name }),
        ...(mayCreate === start.instructorsCreateCourses ? {} : { instructorsCreateCourses: mayCreate }),
        ...(assistants === start.allowsAssistants ? {} : { allowsAssistants: assistants }),
        ...(hosts === hostsText(start) ? {} : { assistantHosts: hosts }),
        ...(timeZone === start.timeZone ? {} : { timeZone }),
        ...(language === start.language ? {} : { language }),
        ...(twoStep === start.twoStepRequiredFor ? {} : { twoStepRequiredFor: twoStep }),
        ...storageChanges(storage, start),
      });
      setStart({ ...school, ...saved });
      setName(saved.name);
      setHosts(hostsText(saved));
      setStorage(storageTexts(saved));
      toast(text("school.saved"));
      showLanguage({ school: saved.language });
      return undefined;
    } catch (error) {
      if (!(error instanceof CallError) || error.code !== "version_conflict") throw error;
      await onReload();
      setOutdated(true);
      return notSent;
    }
  }

  /** Continues from the latest settings, with or without the person's own changes. */
  function goOn(keepMine: boolean) {
    if (!keepMine || name === start.name) setName(school.name);
    if (!keepMine || mayCreate === start.instructorsCreateCourses)
      setMayCreate(school.instructorsCreateCourses);
    if (!keepMine || assistants === start.allowsAssistants) setAssistants(school.allowsAssistants);
    if (!keepMine || hosts === hostsText(start)) setHosts(hostsText(school));
    if (!keepMine || timeZone === start.timeZone) setTimeZone(school.timeZone);
    if (!keepMine || language === start.language) setLanguage(school.language);
    if (!keepMine || twoStep === start.twoStepRequiredFor) setTwoStep(school.twoStepRequiredFor);
    setStorage(storageTexts({ ...school, ...(keepMine ? storageChanges(storage, start) : {}) }));
    setStart(school);
    setOutdated(false);
  }

  return (
    <section className="section" aria-labelledby="settings">
      <h2 id="settings">{text("school.settings")}</h2>
      <div className="card prose stack">
        {isOutdated && (
          <ConflictNotice
            title={text("school.outdated")}
            onKeepMine={() => goOn(true)}
            onUseTheirs={() => goOn(false)}
          >
            <p>
              {text("school.outdatedNow", {
                name: school.name,
                zone: timeZoneText(school.timeZone),
                courses: text(
                  school.instructorsCreateCourses ? "school.instructorsMay" : "school.instructorsMayNot",
                ),
              })}
            </p>
          </ConflictNotice>
        )}
        <Form draft="school" version={start.version} onSubmit={save}>
          {({ isPending }) => (
            <>
              <TextField
                {...form.field("name")}
                label={text("school.name")}
                autoComplete="off"
                value={name}
                onChange={setName}
              />
              <Checkbox isSelected={mayCreate} onChange={setMayCreate}>
                {text("school.instructorsCreate")}
              </Checkbox>
              <Checkbox isSelected={assistants} onChange={setAssistants}>
                {text("school.assistants")}
              </Checkbox>
              {assistants && (
                <TextField
                  {...form.field("assistantHosts")}
                  label={text("school.assistantHosts")}
                  hint={text("school.assistantHostsHint")}
                  autoComplete="off"
                  value={hosts}
                  onChange={setHosts}
                />
              )}
              <Select
                label={text("school.language")}
                options={languageOptions()}
                value={language}
                onChange={setLanguage}
              />
              <p className="field-hint">{text("school.languageHint")}</p>
              <TimeZoneSelect
                label={text("school.timeZone")}
                value={timeZone}
                onChange={(chosen) => setTimeZone(chosen ?? start.timeZone)}
              />
              <p className="field-hint">{text("school.timeZoneHint")}</p>
              <Select
                {...form.choice("twoStepRequiredFor", (value) => text(`twoStep.for.${value}`))}
                label={text("twoStep.requiredFor")}
                value={twoStep}
                onChange={setTwoStep}
              />
              <StorageFields texts={storage} onChange={setStorage} />
              <div>
                <Button
                  type="submit"
                  look="primary"
                  isPending={isPending}
                  isDisabled={!isChanged || isOutdated}
                >
                  {text("save")}
                </Button>
              </div>
            </>
          )}
        </Form>
      </div>
    </section>
  );
}

const hostsText = ({ assistantHosts }: Pick<School, "assistantHosts">) => assistantHosts.join(", ");

function hasSameSettings(one: School, other: School): boolean {
  const fields = [
    "name",
    "instructorsCreateCourses",
    "allowsAssistants",
    "timeZone",
    "language",
    "twoStepRequiredFor",
    ...storageFields,
  ] as const;
  return hostsText(one) === hostsText(other) && fields.every((field) => one[field] === other[field]);
}
