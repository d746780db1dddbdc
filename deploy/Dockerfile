# The container image of a member: a minimal Java runtime and Balsa's jars, running as a non-root
# user. Build it from the repository root, after the jars:
#
#     mvn package -DskipTests -pl server/cli -am
#     podman build --format docker -f deploy/Dockerfile -t balsa:local .
#
# Without access to an image registry, deploy/base-image.sh builds both base images:
#
#     deploy/base-image.sh
#     podman build --format docker -f deploy/Dockerfile -t balsa:local \
#       --build-arg JDK_IMAGE=localhost/balsa-jdk:25 --build-arg BASE_IMAGE=localhost/balsa-base:local .

# Contains a JDK 25 with JAVA_HOME set, built for the same C library as BASE_IMAGE.
ARG JDK_IMAGE=docker.io/library/eclipse-temurin:25-jdk
# The runtime base: needs only glibc, and bash for the health check.
ARG BASE_IMAGE=docker.io/library/debian:bookworm-slim

FROM ${JDK_IMAGE} AS build
# Where Maven put the jars; server/cli/target/unchecked after a build with -DskipChecks.
ARG JARS=server/cli/target
COPY deploy/launcher/jlink.options deploy/launcher/train /tmp/
# The member is the only process in the container, so its heap gets most of the memory. Under a
# memory limit, the launcher sets the size instead.
RUN "$JAVA_HOME/bin/jlink" @/tmp/jlink.options --add-options=-XX:MaxRAMPercentage=70 \
      --output /opt/balsa/java
COPY ${JARS}/balsa-cli-*.jar ${JARS}/lib/ /opt/balsa/lib/
COPY deploy/launcher/balsa deploy/launcher/jvm.options deploy/image/healthy /opt/balsa/bin/
# Manifests that were written for etcd's image, such as kubeadm's, run the command `etcd`.
# Training runs a member, so a missing Java module fails the build instead of production.
RUN chmod 755 /opt/balsa/bin/balsa /opt/balsa/bin/healthy \
    && ln -s balsa /opt/balsa/bin/etcd \
    && mkdir -p /var/lib/balsa \
    && bash /tmp/train /opt/balsa \
    && [ -s /opt/balsa/lib/serve.aot ]

FROM ${BASE_IMAGE}
COPY --from=build /opt/balsa /opt/balsa
# A new volume inherits the owner of this directory.
COPY --from=build --chown=10001:10001 /var/lib/balsa /var/lib/balsa
ENV PATH=/opt/balsa/bin:/usr/local/bin:/usr/bin:/bin \
    BALSA_NODE_DATA_DIR=/var/lib/balsa \
    BALSA_NODE_LISTEN_ADDR=0.0.0.0:2380 \
    BALSA_HTTP_LISTEN_ADDR=0.0.0.0:2379 \
    BALSA_METRICS_LISTEN_ADDR=127.0.0.1:2381
USER 10001:10001
WORKDIR /var/lib/balsa
VOLUME /var/lib/balsa
# The client port and the peer port. By default, metrics and probes are served only inside the
# container, on port 2381.
EXPOSE 2379 2380
# On SIGTERM, a member transfers leadership and shuts down cleanly.
STOPSIGNAL SIGTERM
HEALTHCHECK --interval=10s --timeout=3s --start-period=20s --retries=3 CMD ["/opt/balsa/bin/healthy"]
ENTRYPOINT ["/opt/balsa/bin/balsa"]
CMD ["serve"]
