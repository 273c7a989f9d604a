# shellcheck shell=bash
# What must work after every step, seen from outside: by the chat's name, and trusting only the public CA.
# $WORK/messages lists the texts that #general must contain, and $WORK/NAME.token holds a user's session.

CHAT=https://chat.example.org

# fetch MACHINE URL [CURL_OPTION...]: requires a DNS record from the URL's host to that machine.
fetch() {
  local host=${2#https://} ip
  host=${host%%/*}
  ip=$(address "$1")
  grep -qxF "$ip $host" "$WORK/zone" || fail "no command has printed the DNS record $host A $ip"
  curl --silent --show-error --fail-with-body --max-time 60 --cacert "$WORK/public-ca.pem" \
    --resolve "$host:443:$ip" "${@:2}"
}

# as USER MACHINE PATH [CURL_OPTION...]
as() {
  fetch "$2" "$CHAT$3" --oauth2-bearer "$(< "$WORK/$1.token")" --header 'Prefer: dchat-not-leader=forward' "${@:4}"
}

# answers STATUS COMMAND...: the command is "fetch" or "as".
answers() {
  local answer
  answer=$("${@:2}" --write-out ' %{http_code}' 2>&1) || true
  [[ $answer == *" $1" ]] || fail "expected $1 from ${*:2}, but got: $answer"
}

# keep_session USER MACHINE PATH JSON: sends a request that signs the user in.
keep_session() {
  local answer
  answer=$(fetch "$2" "$CHAT$3" --json "$4") || fail "$1 can't sign in: $answer"
  jq -er --arg user "$1" 'select(.name == $user).token' <<< "$answer" > "$WORK/$1.token"
}

# sign_on USER MACHINE: does what the page does for single sign-on.
sign_on() {
  local verifier challenge answer url code
  verifier=$(openssl rand -hex 32)
  challenge=$(printf %s "$verifier" | openssl sha256 -binary | basenc --base64url | tr -d =)
  answer=$(fetch "$2" $CHAT/v1/sso/authorization \
    --json "{\"origin\":\"$CHAT\",\"state\":\"state-of-the-trial\",\"challenge\":\"$challenge\"}") || fail "$answer"
  url=$(jq -er .url <<< "$answer")
  code=$(call_service "/authorize?${url#*\?}&user=$1" | jq -er .code)
  keep_session "$1" "$2" /v1/sso/session "{\"origin\":\"$CHAT\",\"verifier\":\"$verifier\",\"code\":\"$code\"}"
}

# post MACHINE TEXT: repeats the request with the same id, as clients do.
post() {
  await as ann "$1" "/v1/rooms/general/messages/$(openssl rand -hex 8)" --request PUT --json "{\"text\":\"$2\"}"
  echo "$2" >> "$WORK/messages"
}

node_id() {
  sed -n 's/^ *id = "\(.*\)"/\1/p' "$WORK/server$1/root/etc/dchat/dchat.conf"
}

# cluster_has MACHINE JQ_CONDITION
cluster_has() {
  as ann "$1" /v1/cluster | jq -e "., ($2)"
}

has_all_messages() {
  as ann "$1" '/v1/rooms/general/messages?limit=200' | jq -r '.messages[].text' | diff "$WORK/messages" -
}

is_healthy() {
  as ann "$1" /v1/cluster/health | jq -e '., (.matters == [] and .lastBackup != null)'
}

backup_files() {
  find "$WORK/backups" \( -name '*.backup' -o -name '*.incremental' \) "$@"
}

# Each check takes the machines that should form the cluster.

check_names() {
  local i
  for i; do
    await fetch "$i" $CHAT/ready
    await fetch "$i" "https://$(node_id "$i").chat.example.org/ready"
    fetch "$i" $CHAT/ --location --header "Origin: $CHAT" | grep '<title>' > /dev/null
  done
  echo 'ok: both names of each server have a trusted certificate'
}

# Only the leader checks users and calls outgoing webhooks, so this hands those jobs to the first machine.
check_members() {
  await cluster_has "$1" "[.members[].suffrage] == [range($#) | \"voter\"]"
  cp "$WORK/server$1/root/etc/dchat/admin-token" "$WORK/admin.token"
  await as admin "$1" /v1/cluster/leader --json "{\"to\":\"$(node_id "$1")\"}"
  await cluster_has "$1" '.role == "leader"'
  echo "ok: $# voters, led by server$1"
}

check_sign_on() {
  local i
  for i; do sign_on bob "$i"; done
  echo 'ok: single sign-on works on each server'
}

check_offboarding() {
  local i user
  user=leaver$(wc -l < "$WORK/messages")
  sign_on "$user" "$1"
  answers 200 as "$user" "$1" /v1/sessions
  call_service "/disable?user=$user" > /dev/null
  for i; do
    await answers 401 as "$user" "$i" /v1/sessions
    answers 200 as bob "$i" /v1/sessions
  done
  echo 'ok: a user who is disabled at the provider loses access'
}

check_incoming_webhook() {
  local i text
  for i; do
    text="alert-$(wc -l < "$WORK/messages")"
    await fetch "$i" "$(< "$WORK/hook-url")" --header "Idempotency-Key: $text" --data "$text"
    echo "$text" >> "$WORK/messages"
  done
  echo 'ok: the webhook works at its original URL'
}

check_outgoing_webhook() {
  local text
  text="!deploy $(wc -l < "$WORK/messages")"
  post "$1" "$text"
  echo "done: $text" >> "$WORK/messages"
  await has_all_messages "$1"
  echo 'ok: the outgoing webhook answers'
}

check_messages() {
  local i
  for i; do await has_all_messages "$i"; done
  echo "ok: each server has all $(wc -l < "$WORK/messages") messages, once and in order"
}

check_backups() {
  local i
  for i; do
    inside "$i" 'systemctl --quiet is-active dchat-backup.timer
      systemctl show --property=Environment dchat-backup | grep -q =/mnt/backups/dchat' ||
      fail "server$i makes no nightly backups"
  done
  cp "$WORK/messages" "$WORK/messages-in-backup"
  manual install/package-tasks "$1" 'sudo systemctl start dchat-backup'
  backup_files -newer "$WORK/messages-in-backup" -printf '%f\n' | grep -m 1 . > "$WORK/last-backup" || fail 'no new backup'
  echo "ok: backups are scheduled on each server, and server$1 has made $(< "$WORK/last-backup")"
}

check_health() {
  await is_healthy "$1"
  echo 'ok: health reports no problem'
}

check_everything() {
  local check
  for check in names members sign_on offboarding incoming_webhook outgoing_webhook messages backups health; do
    "check_$check" "$@"
  done
}
