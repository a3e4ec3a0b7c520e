# ./phenix dist && docker build -f packaging/docker/Dockerfile -t phenixdb:0.5.0 target
FROM eclipse-temurin:25-jdk
RUN apt-get update \
    && apt-get install --yes --no-install-recommends curl \
    && rm -rf /var/lib/apt/lists/*
ADD phenix-0.5.0.tar.gz /opt/
RUN mv /opt/phenix-0.5.0 /opt/phenixdb \
    && useradd --system --uid 8765 --home-dir /var/lib/phenixdb --create-home phenixdb \
    # Records the classes for quick starts with this image's JVM.
    && PHENIX_AOT=wait /opt/phenixdb/phenix sql mem: -e "SELECT 1"
USER 8765
VOLUME /var/lib/phenixdb
EXPOSE 8765
ENV PHENIX_SERVER_DATA=/var/lib/phenixdb/data \
    PHENIX_JAVA_OPTS="-XX:MaxRAMPercentage=70"
# Another --host than the loopback address needs TLS and a user in the database.
ENTRYPOINT ["/opt/phenixdb/phenix", "server"]
