# shellcheck shell=bash
# Hosts for the trial: network namespaces with a Docker daemon each, on a network that has no way out.

GATEWAY=10.77.0.1
CACHE=${XDG_CACHE_HOME:-$HOME/.cache}/dchat/docker
COMPOSE_VERSION=2.40.1

address() {
  echo "10.77.0.1$1"
}

# Unpacks Debian's Docker instead of installing it, which would start a daemon for the whole machine.
fetch_programs() {
  local package log
  [ ! -e "$CACHE/complete" ] || return 0
  step "Put Docker and a minimal Debian into $CACHE"
  rm -rf "$CACHE"
  mkdir -p "$CACHE"
  (cd "$CACHE" && apt-get -qq download docker.io containerd runc tini)
  for package in "$CACHE"/*.deb; do dpkg -x "$package" "$CACHE/programs"; done
  micromamba create -qy -p "$CACHE/compose" --override-channels -c conda-forge docker-compose=$COMPOSE_VERSION
  log=$(unshare --mount debootstrap --variant=minbase bookworm "$CACHE/debian") || fail "$log"
  rm "$CACHE"/*.deb "$CACHE"/debian/var/cache/apt/archives/*.deb
  touch "$CACHE/complete"
}

use_programs() {
  export PATH=$CACHE/programs/usr/sbin:$CACHE/programs/usr/bin:$PATH DOCKER_CONFIG=$WORK/docker
  export COMPOSE_PROGRESS=plain DOCKER_BUILDKIT=0
  unset {http,https,no}_proxy {HTTP,HTTPS,NO}_PROXY
  mkdir -p "$DOCKER_CONFIG/cli-plugins"
  ln -sf "$CACHE/compose/bin/docker-compose" "$DOCKER_CONFIG/cli-plugins/"
}

# Needs namespaces for the network and for mounts.
make_network() {
  echo "nameserver $GATEWAY" > "$WORK/resolv.conf"
  mount --bind "$WORK/resolv.conf" /etc/resolv.conf
  # Hides any other containerd.
  mount -t tmpfs tmpfs /run
  ip link set lo up
  ip link add lan address 02:00:00:00:00:01 type bridge
  ip address add $GATEWAY/24 dev lan
  ip link set lan up
}

# Starts DNS, and Pebble in place of Let's Encrypt.
start_internet() {
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=pebble \
    -addext "subjectAltName=IP:$GATEWAY" -keyout "$WORK/pebble.key" -out "$WORK/pebble.pem" 2> "$WORK/openssl.log"
  chmod 644 "$WORK/pebble.pem"
  touch "$WORK/zone"
  dnsmasq --no-daemon --conf-file=/dev/null --no-resolv --no-hosts --local=/#/ --addn-hosts="$WORK/zone" \
    > "$WORK/dns.log" 2>&1 &
  echo $! > "$WORK/dns.pid"
  jq -n --arg work "$WORK" '{pebble: {listenAddress: ":14000", managementListenAddress: ":15000", httpPort: 80,
    tlsPort: 443, certificate: "\($work)/pebble.pem", privateKey: "\($work)/pebble.key"}}' > "$WORK/pebble.json"
  PEBBLE_VA_NOSLEEP=1 pebble -config "$WORK/pebble.json" -dnsserver $GATEWAY:53 > "$WORK/pebble.log" 2>&1 &
  await curl -sSf --cacert "$WORK/pebble.pem" https://$GATEWAY:15000/roots/0 --output "$WORK/public-ca.pem"
}

# add_record HOST NAME
add_record() {
  echo "$(address "$1") $2" >> "$WORK/zone"
  kill -HUP "$(< "$WORK/dns.pid")"
}

# Starts a daemon, and gives the host a checkout.
create_host() {
  local name=host$1 folder=$WORK/host$1
  mkdir -p "$folder/dchat"
  git -C "$ROOT" ls-files -z --cached --others --exclude-standard |
    tar -C "$ROOT" --null --ignore-failed-read -cT - | tar -xC "$folder/dchat"
  ip netns add "$name"
  ip link add "$name" type veth peer name eth0 netns "$name"
  ip link set "$name" master lan up
  ip -n "$name" address add "$(address "$1")/24" dev eth0
  ip -n "$name" link set eth0 up
  ip -n "$name" link set lo up
  ip -n "$name" route add default via $GATEWAY
  echo "{\"deprecated-key-path\": \"$folder/key.json\"}" > "$folder/daemon.json"
  nsenter --net="/run/netns/$name" dockerd --config-file "$folder/daemon.json" --data-root "$folder/data" \
    --exec-root "/run/$name" --pidfile "$folder/pid" --host "unix://$folder/socket" \
    --cgroup-parent "/${WORK##*/}" > "$folder.log" 2>&1 &
  await inside "$1" 'docker info'
}

# inside HOST COMMAND: runs the command in that host's checkout.
inside() {
  DOCKER_HOST=unix://$WORK/host$1/socket nsenter --net="/run/netns/host$1" --wd="$WORK/host$1/dchat" \
    bash -eo pipefail -c "$2" < /dev/null
}

# Makes stand-ins for both base images, under their names. The one for the build has this machine's
# JDK and Maven, with its local repository in place of Maven Central.
import_bases() {
  local java_home maven_home extra=$WORK/extra
  java_home=$("$ROOT/dchat" java-home)
  maven_home=$(dirname "$(readlink -f "$(command -v mvn)")")/..
  mkdir -p "$extra"/{opt,root/.m2}
  tar -cf "$WORK/base.tar" -C "$CACHE/debian" .
  inside "$1" "docker import $WORK/base.tar debian:bookworm-slim"

  "$java_home/bin/jwebserver" -b $GATEWAY -p 8000 -d "$HOME/.m2/repository" -o none > "$WORK/maven.log" 2>&1 &
  cp -rL "$maven_home" "$extra/opt/maven"
  echo "<settings><mirrors><mirror><id>local</id><mirrorOf>*</mirrorOf><url>http://$GATEWAY:8000</url></mirror>
    </mirrors></settings>" > "$extra/root/.m2/settings.xml"
  tar -rf "$WORK/base.tar" -C "$extra" opt/maven root/.m2
  tar -rhf "$WORK/base.tar" --hard-dereference -C "$java_home" --transform 's,^\.,opt/java,' --exclude src.zip .
  inside "$1" "docker import --change 'ENV JAVA_HOME=/opt/java PATH=/opt/java/bin:/opt/maven/bin:/usr/bin:/bin' \
    $WORK/base.tar maven:3.10-eclipse-temurin-25"
  rm -rf "$WORK/base.tar" "$extra"
}

remove_control_groups() {
  find /sys/fs/cgroup/{*/,}"${WORK##*/}" -depth -type d -exec rmdir {} + 2> /dev/null || true
}
