# What compose.yaml and compose.proxy.yaml have in common. Paths are relative to this file.
services:
  dchat:
    image: ${DCHAT_IMAGE:-dchat:0.12.0}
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
    mem_limit: ${DCHAT_MEMORY:-512m}
    logging:
      driver: local
