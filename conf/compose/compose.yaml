# Three nodes in containers on this machine, for trying out and for development:
#
#   docker compose -f conf/compose/compose.yaml up --detach
#   ./dchat chat                                     # or http://127.0.0.1:9000 in a browser
#
# Three containers on one machine fail together. For a chat that people depend on, see
# node/docs/install/container.md.
name: dchat

x-node: &node
  image: dchat:0.13.0
  pull_policy: never
  # Also after the machine has restarted.
  restart: unless-stopped
  # Longer than dchat.node.stop-within.
  stop_grace_period: 30s
  read_only: true
  tmpfs:
    - /tmp
  cap_drop:
    - ALL
  security_opt:
    - no-new-privileges:true
  mem_limit: 1g
  networks:
    - nodes
  healthcheck:
    test:
      - CMD
      - bash
      - -c
      - exec 3<>/dev/tcp/127.0.0.1/9000 && printf 'GET /ready HTTP/1.0\r\nHost:localhost\r\n\r\n' >&3 && head -n 1 <&3 | grep -q 200
    interval: 5s
    timeout: 4s
    start_period: 3m

services:
  node0:
    <<: *node
    # For all three. Parallel builds of one tag can fail.
    build:
      context: ../..
      dockerfile: conf/container/Dockerfile
    command: [node, --config, /etc/trial/node0.conf]
    ports:
      - 127.0.0.1:9000:9000
    volumes:
      - node0:/var/lib/dchat
      - .:/etc/trial:ro
  node1:
    <<: *node
    command: [node, --config, /etc/trial/node1.conf]
    ports:
      - 127.0.0.1:9001:9000
    volumes:
      - node1:/var/lib/dchat
      - .:/etc/trial:ro
  node2:
    <<: *node
    command: [node, --config, /etc/trial/node2.conf]
    ports:
      - 127.0.0.1:9002:9000
    volumes:
      - node2:/var/lib/dchat
      - .:/etc/trial:ro

networks:
  # Only the nodes use it.
  nodes:

volumes:
  node0:
  node1:
  node2:
