# The image of apl-webhook and apl-controller: two static binaries with their licenses, no shell, no base image, an unprivileged user. The controller's
# Deployment replaces the entrypoint. `make image IMAGE=NAME` builds and pushes it. The binaries come from `make image-binary`, so the build needs no network:
#   make image-binary && docker build -t apl-webhook -f Dockerfile bin/image
FROM scratch
ARG TARGETOS=linux
ARG TARGETARCH=amd64
# goreleaser puts the binaries at the top of the build context, and sets this to ".".
ARG BINARIES=${TARGETOS}/${TARGETARCH}
COPY ${BINARIES}/apl-webhook ${BINARIES}/apl-controller /
ARG LICENSES=.
COPY LICENSE ${LICENSES}/THIRD_PARTY_LICENSES /licenses/
USER 65532:65532
EXPOSE 9443 8081 8080
ENTRYPOINT ["/apl-webhook"]
