FROM node:26-slim AS build
WORKDIR /app
COPY package.json package-lock.json ./
RUN npm ci --ignore-scripts
COPY . .
# Remove devDependencies from package.json before pruning. Otherwise npm would keep TypeScript,
# because it's an optional peer dependency of valibot.
RUN npm run build && npm pkg delete devDependencies && npm prune --omit=dev --ignore-scripts

FROM node:26-slim
WORKDIR /app
COPY --from=build /app/package.json ./
COPY --from=build /app/node_modules node_modules
COPY --from=build /app/dist/src dist/src
RUN install -d -o node -g node -m 0700 /data
# Use a numeric user ID so that Kubernetes can verify runAsNonRoot.
USER 1000:1000
# Keep the data in a subdirectory of the volume, so that you can move it aside during a restore.
ENV QUORATE_DATA=/data/node HOST=0.0.0.0 PORT=8080
# Put the quorate CLI on the PATH, and give npx a writable cache even on a read-only file system.
ENV PATH=/app/node_modules/.bin:$PATH npm_config_cache=/data/npm npm_config_update_notifier=false
# HTTP and peer traffic.
EXPOSE 8080 7100
# Run Node.js directly, rather than through npm or a shell, so that it receives SIGTERM.
CMD ["node", "dist/src/main.js"]
