/** The tables of the lti slice. */
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import type { Versioned } from "#slices/courses/api.ts";

/** An RSA key that signs the school's messages. The newest one is in use. */
export interface LtiKeysTable {
  id: string;
  /** A JWK as JSON. */
  public_key: string;
  /** The same, sealed with the master key. */
  private_key: string;
  created_at: number;
}

/** A tool that Lyceum launches. Its id is also its client id and its deployment id. */
export interface LtiToolsTable extends Versioned {
  id: string;
  name: string;
  login_url: string;
  launch_url: string;
  /** Null if it has no content to choose from. */
  deep_link_url: string | null;
  /** A JSON list. Tokens are only sent to these. */
  redirect_urls: string;
  jwks_url: string;
  /** Custom parameters as a JSON object. */
  custom: string;
  /** Whether it learns names and email addresses. */
  shares_identity: 0 | 1;
  sends_grades: 0 | 1;
  reads_members: 0 | 1;
  enabled: 0 | 1;
}

/** A resource link: something of a tool in a course. */
export interface LtiLinksTable extends Versioned {
  id: string;
  course_id: string;
  tool_id: string;
  title: string;
  /** Null for the tool's launch URL. */
  url: string | null;
  custom: string;
  published: 0 | 1;
  /** The link that it was copied from, so that the tool can copy its content too. */
  source_id: string | null;
  removed_at: number | null;
}

/** A tool's column in the gradebook. */
export interface LtiLineItemsTable {
  id: string;
  course_id: string;
  tool_id: string;
  link_id: string | null;
  label: string;
  hundredths_max: number;
  /** The tool's own names for it. */
  resource_id: string | null;
  tag: string | null;
  due_at: number | null;
  /** Set if the tool deleted it while it had scores. */
  removed_at: number | null;
}

/** The latest score that a tool has sent for a student. */
export interface LtiScoresTable {
  id: string;
  course_id: string;
  line_item_id: string;
  person_id: string;
  /** Of the maximum, so that it follows if that changes. Null while there is no grade. */
  fraction: number | null;
  comment: string | null;
  submitted_at: number | null;
  /** The tool's timestamp. */
  scored_at: number;
}

/** An LMS that launches Lyceum. */
export interface LtiPlatformsTable extends Versioned {
  id: string;
  name: string;
  issuer: string;
  client_id: string;
  /** A JSON list. Empty for all deployments of the client. */
  deployment_ids: string;
  auth_url: string;
  token_url: string;
  /** The `aud` of our assertions, if it isn't the token URL. */
  token_audience: string | null;
  jwks_url: string;
  /** Whether new accounts get the email address from the launch. */
  trusts_email: 0 | 1;
  enabled: 0 | 1;
}

/** Connects a course on a platform to one here. */
export interface LtiContextsTable {
  id: string;
  course_id: string;
  platform_id: string;
  /** The platform's id and title of its course. */
  context_id: string;
  title: string;
}

/** A column in a platform's gradebook that gets the grades of an activity. */
export interface LtiPassbacksTable {
  id: string;
  course_id: string;
  /** The id of the row in `lti_contexts`. */
  connection_id: string;
  activity_id: string;
  line_item_url: string;
  launched_at: number;
  /** When to compare the grades next, even if nothing seems to have changed. */
  check_at: number;
  /** No node sends before this time: one is sending, or the platform has just failed. */
  waits_until: number;
  /** 1 if a grade may have changed since the last comparison began. */
  is_stale: 0 | 1;
  problem: string | null;
}

/** A student who has launched such an activity, and what the platform has for them. */
export interface LtiPassbackScoresTable {
  id: string;
  course_id: string;
  passback_id: string;
  person_id: string;
  /** The platform's id of the student. */
  subject: string;
  /** `given/maximum` in hundredths. Null if the platform has no grade from us. */
  sent: string | null;
}

/**
 * A launch in either direction: its state while it's under way, and then a record for the debugger.
 * Outgoing: started → sent → (returned, for deep linking). Incoming: verified → opened → (returned).
 */
export interface LtiLaunchesTable {
  id: string;
  direction: "outgoing" | "incoming";
  /** The tool or platform. */
  registration_id: string;
  message_type: string;
  state: "started" | "sent" | "verified" | "opened" | "returned" | "failed";
  problem: string | null;
  course_id: string | null;
  link_id: string | null;
  person_id: string | null;
  /** The address in an incoming launch, so that an erasure finds it before it has a person. */
  email: string | null;
  /** The claims of the ID token, and of the deep linking response, as JSON. */
  claims: string | null;
  response: string | null;
  /** For incoming deep linking: the secret with which the platform's page gets the response. */
  return_key: string | null;
  created_at: number;
}

/** The hash of something that works once, until it has expired anyway. */
export interface LtiNoncesTable {
  id: string;
  expires_at: number;
}

export interface LtiTables {
  lti_keys: LtiKeysTable;
  lti_tools: LtiToolsTable;
  lti_links: LtiLinksTable;
  lti_line_items: LtiLineItemsTable;
  lti_scores: LtiScoresTable;
  lti_platforms: LtiPlatformsTable;
  lti_contexts: LtiContextsTable;
  lti_passbacks: LtiPassbacksTable;
  lti_passback_scores: LtiPassbackScoresTable;
  lti_launches: LtiLaunchesTable;
  lti_nonces: LtiNoncesTable;
}

/** All tables, with the columns that contain personal data. */
export const ltiTables: Readonly<Record<keyof LtiTables, TableFacts>> = {
  lti_keys: { personal: [] },
  lti_tools: { personal: ["updated_by"] },
  lti_links: { personal: ["updated_by"] },
  lti_line_items: { personal: [] },
  lti_scores: { personal: ["person_id", "fraction", "comment"], distributedBy: "course_id" },
  lti_platforms: { personal: ["updated_by"] },
  lti_contexts: { personal: [] },
  lti_passbacks: { personal: [] },
  lti_passback_scores: { personal: ["person_id", "subject", "sent"], distributedBy: "course_id" },
  lti_launches: { personal: ["person_id", "email", "claims"], distributedBy: "id" },
  lti_nonces: { personal: [], distributedBy: "id" },
};

/** Declares an operation with these tables. */
export const operation = operationFor<LtiTables>();
/** Declares a schedule with these tables. */
export const schedule = scheduleFor<LtiTables>();
