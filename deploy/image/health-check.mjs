// Ends with status 0 if the node in this container is ready. It only knows settings from the environment.
import http from "node:http";
import https from "node:https";
import { connect } from "node:net";

const { LYCEUM_DOMAIN, LYCEUM_GRPC_PORT = "50051", LYCEUM_TLS_CERT, LYCEUM_ROLES } = process.env;
const { LYCEUM_HTTP_PORT = LYCEUM_DOMAIN ? "443" : "8080" } = process.env;
const host = "127.0.0.1";

/** @param {string} reason */
function fail(reason) {
  console.log(reason);
  process.exit(1);
}

// A tutoring server only speaks gRPC, and a worker never uses TLS.
const attempt =
  LYCEUM_ROLES === "tutor"
    ? connect(Number(LYCEUM_GRPC_PORT), host, () => process.exit(0))
    : ((LYCEUM_TLS_CERT || LYCEUM_DOMAIN) && LYCEUM_ROLES !== "worker" ? https : http).get(
        // The certificate is for the school's name, and nothing secret is sent.
        { host, port: LYCEUM_HTTP_PORT, path: "/readyz", rejectUnauthorized: false },
        ({ statusCode }) => (statusCode === 200 ? process.exit(0) : fail(`/readyz answered ${statusCode}`)),
      );
attempt.on("error", (error) => fail(error.message));
