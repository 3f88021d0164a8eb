# One image for every role. It runs as an ordinary user, and only writes to /data and /tmp, so the rest can be read-only.
# See docs/operate/containers.md.
FROM docker.io/library/node:26-bookworm-slim AS base
# llama.cpp needs OpenMP.
RUN apt-get update \
 && apt-get install --yes --no-install-recommends ca-certificates libgomp1 \
 && rm -rf /var/lib/apt/lists/*

FROM base AS build
# For networks whose proxy has its own certificate authority.
ARG NODE_EXTRA_CA_CERTS
WORKDIR /source
# The libraries come first, so that changing the code doesn't download them again.
COPY package.json package-lock.json .npmrc ./
COPY tools tools
RUN npm ci --ignore-scripts --no-audit --no-fund
COPY . .
RUN npm run release \
 && npm install --global --prefix /opt/lyceum --ignore-scripts --no-audit --no-fund ./dist/lyceum-*.tgz

FROM base
LABEL org.opencontainers.image.title="Lyceum" \
      org.opencontainers.image.description="A learning management system with an AI tutor." \
      org.opencontainers.image.licenses="Apache-2.0"
# Compose mounts the master key's volume at /keys, and a new volume gets the owner of the folder that it covers.
RUN useradd --system --uid 10001 --user-group --home-dir /data --shell /usr/sbin/nologin lyceum \
 && install --directory --owner lyceum --group lyceum --mode 700 /data /keys \
 && rm -rf /usr/local/lib/node_modules /usr/local/bin/npm /usr/local/bin/npx /usr/local/bin/corepack /opt/yarn-*
COPY --from=build /opt/lyceum /opt/lyceum
COPY deploy/image/health-check.mjs /opt/lyceum/
ENV PATH=/opt/lyceum/bin:$PATH \
    LYCEUM_DATA=/data \
    LYCEUM_HOST=0.0.0.0 \
    NODE_COMPILE_CACHE=/tmp/compiled
USER 10001:10001
WORKDIR /data
VOLUME /data
# The web app and HTTP, gRPC, and the other nodes of a Raft cluster.
EXPOSE 8080 50051 50061
HEALTHCHECK --interval=15s --timeout=10s --start-period=2m CMD ["node", "/opt/lyceum/health-check.mjs"]
ENTRYPOINT ["lyceum"]
CMD ["serve"]
