# This image runs nodes, backups and CLI commands. To build it:
#   docker build --build-arg VERSION=0.2.4 --tag quorate:0.2.4 .
FROM node:26-slim
ARG VERSION=latest
# The S3 adapter is versioned separately, so install the latest version that the service supports.
# quorate-counter includes every quorate command, so a symlink lets you follow the guides as
# written.
RUN npm install --global --ignore-scripts \
    "@quorate/counter@${VERSION}" \
    "@quorate/archive-s3@$(npm view "@quorate/counter@${VERSION}" peerDependencies.@quorate/archive-s3)" \
    age-encryption@0.4 \
  && ln -sf quorate-counter /usr/local/bin/quorate \
  && npm cache clean --force \
  && install -d -o node -g node -m 0700 /var/lib/quorate

# Use a numeric user ID so that Kubernetes can verify runAsNonRoot.
USER 1000:1000
WORKDIR /etc/quorate
ENV QUORATE_CONFIG=cluster.json
# Peer traffic, HTTP and the binary client protocol.
EXPOSE 7101 8101 8201
ENTRYPOINT ["quorate-counter"]
CMD ["start"]
