// A tool built on ltijs, which does all of LTI here. Run with the folder that ltijs is installed in, and a port.
const { createServer } = require("node:http");
const { createRequire } = require("node:module");

const [folder, port] = process.argv.slice(2);
const lti = createRequire(`${folder}/`)("ltijs").Provider;

const rows = new Map();
const rowsIn = (collection) => rows.get(collection) ?? [];
const fits = (query) => (row) => Object.entries(query ?? {}).every(([key, value]) => row[key] === value);

/** ltijs's interface for databases, in memory. */
const plugin = {
  setup: async () => true,
  Close: async () => true,
  async Get(_key, collection, query) {
    const found = rowsIn(collection).filter(fits(query));
    return found.length > 0 && found;
  },
  Insert: async (_key, collection, item, index) =>
    rows.set(collection, [...rowsIn(collection), { ...index, ...item, createdAt: Date.now() }]),
  Delete: async (collection, query) =>
    rows.set(
      collection,
      rowsIn(collection).filter((row) => !fits(query)(row)),
    ),
  async Replace(key, collection, query, item, index) {
    await plugin.Delete(collection, query);
    return plugin.Insert(key, collection, item, index);
  },
  async Modify(_key, collection, query, changes) {
    for (const row of rowsIn(collection).filter(fits(query))) Object.assign(row, changes);
  },
};

const url = `http://localhost:${port}`;
// Not in its development mode, so it insists on its cookies.
lti.setup(
  "a key for the proof",
  { plugin },
  {
    cookies: { secure: true, sameSite: "None" },
    tokenMaxAge: 120,
    dynReg: { url, name: "Star Lab", autoActivate: true },
  },
);

const form = (response, path, label) =>
  `<form method="post" action="${path}?ltik=${response.locals.ltik}"><button>${label}</button></form>`;

lti.onConnect(async (token, _request, response) => {
  const { members } = await lti.NamesAndRoles.getMembers(token, { limit: 2, pages: false });
  const { lab } = token.platformContext.custom;
  response.send(
    `<h1>${token.userInfo.name} in lab ${lab}</h1><p>${members.length} members</p>${form(response, "/grade", "Finish")}`,
  );
});

lti.onDeepLinking((_token, _request, response) =>
  response.send(form(response, "/choose", "Add the parallax lab")),
);

lti.app.post("/choose", async (_request, response) => {
  const item = {
    type: "ltiResourceLink",
    title: "Parallax lab",
    custom: { lab: 7 },
    lineItem: { scoreMaximum: 20 },
  };
  response.send(await lti.DeepLinking.createDeepLinkingForm(response.locals.token, [item]));
});

lti.app.post("/grade", async (_request, response) => {
  const { token } = response.locals;
  const { lineItems } = await lti.Grade.getLineItems(token, { resourceLinkId: true });
  await lti.Grade.submitScore(token, lineItems[0].id, {
    scoreGiven: 85,
    scoreMaximum: 100,
    comment: "Careful measurements.",
    activityProgress: "Completed",
    gradingProgress: "FullyGraded",
  });
  const { scores } = await lti.Grade.getScores(token, lineItems[0].id, { userId: token.user });
  response.send(`<h1>Saved ${scores[0].resultScore} of ${scores[0].resultMaximum}</h1>`);
});

// Its own server would listen on every address.
lti.deploy({ serverless: true, silent: true }).then(() => createServer(lti.app).listen(port, "127.0.0.1"));
