# shellcheck shell=bash
# The steps of the trial, in their order.

UP='docker compose up --detach --wait'
EXEC='docker compose exec dchat dchat'

run_history() {
  make_image "$@"
  make_mistakes
  start_before_dns
  invite_and_post
  recreate
  back_up_at_night
  restore_lost_volume
  upgrade
  move_behind_proxy
  grow
  try_three_containers
}

make_image() {
  step 'Make the image'
  create_host 1
  fails 1 'touch .env && docker compose up' '.env'
  configure 1 DCHAT_ACCEPT_TERMS=yes
  if [ $# = 0 ]; then
    import_bases 1
    inside 1 'docker compose build' > "$WORK/build.log" 2>&1 || fail "$(tail -n 40 "$WORK/build.log")"
  else
    on 1 "docker load --input $1"
  fi
  IMAGE=$(inside 1 'docker compose config --format json' | jq -er .services.dchat.image)
  trust_pebble 1
}

trust_pebble() {
  echo "services: {dchat: {volumes: ['$WORK/pebble.pem:/pebble.pem:ro']}}" > "$WORK/host$1/dchat/compose.override.yaml"
}

make_mistakes() {
  step 'Leave out variables, and mount a folder of root'
  configure 1
  fails 1 'docker compose up' 'letsencrypt.org/repository'
  fails 1 "docker run --rm $IMAGE" 'DCHAT_PUBLIC_HOST=chat.example.org'
  fails 1 "docker run --rm --env-file .env $IMAGE" 'DCHAT_ACCEPT_TERMS=yes'
  fails 1 "docker run --rm --volume $WORK/of-root:/var/lib/dchat $IMAGE" 'chown -R 10001'
  mkdir -m 700 "$WORK/private"
  fails 1 "docker run --rm --volume $WORK/private:/backups $IMAGE" "can't look for backups"
}

start_before_dns() {
  step 'Start before the name resolves'
  configure 1 DCHAT_ACCEPT_TERMS=yes
  guide 1 "$UP"
  on 1 'docker compose logs'
  check_advice
  ! grep -F -e --join -e 'NO BACKUPS' "$WORK/output" ||
    fail 'the log has a secret, or a warning about backups'
  on 1 'docker compose kill'
  add_record 1 "$NAME"
  on 1 "$UP"
  page 1 "$EXEC setup --acme"
  await fetch 1 /ready
}

invite_and_post() {
  local code
  step 'Invite the owner, and post'
  fetch 1 /metrics --output /dev/null
  refuses 403 1 /v1/accounts --json '{"name":"stranger","password":"seven blue herons"}'
  guide 1 "$EXEC invite"
  code=$(grep -oP "https://$NAME/\S*invite=\K\S+" "$WORK/output")
  fetch 1 /v1/accounts --output /dev/null --json "$(jq -c --arg code "$code" '.invitation = $code' <<< "$OWNER")"
  sign_in
  post 1 'the first message'
  on 1 "echo correct horse | docker compose exec -T dchat dchat login ann && $EXEC send general --file /pebble.pem"
  check_chat 1
  on 1 "$EXEC help setup"
  check_advice
  inspect 1 '{{.HostConfig.ReadonlyRootfs}} {{.HostConfig.Memory}}' "true $((1 << 30))"
  on 1 'docker compose exec dchat grep -E "^(Uid|CapEff)" /proc/1/status'
  printed $'Uid:\t10001'
  printed $'CapEff:\t0000000000000000'
  # An orphan that ends must be reaped.
  on 1 'docker compose exec dchat sh -c "(sleep 0.1 &) | cat"'
  await inside 1 '! docker compose exec dchat sh -c "cat /proc/[0-9]*/status; true" | grep zombie'
}

recreate() {
  step 'Stop and re-create the container'
  on 1 'docker compose stop'
  inspect 1 '{{.State.ExitCode}} {{.State.OOMKilled}} {{.RestartCount}}' '0 false 0'
  on 1 'docker compose run --rm --entrypoint install dchat -m 444 /dev/null /etc/dchat/read-only'
  on 1 "docker compose run --rm --entrypoint sh dchat -c 'echo dchat.typo = 1 >> /etc/dchat/dchat.conf'"
  page 1 "docker compose run --rm --entrypoint sed dchat -i '/^KEY/d' /etc/dchat/dchat.conf" KEY dchat.typo
  on 1 "docker compose down && $UP"
  check_chat 1
  post 1 'after the re-creation'
}

back_up_at_night() {
  local miss_night='docker compose exec dchat sh -c "echo 2000-01-01 > /var/lib/dchat/last-backup-night"'
  step 'Miss a night, and back up into the folder that Docker has created'
  on 1 "$miss_night && docker compose restart dchat"
  await inside 1 "docker compose logs | grep -e 'backups of this chat: 1' -e 'backup has FAILED'"
  on 1 "docker compose logs | grep 'backups of this chat: 1'"

  step 'Make the folder unwritable, and start again'
  on 1 "chown 0 backups && $miss_night && docker compose restart --no-deps dchat"
  logs 1 'the nightly backup has FAILED'
  logs 1 'chown -R 10001 backups'
  on 1 "docker compose down && $UP"
  logs 1 'backups of this chat: '
  post 1 'after the nightly backup'
  on 1 "$EXEC backup once.backup && rm backups/once.backup"
  page 1 "$EXEC backup --into /backups"
  inspect 1 '{{.State.OOMKilled}} {{.RestartCount}}' 'false 0'
}

restore_lost_volume() {
  local restore="$EXEC setup --restore /backups --keep-tokens"
  step 'Destroy the volume, and restore'
  on 1 'docker compose down --volumes && docker compose up --detach'
  logs 1 "$restore"
  page 1 "$restore"
  await sign_in
  check_chat 1

  step 'Restore over a running chat'
  fails 1 "$EXEC setup --restore typo.backup" 'Backups must be in /backups'
  as_owner 1 /v1/rooms/general/messages/mistake --request PUT --json '{"text":"a mistake"}' --output /dev/null
  page 1 "$restore"
  await sign_in
  check_chat 1
  [[ $(as_owner 1 /v1/rooms/general/messages) != *'a mistake'* ]] || fail 'the old chat is still running'
  inspect 1 '{{.State.OOMKilled}} {{.RestartCount}}' 'false 0'
  post 1 'after the restore'
}

upgrade() {
  step 'Replace the image'
  on 1 "printf 'FROM $IMAGE\nLABEL trial=next\n' | docker build --quiet --tag $IMAGE - && $UP"
  inspect 1 '{{.Config.Labels.trial}}' next
  check_chat 1
}

move_behind_proxy() {
  local caddy folder=$WORK/caddy
  # shellcheck disable=SC2034 # "fetch" reads it.
  local TRUSTED=$folder/caddy/pki/authorities/local/root.crt
  step 'Move behind Caddy'
  configure 1 COMPOSE_FILE=compose.proxy.yaml DCHAT_PROXY=caddy
  on 1 "$UP"
  mkdir "$folder"
  page 1 "$EXEC setup --proxy caddy"
  {
    printf '{\n  local_certs\n  skip_install_trust\n  admin off\n}\n'
    sed -n "/^  /{ s,/etc/dchat,$folder,; p }" "$WORK/output"
  } > "$folder/Caddyfile"
  page 1 'docker compose cp dchat:/etc/dchat/ca.pem /etc/dchat/' ' /etc/dchat/' " $folder/"
  XDG_DATA_HOME=$folder XDG_CONFIG_HOME=$folder nsenter --net=/run/netns/host1 \
    caddy run --config "$folder/Caddyfile" > "$folder/log" 2>&1 &
  caddy=$!
  post 1 'through the proxy'
  refuses 403 1 /metrics
  on 1 'curl -ksSf --output /dev/null https://127.0.0.1:9000/metrics'
  check_chat 1

  step 'Get another subnet, and still see the visitors'
  on 1 "docker compose down && docker network create in-the-way && $UP"
  await sign_in
  [ "$(as_owner 1 /v1/sessions | jq -r '.sessions[] | select(.current).address')" = "$GATEWAY" ] ||
    fail 'the node takes the proxy for the visitor'
  on 1 "$EXEC cluster status"
  ! grep -i proxy "$WORK/output" || fail "the node doesn't trust the proxy"
  kill $caddy
  wait $caddy || true
}

grow() {
  local host join files=compose.yaml:conf/container/cluster.yaml:compose.override.yaml
  step 'Grow to three hosts'
  inside 1 "docker save --output $WORK/image.tar $IMAGE"
  for host in 2 3; do
    create_host $host
    trust_pebble $host
    on $host "docker load --quiet --input $WORK/image.tar"
  done
  for host in 1 2 3; do
    configure $host DCHAT_ACCEPT_TERMS=yes COMPOSE_FILE=$files "DCHAT_ADDRESS=$(address $host)" DCHAT_ID=n$host \
      "DCHAT_IMAGE=$IMAGE"
    add_record $host "n$host.$NAME"
  done
  on 1 "$UP"
  page 1 'docker compose exec dchat cat /etc/dchat/join-command'
  join=$(< "$WORK/output")
  for host in 2 3; do
    on $host "$join && $UP"
    check_advice
    add_record $host "$NAME"
  done
  await inside 1 "$EXEC cluster status | grep '3 of 3 voters up'"
  page 1 "$EXEC cluster status"
  for host in 1 2 3; do check_chat $host; done

  step 'Lose the volume of the third host'
  on 3 'docker compose down --volumes && docker compose up --detach'
  logs 3 'add: --replace n3'
  on 3 "$join --replace n3 && $UP"
  await inside 3 "$EXEC cluster status | grep '3 of 3 voters up'"
  check_chat 3

  step 'Lose the first host'
  on 1 'docker compose kill'
  post 2 'without the first host'
  check_chat 3
  on 1 "$UP"
  check_chat 1
  for host in 1 2 3; do on $host 'docker compose kill'; done
}

try_three_containers() {
  local compose='docker compose -f conf/compose/compose.yaml'
  step 'Start the three nodes of conf/compose'
  on 1 "$compose up --detach --wait"
  on 1 "$compose exec node0 dchat send --node 127.0.0.1:9000 --name bob general hello"
  await inside 1 'curl -sSf 127.0.0.1:9002/v1/rooms/general/messages | grep hello'
  on 1 "$compose kill"
}
