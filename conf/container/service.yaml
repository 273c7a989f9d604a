# What compose.yaml and compose.proxy.yaml have in common. Paths are relative to this file.
services:
  dchat:
    image: ${DCHAT_IMAGE:-dchat:0.13.0}
    build:
      context: ../..
      dockerfile: conf/container/Dockerfile
    # Also after the host has restarted.
    restart: unless-stopped
    # Longer than dchat.node.stop-within.
    stop_grace_period: 30s
    read_only: true
    tmpfs:
      # Commands such as "inspect" load SQLite's library from here.
      - /tmp:exec
    cap_drop:
      - ALL
    security_opt:
      - no-new-privileges:true
    mem_limit: ${DCHAT_MEMORY:-1g}
    logging:
      driver: local

  # Docker creates a missing folder for root. This service gives it to the node's user, and exits.
  backup-folder:
    # "docker compose run" starts this before it builds DChat's image, so use that image's base.
    image: ${DCHAT_IMAGE:-debian:bookworm-slim}
    user: "0:0"
    entrypoint:
      - sh
      - -c
      # Some network disks refuse chown. The chat must still start, and then logs the problem.
      - setpriv --reuid 10001 --regid 10001 --clear-groups test -w /backups -a -r /backups || chown 10001 /backups || true
    command: []
    network_mode: none
    read_only: true
    cap_drop:
      - ALL
    cap_add: [CHOWN, SETGID, SETUID]
    security_opt:
      - no-new-privileges:true
