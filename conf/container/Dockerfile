# Builds DChat's image from the checkout, which is the build context. The host needs neither Maven nor a JDK.

# Debian or Ubuntu with Maven 3.10 and Temurin 25.
ARG BUILD_BASE=maven:3.10-eclipse-temurin-25
# Debian or Ubuntu. The image brings its own Java.
ARG BASE=debian:bookworm-slim

FROM ${BUILD_BASE} AS build
WORKDIR /sources
COPY . .
RUN mvn -B --no-transfer-progress package -Dmaven.test.skip=true -Dcompiler.on-warning=-nowarn
RUN conf/package/build "$(grep -m 1 -oP '<version>\K[^<]+' pom.xml)" /built --for-image \
  && install -D -m 0755 -t /built/dchat/container conf/container/bin/* \
  && install -m 0644 -t /built/dchat/container conf/container/advice.sed \
  && chmod -R a+rX /built/dchat

FROM ${BASE}
RUN groupadd --gid 10001 dchat \
  && useradd --uid 10001 --gid 10001 --no-create-home --home-dir /tmp dchat \
  && install -d -o dchat -g dchat -m 0700 /var/lib/dchat /backups \
  && ln -s /var/lib/dchat/config /etc/dchat \
  && ln -s /opt/dchat/container/dchat /usr/local/bin/dchat
COPY --from=build /built/dchat /opt/dchat
ENV LANG=C.UTF-8 DCHAT_BACKUP_INCREMENTAL=auto
USER 10001:10001
WORKDIR /tmp
VOLUME /var/lib/dchat
EXPOSE 80 443 9000 10000 11000
HEALTHCHECK --interval=15s --timeout=15s --start-period=3m \
  CMD ["dchat", "cluster", "ready", "--timeout", "5s"]
ENTRYPOINT ["dchat"]
CMD ["serve"]
