# Image of one Raftwood node (docs/operations/containers.md). deploy/dist/image builds it from the archives in deploy/dist/target.
ARG BASE=debian:bookworm-slim
ARG BUILD_BASE=$BASE
# Not TARGETPLATFORM and BUILDPLATFORM, which buildah 1.28 ignores in FROM.
ARG ARCH=amd64
ARG BUILD_ARCH=amd64

# Commands run only in this stage, so that an image for another architecture needs no emulator.
FROM --platform=linux/$BUILD_ARCH $BUILD_BASE AS install
ARG ARCH
ARG LOAD=90s
COPY raftwood-*-linux-*.tar.gz /archives/
RUN groupadd --system --gid 900 raftwood \
 && useradd --system --uid 900 --gid 900 --home-dir /var/lib/raftwood raftwood \
 && mkdir -p /opt/raftwood /volume/raftwood /files/etc/raftwood /files/usr/local/bin \
 && machine=$(if [ "$ARCH" = arm64 ]; then echo aarch64; else echo x86_64; fi) \
 && tar -xzf /archives/raftwood-*-linux-$machine.tar.gz -C /opt/raftwood \
 && ln -s /opt/raftwood/raftwood-* /opt/raftwood/current \
 && ln -s /opt/raftwood/current/raftwood /files/usr/local/bin/ \
 && cp /etc/passwd /etc/group /files/etc/ \
 && cp /opt/raftwood/current/conf/container.yaml /files/etc/raftwood/raftwood.yaml
# The class data must not contain machine code: the image runs on other processors than this one.
RUN if [ -d /opt/raftwood/raftwood-*-$(uname -m) ]; then \
      /opt/raftwood/current/runtime/bin/java -Xshare:dump -XX:+UseSerialGC >/dev/null \
      && RAFTWOOD_JAVA_OPTS='-XX:+IgnoreUnrecognizedVMOptions -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching' \
        /opt/raftwood/current/raftwood class-data --load "$LOAD"; \
    fi

# Without a platform, buildah 1.28 would keep that of the first stage.
FROM --platform=linux/$ARCH $BASE
COPY --from=install /opt/raftwood /opt/raftwood
COPY --from=install /files /
COPY --from=install --chown=900:900 /volume /var/lib
ENV RAFTWOOD_MEMORY_LIMIT=auto
USER 900:900
WORKDIR /var/lib/raftwood
VOLUME /var/lib/raftwood
EXPOSE 6379 8082 9082
STOPSIGNAL SIGTERM
HEALTHCHECK --interval=10s --timeout=8s --start-period=60s \
  CMD ["raftwood", "admin", "wait-ready", "--config", "/etc/raftwood/raftwood.yaml", "--timeout", "3"]
ENTRYPOINT ["raftwood"]
CMD ["server", "--config", "/etc/raftwood/raftwood.yaml"]
