# One DChat server for a host whose port 443 already has a proxy. Select this file with COMPOSE_FILE in .env.
# node/docs/install/container-tasks.md has the steps.

# The same as in compose.yaml, so that both use the same volume.
name: dchat-server

services:
  dchat:
    extends:
      file: conf/container/service.yaml
      service: dchat
    env_file: .env
    environment:
      DCHAT_PUBLIC_HOST: ${DCHAT_PUBLIC_HOST:?copy .env.example to .env, and enter the name of the chat there}
      DCHAT_PROXY: ${DCHAT_PROXY:?set it in .env to caddy, nginx, haproxy or apache}
    ports:
      - ${DCHAT_BIND:-${DCHAT_ADDRESS:-127.0.0.1}}:9000:9000
    volumes:
      - data:/var/lib/dchat
      # A folder of the host, because "docker compose down --volumes" would delete a volume.
      - ${DCHAT_BACKUPS:-./backups}:/backups:z
    depends_on:
      backup-folder:
        condition: service_completed_successfully

  backup-folder:
    extends:
      file: conf/container/service.yaml
      service: backup-folder
    volumes:
      - ${DCHAT_BACKUPS:-./backups}:/backups:z

volumes:
  data:
