/** Everything that belongs to the lti slice. */
import type { Slice } from "#kernel/declare/slice.ts";
import { cleanUp } from "./clean-up.ts";
import { ltiContributions, ltiThings } from "./contributions.ts";
import { ltiLife } from "./course-life.ts";
import { connectionsParts } from "./course-parts.ts";
import { acceptLaunch, launchEndpoint } from "./inbound/accept-launch.ts";
import { getArrival } from "./inbound/arrival.ts";
import { completeLaunch, continueLaunch, linkPlatformAccount } from "./inbound/complete-launch.ts";
import { connectCourse, disconnectCourse, listConnections } from "./inbound/connections.ts";
import { findIssuer, loginEndpoint } from "./inbound/login.ts";
import { onGrades } from "./inbound/passbacks.ts";
import { getSelection, selectActivities, selectionEndpoint } from "./inbound/select-activities.ts";
import { sendScores } from "./inbound/send-scores.ts";
import { getLaunchClaims, listLaunches } from "./launches/list-launches.ts";
import { acceptDeepLinks, deepLinkReturnEndpoint } from "./links/accept-deep-links.ts";
import { addToolLink } from "./links/add-tool-link.ts";
import { authorizeEndpoint, authorizeLaunch } from "./links/authorize-launch.ts";
import { beginDeepLinking, beginLaunch } from "./links/begin-launch.ts";
import { listToolLinks } from "./links/list-tool-links.ts";
import { updateToolLink } from "./links/update-tool-link.ts";
import { listRegistrations } from "./list-registrations.ts";
import { migrations } from "./migrations.ts";
import { ltiPerson } from "./person-life.ts";
import {
  acceptPlatformRegistration,
  beginPlatformRegistration,
  registerEndpoint,
} from "./platforms/dynamic-registration.ts";
import { removePlatform } from "./platforms/remove-platform.ts";
import { savePlatform } from "./platforms/save-platform.ts";
import { addFirstKey, jwksEndpoint, listKeys, rotateKey } from "./protocol/keys.ts";
import { authenticateTool } from "./services/access.ts";
import { serviceEndpoints } from "./services/endpoints.ts";
import { listLineItems, removeLineItem, saveLineItem } from "./services/line-item-operations.ts";
import { listMembers } from "./services/list-members.ts";
import { listResults, saveScore } from "./services/scores.ts";
import { ltiTables } from "./tables.ts";
import {
  acceptToolRegistration,
  beginToolRegistration,
  toolRegistrationEndpoints,
} from "./tools/dynamic-registration.ts";
import { removeTool } from "./tools/remove-tool.ts";
import { saveTool } from "./tools/save-tool.ts";

/** Only the endpoints call these. */
const protocolSteps = [
  listKeys,
  addFirstKey,
  acceptToolRegistration,
  authorizeLaunch,
  acceptDeepLinks,
  authenticateTool,
  listLineItems,
  saveLineItem,
  removeLineItem,
  saveScore,
  listResults,
  listMembers,
  acceptPlatformRegistration,
  findIssuer,
  acceptLaunch,
  getSelection,
] as const;

export const ltiSlice = {
  name: "lti",
  grpcService: "LtiService",
  uses: ["identity", "courses", "activities", "materials", "consent"],
  audience: "none",
  summary: "LTI 1.3 Advantage: tools that Lyceum launches, and other LMSs that launch Lyceum.",
  operations: [
    listRegistrations,
    beginToolRegistration,
    saveTool,
    removeTool,
    beginPlatformRegistration,
    savePlatform,
    removePlatform,
    rotateKey,
    listLaunches,
    getLaunchClaims,
    listToolLinks,
    addToolLink,
    updateToolLink,
    beginLaunch,
    beginDeepLinking,
    completeLaunch,
    continueLaunch,
    linkPlatformAccount,
    getArrival,
    connectCourse,
    listConnections,
    disconnectCourse,
    selectActivities,
    ...protocolSteps,
  ],
  endpoints: [
    jwksEndpoint,
    ...toolRegistrationEndpoints,
    authorizeEndpoint,
    deepLinkReturnEndpoint,
    ...serviceEndpoints,
    registerEndpoint,
    loginEndpoint,
    launchEndpoint,
    selectionEndpoint,
  ],
  staysOpen: [
    { reason: "Following a link to the exam from another learning platform." },
    { reason: "The list of tools, which only has titles.", only: [listToolLinks] },
  ],
  migrations,
  withinSections: [
    { reason: "Arriving from another LMS." },
    { reason: "Titles only. A tool would show them the whole class.", only: [listToolLinks] },
  ],
  openInExamRoom: [
    {
      reason: "Following a link to the exam from another learning platform.",
      only: [completeLaunch, getArrival],
      alsoFor: "other_sign_ins",
    },
  ],
  tables: ltiTables,
  subscribers: [onGrades],
  schedules: [sendScores, cleanUp],
  course: ltiLife,
  person: ltiPerson,
  things: ltiThings,
  contributes: [...ltiContributions, connectionsParts],
} as const satisfies Slice;
