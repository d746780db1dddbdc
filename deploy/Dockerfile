# A member as an image: a Java run-time of the modules that it needs, its jars, no shell tools of its
# own, and no root. Build it from the root of the repository, after the jars:
#
#     mvn package -DskipTests -pl server/cli -am
#     podman build --format docker -f deploy/Dockerfile -t balsa:local .
#
# Where nothing can be pulled, deploy/base-image.sh makes both images that this starts from:
#
#     deploy/base-image.sh
#     podman build --format docker -f deploy/Dockerfile -t balsa:local \
#       --build-arg JDK_IMAGE=localhost/balsa-jdk:25 --build-arg BASE_IMAGE=localhost/balsa-base:local .

# Holds a JDK 25, with JAVA_HOME set, for the same C library as BASE_IMAGE.
ARG JDK_IMAGE=docker.io/library/eclipse-temurin:25-jdk
# What a member runs on: anything with glibc, bash (for the health check) and no more.
ARG BASE_IMAGE=docker.io/library/debian:bookworm-slim

FROM ${JDK_IMAGE} AS build
# Where Maven put the jars; server/cli/target/unchecked after a build with -DskipChecks.
ARG JARS=server/cli/target
COPY deploy/launcher/jlink.options deploy/launcher/train /tmp/
# A container is there for the member alone, so its heap may have most of the memory.
RUN "$JAVA_HOME/bin/jlink" @/tmp/jlink.options --add-options=-XX:MaxRAMPercentage=70 \
      --output /opt/balsa/java
COPY ${JARS}/balsa-cli-*.jar ${JARS}/lib/ /opt/balsa/lib/
COPY deploy/launcher/balsa deploy/image/healthy /opt/balsa/bin/
# A mistake in the list of modules shows here, and not in production.
RUN chmod 755 /opt/balsa/bin/balsa /opt/balsa/bin/healthy \
    && mkdir -p /var/lib/balsa \
    && bash /tmp/train /opt/balsa \
    && [ -s /opt/balsa/lib/serve.aot ]

FROM ${BASE_IMAGE}
COPY --from=build /opt/balsa /opt/balsa
# A volume that is new takes over who owns this folder.
COPY --from=build --chown=10001:10001 /var/lib/balsa /var/lib/balsa
ENV PATH=/opt/balsa/bin:/usr/local/bin:/usr/bin:/bin \
    BALSA_NODE_DATA_DIR=/var/lib/balsa \
    BALSA_NODE_LISTEN_ADDR=0.0.0.0:2380 \
    BALSA_HTTP_LISTEN_ADDR=0.0.0.0:2379 \
    BALSA_METRICS_LISTEN_ADDR=127.0.0.1:2381
USER 10001:10001
WORKDIR /var/lib/balsa
VOLUME /var/lib/balsa
# Clients, and other members. Metrics and probes are asked for within the container, at 2381, unless
# it is told otherwise.
EXPOSE 2379 2380
# SIGTERM ends a member cleanly, after another leads.
STOPSIGNAL SIGTERM
HEALTHCHECK --interval=10s --timeout=3s --start-period=20s --retries=3 CMD ["/opt/balsa/bin/healthy"]
ENTRYPOINT ["/opt/balsa/bin/balsa"]
CMD ["serve"]
