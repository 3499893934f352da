# One image for nodes, backups and the command line: docker build --build-arg VERSION=0.1.0 --tag quorate:0.1.0 .
FROM node:26-slim
ARG VERSION=latest
RUN npm install --global --ignore-scripts "@quorate/counter@${VERSION}" \
  && npm cache clean --force \
  && install -d -o node -g node -m 0700 /var/lib/quorate

# A number, so that Kubernetes can verify runAsNonRoot.
USER 1000:1000
WORKDIR /etc/quorate
ENV QUORATE_CONFIG=cluster.json
# Other nodes, HTTP, clients.
EXPOSE 7101 8101 8201
ENTRYPOINT ["quorate"]
CMD ["start"]
