// Ends the process if this Node can't run Lyceum. The syntax is old, so that old Nodes get as far as the message.
const lowestMajor = 26;
const isOld = Number.parseInt(process.versions.node, 10) < lowestMajor;

// Some systems build their Node without Temporal.
if (isOld || !("Temporal" in globalThis)) {
  const problem = isOld ? `this is ${process.version}` : "this one was built without Temporal";
  process.stderr.write(
    `Lyceum needs Node.js ${lowestMajor} or later, but ${problem}: install it from https://nodejs.org.\n`,
  );
  // EX_UNAVAILABLE in sysexits.h.
  process.exit(69);
}
