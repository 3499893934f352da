FROM node:26-slim AS build
WORKDIR /app
COPY package.json package-lock.json ./
RUN npm ci --ignore-scripts
COPY . .
# TypeScript is an optional peer of valibot, so npm keeps it while package.json names it.
RUN npm run build && npm pkg delete devDependencies && npm prune --omit=dev --ignore-scripts

FROM node:26-slim
WORKDIR /app
COPY --from=build /app/package.json ./
COPY --from=build /app/node_modules node_modules
COPY --from=build /app/dist/src dist/src
RUN install -d -o node -g node -m 0700 /data
# The user is a number, so that Kubernetes can verify runAsNonRoot.
USER 1000:1000
# The data is a directory within the volume, so that you can move it aside for a restore.
ENV QUORATE_DATA=/data/node HOST=0.0.0.0 PORT=8080
# For the command quorate. npx needs a cache that it can write to, even on a read-only file system.
ENV PATH=/app/node_modules/.bin:$PATH npm_config_cache=/data/npm npm_config_update_notifier=false
# The ports for HTTP and for the other nodes.
EXPOSE 8080 7100
# Node itself must receive SIGTERM, so neither npm nor a shell starts it.
CMD ["node", "dist/src/main.js"]
