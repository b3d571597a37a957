# One image for all services: run it as `marquee global|regional|raft|gateway --config FILE` or `marquee migrate …`.
FROM node:24-bookworm-slim AS pages
WORKDIR /src
COPY scripts/pages scripts/
COPY gateway/web gateway/web
RUN scripts/pages

FROM rust:1.92-slim-bookworm AS build
WORKDIR /src
COPY . .
COPY --from=pages /src/gateway/web/dist gateway/web/dist
RUN cargo build --profile dist --locked -p marquee

FROM debian:bookworm-slim AS program
# The font is for tickets in Chinese, Japanese and Korean.
RUN apt-get update && apt-get install -y --no-install-recommends ca-certificates fonts-wqy-microhei && \
    rm -rf /var/lib/apt/lists/*
COPY --from=build /src/target/dist/marquee /usr/local/bin/marquee
ENTRYPOINT ["/usr/local/bin/marquee"]

# For compose.yaml: `marquee serve` with its private Postgres. Settings and data are in the working folder.
FROM program AS one-server
RUN apt-get update && apt-get install -y --no-install-recommends postgresql && rm -rf /var/lib/apt/lists/* && \
    useradd --uid 10001 --home-dir /var/lib/marquee marquee && install -d -m 700 -o marquee -g marquee /var/lib/marquee
USER marquee
WORKDIR /var/lib/marquee
CMD ["serve"]

FROM program
USER 10001:10001
