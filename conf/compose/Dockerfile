# Makes an image from a release. The build context is the folder with its archive: run
# "mvn -Prelease package", or put dchat-VERSION-linux-x64.tar.gz or -linux-arm64.tar.gz into target/release.
FROM debian:bookworm-slim
ARG VERSION=0.11.0
ADD dchat-${VERSION}-linux-*.tar.gz /opt/
RUN ln -s "dchat-${VERSION}-linux-$(dpkg --print-architecture | sed s/amd64/x64/)" /opt/dchat \
  && test -x /opt/dchat/bin/dchat \
  && groupadd --gid 10001 dchat \
  && useradd --uid 10001 --gid 10001 --no-create-home --home-dir /var/lib/dchat dchat \
  && install -d -o dchat -g dchat -m 0700 /var/lib/dchat
USER 10001:10001
WORKDIR /tmp
VOLUME /var/lib/dchat
EXPOSE 9000 10000 11000
STOPSIGNAL SIGTERM
ENTRYPOINT ["/opt/dchat/bin/dchat"]
CMD ["--help"]
