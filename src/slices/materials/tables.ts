/** The tables of the materials slice. */
import type { DocumentFormat } from "#engines/documents/port.ts";
import type { FileColumns } from "#kernel/attachments/file-columns.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import type { TranscriptProblem, TranscriptState } from "./transcripts/schema.ts";

export type MaterialKindName = "file" | "link" | "page";
export type PrerequisiteKindName = "material" | "assignment";

/**
 * Whether students could open a revision while it was current. Lyceum 0.1 stored 1 without following changes of the
 * rules, so that only means "maybe".
 */
export const wasShown = { no: 0, maybe: 1, yes: 2 } as const;
export type WasShown = (typeof wasShown)[keyof typeof wasShown];

/** The content of a revision. Columns that its kind doesn't use are empty or 0. */
export interface RevisionColumns extends FileColumns {
  url: string;
  pages: number | null;
}

export interface MaterialsTable extends RevisionColumns {
  id: string;
  course_id: string;
  kind: MaterialKindName;
  title: string;
  description: string;
  published: 0 | 1;
  /** Its module. Empty for the general contents. */
  module_id: string;
  /** Ascending within the module. If two are equal, the id decides. */
  place: number;
  /** The revision in the content columns above. Earlier ones are in `material_revisions`. */
  revision: number;
  revision_note: string;
  /** Who made this revision, and when. Null for the first one of files older than revisions. */
  revised_by: string | null;
  revised_at: number | null;
  /** Whether students could open this revision before the material was last changed. */
  revision_shown: WasShown;
  /** When a draft publishes itself. */
  publish_at: number | null;
  available_from: number | null;
  available_until: number | null;
  /** When the schedule has to look at it next. Null for never. */
  release_due_at: number | null;
  /** When `material.released` was sent. Null if it isn't released. */
  released_at: number | null;
  version: number;
  created_by: string;
  created_at: number;
  updated_by: string;
  updated_at: number;
  removed_at: number | null;
}

export interface MaterialRevisionsTable extends RevisionColumns {
  material_id: string;
  revision: number;
  note: string;
  made_by: string;
  made_at: number;
  shown: WasShown;
  /** Whether it was withdrawn since, by an instructor or because the material opened to more students. */
  withdrawn: 0 | 1;
}

export interface PageImagesTable extends FileColumns {
  id: string;
  material_id: string;
  created_by: string;
  created_at: number;
}

export interface CaptionsTable {
  id: string;
  material_id: string;
  language: string;
  label: string;
  file_name: string;
  bytes: number;
  sha256: string;
  created_by: string;
  created_at: number;
}

/** What a transcription server heard in a recording, with the instructor's corrections. One for each material. */
export interface TranscriptsTable {
  material_id: string;
  /** New each time it's transcribed. */
  id: string;
  /** The recording. Once the material has another file, the transcript no longer counts. */
  recording_sha256: string;
  state: TranscriptState;
  problem: TranscriptProblem | null;
  /** A code such as `en`. Empty until it's known. */
  language: string;
  /** What the instructor asked to listen for. */
  terms: string;
  /** A JSON list of `Cue`. */
  cues: string;
  /** How much of the recording is done. */
  done_ms: number;
  /** The captions that it was last published as. */
  caption_id: string | null;
  created_by: string;
  version: number;
  updated_by: string;
  updated_at: number;
}

/** A converted office document, by the content of its file. */
export interface MaterialDocumentsTable {
  sha256: string;
  state: "waiting" | "ready" | "failed";
  format: DocumentFormat;
  /** Why the conversion failed, or empty. */
  problem: string;
  /** The file with the HTML. Empty and 0 until it is first ready. It stays while a newer reader is `waiting`. */
  html_sha256: string;
  html_bytes: number;
  /** Whether the HTML is incomplete. */
  is_cut: 0 | 1;
  reader_version: number;
  asked_at: number;
}

export interface CourseAssignmentsTable {
  assignment_id: string;
  course_id: string;
  published: 0 | 1;
  /** Whether it appears in the course's contents. */
  placed: 0 | 1;
  module_id: string;
  place: number;
}

export interface MaterialReadingsTable {
  material_id: string;
  person_id: string;
  course_id: string;
  /** The revision that was last opened. */
  revision: number;
  /** Where the reader was: a page, or a second of a recording. */
  place: number | null;
  opened_at: number;
  read_at: number | null;
}

export interface MaterialsTables {
  materials: MaterialsTable;
  material_revisions: MaterialRevisionsTable;
  /** The Markdown of all revisions of a page. */
  material_page_texts: { material_id: string; revision: number; text: string };
  /** Drafts: saved while typing, and only visible to the author. `revision` is the one they started from. */
  material_page_drafts: {
    material_id: string;
    person_id: string;
    revision: number;
    text: string;
    saved_at: number;
  };
  material_page_images: PageImagesTable;
  material_captions: CaptionsTable;
  material_transcripts: TranscriptsTable;
  material_documents: MaterialDocumentsTable;
  material_prerequisites: {
    material_id: string;
    kind: PrerequisiteKindName;
    required_id: string;
    course_id: string;
  };
  material_groups: { material_id: string; group_id: string; course_id: string };
  /** Assignments known from the event log, so that they can be placed and required. */
  course_assignments: CourseAssignmentsTable;
  /** Who has submitted what, as known from the event log. */
  assignments_submitted: {
    person_id: string;
    course_id: string;
    assignment_id: string;
    /** 1 while the assignment is graded anonymously, so that graders can't find out that this person submitted it. */
    names_hidden: number;
  };
  material_readings: MaterialReadingsTable;
}

/** All tables, with the columns that contain personal data. */
export const materialsTables: Readonly<Record<keyof MaterialsTables, TableFacts>> = {
  materials: { personal: ["created_by", "updated_by", "revised_by"] },
  material_revisions: { personal: ["made_by"] },
  material_page_texts: { personal: [] },
  material_page_drafts: { personal: ["person_id", "text"] },
  material_page_images: { personal: ["created_by"] },
  material_captions: { personal: ["created_by"] },
  material_transcripts: { personal: ["created_by", "updated_by"] },
  material_documents: { personal: [] },
  material_prerequisites: { personal: [] },
  material_groups: { personal: [] },
  course_assignments: { personal: [] },
  assignments_submitted: { personal: ["person_id"] },
  material_readings: { personal: ["person_id", "place", "opened_at", "read_at"] },
};

/** Declares an operation with these tables. */
export const operation = operationFor<MaterialsTables>();
/** Declares a job with these tables. */
export const job = jobFor<MaterialsTables>();
/** Declares a schedule with these tables. */
export const schedule = scheduleFor<MaterialsTables>();
