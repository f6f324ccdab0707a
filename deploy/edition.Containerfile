# Builds an edition and serves it as an unprivileged user. Copy it to deploy/Containerfile in the edition, then run:
#   podman build --format docker -f deploy/Containerfile -t fieldbook .
# Without --format docker, Podman drops the health check. Pass build-time settings with --build-arg.
FROM docker.io/library/node:24-bookworm AS build
ARG FIELDBOOK_URL
ARG FIELDBOOK_LANGUAGE
ARG FIELDBOOK_EDIT_URL
ARG FIELDBOOK_REPOSITORY_URL
# The directory's name is the edition's ID.
WORKDIR /srv/our-handbook
COPY . .
RUN npm ci && node_modules/.bin/fieldbook edition build . -o /srv/site

FROM docker.io/library/node:24-bookworm-slim
ENV NODE_ENV=production MALLOC_ARENA_MAX=1 FIELDBOOK_DATA=/var/lib/fieldbook
WORKDIR /opt/fieldbook
COPY --from=build /srv/our-handbook/node_modules node_modules
COPY --from=build /srv/site site
RUN mkdir -p /var/lib/fieldbook /var/backups/fieldbook && chown node:node /var/lib/fieldbook /var/backups/fieldbook
USER node
VOLUME /var/lib/fieldbook
EXPOSE 4321
HEALTHCHECK CMD node -e "fetch('http://127.0.0.1:4321/readyz').then((response) => process.exit(response.ok ? 0 : 1), () => process.exit(1))"
CMD ["node", "--max-semi-space-size=8", "--heap-growing-percent=30", "--max-old-space-size=4096", "node_modules/.bin/fieldbook", "serve", "site", "--host", "0.0.0.0"]
