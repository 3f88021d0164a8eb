/** The services of LTI Advantage over HTTP, with their media types and `Link` headers. */

import type { z } from "zod";
import { present } from "#base/assert.ts";
import { type EndpointReply, type EndpointRequest, jsonReply } from "#kernel/declare/endpoint.ts";
import { pageLimitMax, pageOfList } from "#kernel/declare/paging.ts";
import { denyNotFound, refusalOfDecision } from "#kernel/declare/policy.ts";
import { parseInput } from "#kernel/declare/problems.ts";
import { logDisclosures } from "#slices/consent/api.ts";
import { scope } from "../protocol/claims.ts";
import { parseJson } from "../protocol/messages.ts";
import { paths, withQuery } from "../protocol/paths.ts";
import { accessTokenEndpoint, serviceEndpoint } from "./access.ts";
import { type LineItem, listLineItems, removeLineItem, saveLineItem } from "./line-item-operations.ts";
import { lineItemUrl, SentLineItem } from "./line-items.ts";
import { listMembers } from "./list-members.ts";
import { listResults, Score, saveScore } from "./scores.ts";

const lineItems = paths.lineItems(":courseId");
const lineItem = `${lineItems}/:lineItemId`;
const readScopes = [scope.lineItems, scope.readLineItems];
const lineItemType = "application/vnd.ims.lis.v2.lineitem+json";
const noContent: EndpointReply = { status: 204, headers: {}, body: "" };

function pageAskedBy({ query }: EndpointRequest) {
  const limit = Math.trunc(Number(query.get("limit")));
  const cursor = query.get("cursor");
  return {
    limit: limit > 0 ? Math.min(limit, pageLimitMax) : pageLimitMax,
    ...(cursor !== null && { cursor }),
  };
}

function pageReply({ url }: EndpointRequest, body: unknown, mediaType: string, cursor: string | null) {
  const headers = cursor === null ? {} : { link: `<${withQuery(url.href, { cursor })}>; rel="next"` };
  return jsonReply(body, { mediaType, headers });
}

function urlOf({ services, params }: EndpointRequest, id: string): string {
  const courseId = present(params.courseId, "the path of a service names its course");
  return lineItemUrl(services.publicUrl(), { id, course_id: courseId });
}

const withUrl = (request: EndpointRequest, item: z.output<typeof LineItem>) => ({
  ...item,
  id: urlOf(request, item.id),
});

const bodyOf = <Schema extends z.ZodObject>({ body }: EndpointRequest, schema: Schema) =>
  parseInput(schema, parseJson(body)) as z.output<Schema>;

const container = serviceEndpoint(
  lineItems,
  { GET: readScopes, POST: [scope.lineItems] },
  async (request, caller) => {
    if (request.method === "POST") {
      const item = bodyOf(request, SentLineItem);
      const saved = await request.call(saveLineItem, { ...caller, lineItemId: null, item });
      return jsonReply(withUrl(request, saved), { status: 201, mediaType: lineItemType });
    }
    const fits = (name: string, value: string | undefined) => [null, value].includes(request.query.get(name));
    const found = (await request.call(listLineItems, caller)).items.filter(
      (item) =>
        fits("resource_link_id", item.resourceLinkId) &&
        fits("resource_id", item.resourceId) &&
        fits("tag", item.tag),
    );
    const { items, nextCursor } = pageOfList(found, pageAskedBy(request));
    const body = items.map((item) => withUrl(request, item));
    return pageReply(request, body, "application/vnd.ims.lis.v2.lineitemcontainer+json", nextCursor);
  },
);

const single = serviceEndpoint(
  lineItem,
  { GET: readScopes, PUT: [scope.lineItems], DELETE: [scope.lineItems] },
  async (request, caller) => {
    const { lineItemId = "" } = request.params;
    if (request.method === "DELETE") {
      await request.call(removeLineItem, { ...caller, lineItemId });
      return noContent;
    }
    const item =
      request.method === "PUT"
        ? await request.call(saveLineItem, { ...caller, lineItemId, item: bodyOf(request, SentLineItem) })
        : (await request.call(listLineItems, caller)).items.find(({ id }) => id === lineItemId);
    if (item === undefined) throw refusalOfDecision(denyNotFound("line item"));
    return jsonReply(withUrl(request, item), { mediaType: lineItemType });
  },
);

const scores = serviceEndpoint(`${lineItem}/scores`, { POST: [scope.scores] }, async (request, caller) => {
  const { lineItemId = "" } = request.params;
  await request.call(saveScore, { ...caller, lineItemId, score: bodyOf(request, Score) });
  return noContent;
});

const results = serviceEndpoint(
  `${lineItem}/results`,
  { GET: [scope.readResults] },
  async (request, caller) => {
    const { lineItemId = "" } = request.params;
    const asked = { ...caller, lineItemId, userId: request.query.get("user_id"), ...pageAskedBy(request) };
    const { items, nextCursor } = await request.call(listResults, asked);
    const scoreOf = urlOf(request, lineItemId);
    const body = items.map((result) => ({
      id: `${scoreOf}/results?user_id=${result.userId}`,
      scoreOf,
      ...result,
    }));
    return pageReply(request, body, "application/vnd.ims.lis.v2.resultcontainer+json", nextCursor);
  },
);

const members = serviceEndpoint(
  paths.members(":courseId"),
  { GET: [scope.readMembers] },
  async (request, caller) => {
    const asked = { ...caller, role: request.query.get("role"), ...pageAskedBy(request) };
    const { context, toolName, items, nextCursor } = await request.call(listMembers, asked);
    for (const [kind, some] of Map.groupBy(items, ({ name }) =>
      name === undefined ? "tool_without_name" : "tool",
    ))
      await request.call(logDisclosures, {
        kind,
        personIds: some.map((each) => each.user_id),
        recipient: toolName,
      });
    const body = { id: request.url.href, context, members: items };
    return pageReply(request, body, "application/vnd.ims.lti-nrps.v2.membershipcontainer+json", nextCursor);
  },
);

export const serviceEndpoints = [accessTokenEndpoint, container, single, scores, results, members];
