# docs/hosting.md says how to run this image, and compose.yaml adds https and a relay.

FROM node:26-alpine AS build
WORKDIR /app
COPY package.json package-lock.json ./
RUN npm ci --omit=dev --no-audit --no-fund
COPY . .
RUN npm run build && rm -f cli/dist/*.map

# The build bundles all libraries, so the image needs no node_modules.
FROM node:26-alpine
WORKDIR /app
COPY --from=build /app/package.json ./
COPY --from=build /app/cli/dist cli/dist
COPY --from=build /app/client/dist client/dist

# 1000 is the base image's user "node". Kubernetes needs a number to see that it isn't root.
RUN mkdir /data && chown 1000:1000 /data
USER 1000:1000
VOLUME /data
# Whatever runs the container starts it again, so the server needs no supervisor of its own.
ENV NODE_ENV=production NETSPLIT_DATA=/data PORT=4000 NO_RESTART=1

# The pages with their WebSockets, and STUN.
EXPOSE 4000 3478/udp
HEALTHCHECK --interval=30s --timeout=5s --start-period=10s \
  CMD ["node", "-e", "fetch(`http://127.0.0.1:${process.env.PORT}/health`).then(({ ok }) => process.exit(ok ? 0 : 1))"]

# No shell or npm stands in between, so SIGTERM reaches the server.
ENTRYPOINT ["node", "cli/dist/netsplit.js"]
