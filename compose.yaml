# One server in Docker (docs/operating/packages.md):
#   docker compose run --rm marquee init --url https://tickets.example.org
#   docker compose up --detach
services:
  marquee:
    build:
      context: .
      target: one-server
    restart: unless-stopped
    init: true
    ports:
      - "443:443"
    volumes:
      - data:/var/lib/marquee
    # Marquee finishes its requests, and then stops its Postgres.
    stop_grace_period: 90s
    shm_size: 256m
    read_only: true
    tmpfs:
      - /tmp
    cap_drop:
      - ALL
    security_opt:
      - no-new-privileges:true
    sysctls:
      net.ipv4.ip_unprivileged_port_start: 443

volumes:
  data:
