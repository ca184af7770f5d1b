# The image of apl-webhook and apl-controller: two static binaries, no shell, no base image, an unprivileged user. The controller's
# Deployment replaces the entrypoint. The binaries come from `make image-binary`, so building the image needs no network:
#   make image-binary && docker build -t apl-webhook -f Dockerfile bin/image
FROM scratch
ARG TARGETOS=linux
ARG TARGETARCH=amd64
COPY ${TARGETOS}/${TARGETARCH}/apl-webhook ${TARGETOS}/${TARGETARCH}/apl-controller /
USER 65532:65532
EXPOSE 9443 8081 8080
ENTRYPOINT ["/apl-webhook"]
