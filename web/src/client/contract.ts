/** The types of all operations. Code that pages share with the server is in `src/shared`. */
import type {
  CommandName as AnyCommandName,
  ReadName as AnyReadName,
  StreamName as AnyStreamName,
  FieldRule,
  FileLink,
  GradeChanges,
  InputOf,
  LiveMessage,
  LiveRequest,
  Operations,
  OutputOf,
  RoomMessage,
  RoomRequest,
  Rooms,
} from "../../../src/app/client-types.ts";

export type { FieldRule, GradeChanges, LiveMessage, LiveRequest, RoomMessage, RoomRequest, Rooms };
export type RoomName = keyof Rooms;
export type ReadName = AnyReadName;
export type CommandName = AnyCommandName;
export type ReadInput<Name extends ReadName> = InputOf<Name>;
export type CommandInput<Name extends CommandName> = InputOf<Name>;
export type CommandOutput<Name extends CommandName> = OutputOf<Name>;
export type StreamName = AnyStreamName;
export type StreamInput<Name extends StreamName> = InputOf<Name>;
export type StreamChunk<Name extends StreamName> = OutputOf<Name>;
/** Over HTTP, a file is a link. */
export type ReadOutput<Name extends ReadName> = Operations[Name]["returns"] extends "blob"
  ? FileLink
  : Operations[Name]["returns"] extends "archive"
    ? OutputOf<Name> & { readonly url: string }
    : OutputOf<Name>;

type SentToRoom = {
  [Room in RoomName]: {
    [Type in keyof Rooms[Room]["messages"] & string]: [`${Room}.${Type}`, Rooms[Room]["messages"][Type]];
  }[keyof Rooms[Room]["messages"] & string];
}[RoomName];
/** Everything that pages send, by the name of the operation, or of the room and its message. */
export type Inputs = { [Name in keyof Operations]: InputOf<Name> } & {
  [Sent in SentToRoom as Sent[0]]: Sent[1];
};

type ItemOf<Name extends ReadName> = OutputOf<Name> extends { items: (infer Item)[] } ? Item : never;

export type ClusterState = OutputOf<"cluster.getCluster">;
export type School = OutputOf<"identity.getSchool">;
export type Person = ItemOf<"identity.listPeople">;
export type SchoolRole = Person["roles"][number];
export type Course = OutputOf<"courses.getCourse">;
export type Enrollment = ItemOf<"courses.listEnrollments">;
export type CourseRole = Enrollment["role"];
export type Announcement = ItemOf<"courses.listAnnouncements">;
export type Material = OutputOf<"materials.getMaterial">;
export type MaterialFile = NonNullable<Material["file"]>;
export type Outline = OutputOf<"courses.getOutline">;
export type Assignment = OutputOf<"assignments.getAssignment">;
export type SubmissionReceipt = OutputOf<"assignments.submitAssignment">;
export type Deduction = ItemOf<"assignments.listDeductions">;
export type Activity = OutputOf<"activities.getActivity">;
export type GradeSteps = NonNullable<NonNullable<Activity["mine"]>["steps"]>;
export type WorkState = NonNullable<Activity["mine"]>["state"];
export type Extension = ItemOf<"activities.listExtensions">;
export type MySubmission = OutputOf<"assignments.getMySubmission">;
export type SubmittedWork = OutputOf<"assignments.getSubmittedAssignment">["blobs"][string];
export type SubmissionToGrade = OutputOf<"assignments.getSubmission">;
export type Rubric = OutputOf<"assignments.setRubric">;
export type RegradeThread = OutputOf<"quizzes.getAnswerToGrade">["regradeRequests"][number];
export type SubmissionListLine = ItemOf<"assignments.listSubmissions">;
export type GradeEntry = ItemOf<"assignments.getGrades">;
export type Grade = GradeEntry["grade"];
export type Thread = ItemOf<"forum.listThreads">;
export type SearchResult = ItemOf<"search.search">;
export type SearchPlace = SearchResult["places"][number];
export type ChatMessage = OutputOf<"chat.listMessages">["messages"][number];
export type ThreadDetail = OutputOf<"forum.getThread">;
export type TestRun = NonNullable<OutputOf<"autograders.getTestResults">["run"]>;
export type TestResult = TestRun["tests"][number];
export type TestScore = OutputOf<"autograders.listTestScores">["scores"][number];

/** Reads that return a list page by page. */
export type PagedName = {
  [Name in ReadName]: ReadOutput<Name> extends { nextCursor: string | null } ? Name : never;
}[ReadName];
