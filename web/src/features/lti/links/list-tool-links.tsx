/** The links to tools in a course, and the courses in other LMSs that are connected to it. */
import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { CommandInput } from "../../../client/contract.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { isOpen, useCourse } from "../../../shared/course/course-context.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Button } from "../../../ui/button.tsx";
import { Badge, EmptyState } from "../../../ui/elements.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { Menu, type MenuAction } from "../../../ui/menu.tsx";
import { text } from "../../../ui/text.ts";
import { reasonOf, toast } from "../../../ui/toast.tsx";
import { Connections } from "../inbound/list-connections.tsx";
import "../lti.css";
import "../messages.ts";
import { formFor } from "../../../ui/forms/form-for.ts";
import { AddLinkDialog } from "./add-tool-link.tsx";
import { gradeText, type ToolLink } from "./begin-launch.tsx";

const form = formFor("lti.updateToolLink", ["title"]);

export function ToolsPage() {
  const course = useCourse();
  const list = useRead("lti.listToolLinks", { courseId: course.courseId });
  const [isAdding, setAdding] = useState(false);
  return (
    <Loaded of={list}>
      {({ links, tools }) => {
        const add = tools.length > 0 && isOpen(course) && (
          <Button look="primary" icon="plus" onPress={() => setAdding(true)}>
            {text("lti.links.add")}
          </Button>
        );
        const hint = text(tools.length > 0 ? "lti.links.noneHint" : "lti.links.noTools");
        return (
          <div className="stack-wide">
            {links.length === 0 ? (
              <EmptyState icon="link" title={text("lti.links.none")} {...(course.mayTeach && { hint })}>
                {add}
              </EmptyState>
            ) : (
              <div className="stack">
                {add && <div>{add}</div>}
                <ul className="list" aria-label={text("lti.links.all")}>
                  {links.map((link) => (
                    <LinkLine key={link.linkId} link={link} />
                  ))}
                </ul>
              </div>
            )}
            {course.mayManage && <Connections courseId={course.courseId} />}
            {isAdding && (
              <AddLinkDialog courseId={course.courseId} tools={tools} onClose={() => setAdding(false)} />
            )}
          </div>
        );
      }}
    </Loaded>
  );
}

function LinkLine({ link }: { readonly link: ToolLink }) {
  const course = useCourse();
  const { linkId, title, grades } = link;
  return (
    <li>
      <Icon name="link" />
      <div className="lti-line">
        <Link
          to="/courses/$courseId/tools/$linkId"
          params={{ courseId: course.courseId, linkId }}
          className="item-title"
        >
          {title}
        </Link>
        <p className="faint">{[link.toolName, ...grades.map(gradeText)].join(" · ")}</p>
      </div>
      {!link.isPublished && <Badge tone="warm">{text("lti.links.draft")}</Badge>}
      {course.mayTeach && isOpen(course) && <LinkActions link={link} />}
    </li>
  );
}

function LinkActions({ link }: { readonly link: ToolLink }) {
  const { run } = useCommand("lti.updateToolLink");
  const [isRenaming, setRenaming] = useState(false);
  const { linkId, version, title: name, isPublished } = link;
  function change(changes: Omit<CommandInput<"lti.updateToolLink">, "linkId">, onDone?: () => void) {
    run({ linkId, ...changes }).then(onDone, (error: unknown) => toast(reasonOf(error)));
  }
  const removed = text(link.grades.length > 0 ? "lti.links.removedWithGrades" : "lti.removed", { name });
  const unpublish: MenuAction = {
    id: "unpublish",
    label: text("lti.links.unpublish"),
    icon: "lock",
    run: () => change({ isPublished: false }),
  };
  return (
    <>
      {!isPublished && (
        <Button
          aria-label={text("lti.links.publishNamed", { name })}
          onPress={() => change({ isPublished: true })}
        >
          {text("lti.links.publish")}
        </Button>
      )}
      <Menu
        label={text("lti.actions", { name })}
        actions={[
          { id: "rename", label: text("lti.links.rename"), icon: "edit", run: () => setRenaming(true) },
          ...(isPublished ? [unpublish] : []),
          {
            id: "remove",
            label: text("lti.remove"),
            icon: "close",
            isDangerous: true,
            run: () => change({ isRemoved: true }, () => toast(removed, () => change({ isRemoved: false }))),
          },
        ]}
      />
      {isRenaming && (
        <FormDialog
          form={form}
          title={text("lti.links.rename")}
          draft={`lti-link ${linkId}`}
          onClose={() => setRenaming(false)}
          given={{ linkId, version }}
        >
          <TextField {...form.field("title")} label={text("lti.links.title")} defaultValue={name} />
        </FormDialog>
      )}
    </>
  );
}
