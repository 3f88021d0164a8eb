/** A student's name on a course's pages for staff. It opens their panel, so never use it for a pseudonym. */
import { useParams } from "@tanstack/react-router";
import { useState } from "react";
import { Button } from "../../ui/button.tsx";
import { studentPanel } from "../features.ts";
import { lazyPart } from "../lazy-part.ts";

const Panel = studentPanel && lazyPart(studentPanel);

export function StudentName({ personId, name }: { readonly personId: string; readonly name: string }) {
  const { courseId = "" } = useParams({ strict: false });
  const [isOpen, setOpen] = useState(false);
  return (
    <span>
      <Button look="link" aria-haspopup="dialog" onPress={() => setOpen(true)}>
        <bdi>{name}</bdi>
      </Button>
      {isOpen && Panel && <Panel courseId={courseId} studentId={personId} onClose={() => setOpen(false)} />}
    </span>
  );
}
