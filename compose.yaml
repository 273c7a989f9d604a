# One DChat server with HTTPS. Copy .env.example to .env, fill it in, and run: docker compose up --detach --wait
# node/docs/install/container-tasks.md has the other steps. Put your own changes into compose.override.yaml.

# Fixed, so that a checkout in another folder finds the same volume.
name: dchat-server

services:
  dchat:
    extends:
      file: conf/container/service.yaml
      service: dchat
    env_file: .env
    environment:
      DCHAT_PUBLIC_HOST: ${DCHAT_PUBLIC_HOST:?copy .env.example to .env, and enter the name of the chat there}
      DCHAT_ACCEPT_TERMS: ${DCHAT_ACCEPT_TERMS:?set it to yes in .env to accept https://letsencrypt.org/repository/}
    # IPv4 only, because Docker would show all IPv6 visitors under one address, with one rate limit.
    ports:
      - 0.0.0.0:80:80
      - 0.0.0.0:443:443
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
