# shellcheck shell=bash
# What the trial does and checks as a user of the chat.

NAME=chat.example.org
OWNER='{"name":"ann","password":"correct horse"}'

print_logs() {
  local folder
  for folder in "$WORK"/host?; do
    on "${folder: -1}" 'docker compose logs --tail 60' || tail "$folder.log"
  done
}

# guide HOST COMMAND: runs a command of the installation guide.
guide() {
  manual install/container "$@"
  check_advice
}

# page HOST COMMAND [EXAMPLE VALUE]...
page() {
  manual install/container-tasks "$@"
  check_advice
}

check_advice() {
  ! grep -E 'sudo|systemctl' "$WORK/output" || fail 'that advice is for the package'
}

# configure HOST LINE...: writes .env as an editor on Windows would.
configure() {
  # All hosts share this machine's processors.
  local patient='-Ddchat.raft.heartbeat-interval=400ms -Ddchat.raft.election-timeout.min=3s'
  patient+=' -Ddchat.raft.election-timeout.max=4s -XX:TieredStopAtLevel=1'
  printf '%s\r\n' 'DCHAT_PUBLIC_HOST="https://Chat.Example.org/"' "DCHAT_JAVA_OPTS=$patient" \
    "DCHAT_ACME_URL=https://$GATEWAY:14000/dir" DCHAT_ACME_CA=/pebble.pem "${@:2}" > "$WORK/host$1/dchat/.env"
}

# logs HOST TEXT: waits until the container has logged the text.
logs() {
  await inside "$1" "docker compose logs | grep -F '$2'"
}

# fetch HOST PATH [CURL_OPTION...]
fetch() {
  curl --silent --show-error --fail-with-body --max-time 60 --cacert "${TRUSTED:-$WORK/public-ca.pem}" \
    --resolve "$NAME:443:$(address "$1")" "https://$NAME$2" "${@:3}"
}

# refuses STATUS HOST PATH [CURL_OPTION...]
refuses() {
  local answer
  answer=$(fetch "${@:2}" --write-out ' %{http_code}' 2>&1) || true
  [[ $answer == *" $1" ]] || fail "expected $1 from $3, but got: $answer"
}

sign_in() {
  fetch 1 /v1/session --json "$OWNER" | jq -er .token > "$WORK/token"
}

as_owner() {
  fetch "$@" --oauth2-bearer "$(< "$WORK/token")"
}

# post HOST TEXT: repeats the request with the same id, as clients do.
post() {
  await as_owner "$1" "/v1/rooms/general/messages/$(openssl rand -hex 8)" --request PUT --json "{\"text\":\"$2\"}"
  echo "$2" >> "$WORK/posted"
}

# Checks that the host serves all messages and the file, and that strangers get nothing.
check_chat() {
  local messages text file
  await as_owner "$1" /v1/rooms/general/messages
  messages=$(as_owner "$1" /v1/rooms/general/messages)
  while read -r text; do
    [[ $messages == *"\"$text\""* ]] || fail "host$1 has lost '$text': $messages"
  done < "$WORK/posted"
  file=$(jq -er '[.. | objects | select(.name == "pebble.pem").id][0]' <<< "$messages")
  await as_owner "$1" "/v1/files/$file" --output "$WORK/download"
  cmp "$WORK/download" "$WORK/pebble.pem"
  refuses 401 "$1" /v1/rooms/general/messages
}

# inspect HOST TEMPLATE EXPECTED
inspect() {
  on "$1" "docker inspect --format '$2' dchat-server-dchat-1"
  [ "$(< "$WORK/output")" = "$3" ] || fail "expected: $3"
}
