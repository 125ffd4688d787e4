# The tests' base image on an engine that can reach a registry. images.mjs makes the same from local files.
FROM node:24-alpine
RUN apk add --no-cache redis
ENTRYPOINT []
