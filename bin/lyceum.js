#!/usr/bin/env node
// The command `lyceum`.
import "./require-node.js";

// An old Node would fail on a static import before the check has run.
void import("./start.js");
