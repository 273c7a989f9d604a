# shellcheck shell=bash
# The services around the cluster: DNS, Pebble as the ACME CA, and those of services.mjs.

start_internet() {
  export no_proxy='*' NO_PROXY='*'
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=services \
    -addext "subjectAltName=IP:$GATEWAY,DNS:login.example.org" \
    -keyout "$WORK/services.key" -out "$WORK/share/services.pem" 2> "$WORK/openssl.log"

  touch "$WORK/zone"
  dnsmasq --no-daemon --conf-file=/dev/null --no-resolv --no-hosts --local=/#/ --addn-hosts="$WORK/zone" \
    --host-record="login.example.org,ci.example.org,$GATEWAY" > "$WORK/dns.log" 2>&1 &
  echo $! > "$WORK/dns.pid"

  jq -n --arg work "$WORK" '{pebble: {listenAddress: ":14000", managementListenAddress: ":15000", httpPort: 80,
    tlsPort: 443, certificate: "\($work)/share/services.pem", privateKey: "\($work)/services.key"}}' > "$WORK/pebble.json"
  PEBBLE_VA_NOSLEEP=1 PEBBLE_AUTHZREUSE=0 pebble -config "$WORK/pebble.json" -dnsserver "$GATEWAY:53" \
    > "$WORK/pebble.log" 2>&1 &
  await call_service ':15000/roots/0' --output "$WORK/public-ca.pem"

  openssl rand -hex 16 > "$WORK/share/oidc-secret"
  node "$PARTS/services.mjs" "$WORK"/{share/services.pem,services.key,share/oidc-secret} > "$WORK/services.log" 2>&1 &
  await call_service /keys
}

# call_service [:PORT]/PATH [CURL_OPTION...]
call_service() {
  curl --silent --show-error --fail --max-time 60 --cacert "$WORK/share/services.pem" "https://$GATEWAY$1" "${@:2}"
}

# Prints the options that replace Let's Encrypt with Pebble.
acme_options() {
  echo "--acme --acme-url https://$GATEWAY:14000/dir --acme-ca /srv/share/services.pem --accept-terms"
}

# Adds the DNS records that the last command has printed to the zone file.
note_records() {
  printed '300  A'
  awk '$2 == 300 && $3 == "A" { sub(/\.$/, "", $1); print $4, $1 }' "$WORK/output" >> "$WORK/zone"
  sort --unique --output="$WORK/zone" "$WORK/zone"
}

publish_zone() {
  kill -HUP "$(< "$WORK/dns.pid")"
}

create_records() {
  note_records
  publish_zone
}

# delete_records MACHINE...
delete_records() {
  local i
  for i; do sed -i "/^$(address "$i") /d" "$WORK/zone"; done
  publish_zone
}
