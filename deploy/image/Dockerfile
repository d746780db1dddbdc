# Adds the AOT caches and a health check to the image of a release. The caches halve the time of a
# start, but they record a real run, so they cannot be a part of a reproducible build.
#
#     podman load --input target/release/balsa-*.oci.tar
#     podman build --format docker --tag balsa:local deploy/image

ARG IMAGE=localhost/balsa:untrained

FROM ${IMAGE}
USER 0
RUN /opt/balsa/bin/train && [ -s /opt/balsa/lib/serve.aot ]
USER 10001:10001
HEALTHCHECK --interval=10s --timeout=3s --start-period=20s --retries=3 CMD ["/opt/balsa/bin/healthy"]
