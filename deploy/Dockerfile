# One image for the nodes, the backups and the command line. To build it:
#   docker build --build-arg VERSION=0.1.0 --tag quorate:0.1.0 .
FROM node:26-slim
ARG VERSION=latest
# The archive has its own version: the latest in the range that the service accepts.
# quorate-counter has every command of quorate, so a link lets the guides work in this image.
RUN npm install --global --ignore-scripts \
    "@quorate/counter@${VERSION}" \
    "@quorate/archive-s3@$(npm view "@quorate/counter@${VERSION}" peerDependencies.@quorate/archive-s3)" \
  && ln -sf quorate-counter /usr/local/bin/quorate \
  && npm cache clean --force \
  && install -d -o node -g node -m 0700 /var/lib/quorate

# The user is a number, so that Kubernetes can verify runAsNonRoot.
USER 1000:1000
WORKDIR /etc/quorate
ENV QUORATE_CONFIG=cluster.json
# The ports for other nodes, for HTTP, and for clients of the binary protocol.
EXPOSE 7101 8101 8201
ENTRYPOINT ["quorate-counter"]
CMD ["start"]
