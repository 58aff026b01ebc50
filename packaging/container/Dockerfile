# failscope, the programs and libraries that its commands use, and nothing else.
#
#   docker build --tag failscope dist
#   docker compose logs --no-color --timestamps | docker run --rm --interactive failscope
FROM debian:trixie-slim AS packages
COPY failscope_*.deb /tmp/failscope.deb
RUN apt-get update \
    && apt-get install --yes --no-install-recommends /tmp/failscope.deb ca-certificates curl libarchive13t64 libpq5 tzdata
RUN mkdir --parents /image/etc /image/tmp /image/usr/lib /image/usr/lib64 \
    && ln -s usr/lib /image/lib \
    && ln -s usr/lib64 /image/lib64 \
    && chmod 1777 /image/tmp \
    && for file in /usr/bin/failscope /usr/bin/curl /usr/lib/*/libarchive.so.13 /usr/lib/*/libpq.so.5; do \
         echo "$file"; ldd "$file" | grep --only-matching '/[^ ]*'; \
       done | sort --unique | xargs cp --dereference --parents --target-directory /image \
    && cp --parents --recursive --target-directory /image \
         /etc/group /etc/passwd /etc/ssl/certs /usr/share/ca-certificates /usr/share/zoneinfo

# For kubernetes.yml: docker build --target kubectl --tag failscope-kubectl dist
FROM packages AS kubectl
RUN apt-get install --yes --no-install-recommends kubectl
USER 65534:65534
ENTRYPOINT ["/usr/bin/failscope"]

# For compose.yml: docker build --target live --tag failscope-live dist
FROM packages AS live
RUN apt-get install --yes --no-install-recommends docker-cli docker-compose
ENTRYPOINT ["/usr/bin/failscope"]

FROM scratch
COPY --from=packages /image /
USER 65534:65534
ENTRYPOINT ["/usr/bin/failscope"]
