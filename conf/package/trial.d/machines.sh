# shellcheck shell=bash
# Debian containers with systemd, numbered from 1. They all see $WORK/share as /srv/share, and
# $WORK/backups as /mnt/backups.

BASE_PACKAGES=adduser,systemd-sysv,dbus,sudo,curl,ca-certificates,iproute2,procps,faketime,tmux
BASE=${DCHAT_TRIAL_ROOT:-${XDG_CACHE_HOME:-$HOME/.cache}/dchat/bookworm-$(cksum <<< $BASE_PACKAGES | cut -d' ' -f1)}
GATEWAY=203.0.113.1

address() {
  echo "203.0.113.$((9 + $1))"
}

make_base() {
  local log
  [ ! -d "$BASE" ] || return 0
  step "Install Debian into $BASE"
  rm -rf "$BASE.new"
  mkdir -p "$BASE.new"
  log=$(unshare --mount debootstrap --variant=minbase --include=$BASE_PACKAGES bookworm "$BASE.new") || fail "$log"
  rm "$BASE.new"/var/cache/apt/archives/*.deb
  mv "$BASE.new" "$BASE"
}

make_network() {
  mkdir -p /run/netns /run/systemd/nspawn
  mount -t tmpfs tmpfs /run/netns
  mount -t tmpfs tmpfs /run/systemd/nspawn
  ip link set lo up
  # Otherwise the bridge changes its address when machines come and go.
  ip link add lan address 02:00:00:00:00:01 type bridge
  ip address add $GATEWAY/24 dev lan
  ip link set lan up
}

# Each container's systemd needs its own control groups.
enter_control_groups() {
  local tree
  for tree in /sys/fs/cgroup/systemd /sys/fs/cgroup/unified /sys/fs/cgroup; do
    [ -e "$tree/cgroup.procs" ] || continue
    mkdir -p "$tree/${WORK##*/}/$BASHPID"
    echo "$BASHPID" > "$tree/${WORK##*/}/$BASHPID/cgroup.procs"
  done
}

remove_control_groups() {
  find /sys/fs/cgroup/{*/,}"${WORK##*/}" -depth -type d -exec rmdir {} + 2> /dev/null || true
}

create_machine() {
  local name=server$1 folder=$WORK/server$1
  local etc=$folder/root/etc
  mkdir -p "$folder"/{upper,overlay,root}
  mount -t overlay overlay -o "lowerdir=$BASE,upperdir=$folder/upper,workdir=$folder/overlay" "$folder/root"
  echo "$name" > "$etc/hostname"
  printf '127.0.0.1 localhost\n127.0.1.1 %s\n' "$name" > "$etc/hosts"
  echo "nameserver $GATEWAY" > "$etc/resolv.conf"
  echo 'APT::Get::Assume-Yes "true"; quiet "2"; Dpkg::Use-Pty "false";' > "$etc/apt/apt.conf.d/trial"
  # All machines share the host's processors.
  mkdir -p "$etc/systemd/system/dchat.service.d"
  cat > "$etc/systemd/system/dchat.service.d/trial.conf" << 'END'
[Service]
Environment="JDK_JAVA_OPTIONS=-XX:TieredStopAtLevel=1 -Ddchat.raft.heartbeat-interval=400ms \
  -Ddchat.raft.election-timeout.min=3s -Ddchat.raft.election-timeout.max=4s"
END
  ip netns add "$name"
  ip link add "$name" type veth peer name eth0 netns "$name"
  ip -n "$name" address add "$(address "$1")/24" dev eth0
  ip -n "$name" link set eth0 up
  ip -n "$name" link set lo up
}

# boot MACHINE [OPTION...]: creates the machine if it is new. The options are for systemd-nspawn.
boot() {
  local folder=$WORK/server$1
  [ -d "$folder" ] || create_machine "$1"
  ip link set "server$1" master lan up
  (
    enter_control_groups
    exec systemd-nspawn --quiet --register=no --keep-unit --machine="server$1" --boot --resolv-conf=off \
      --link-journal=no --directory="$folder/root" --network-namespace-path="/run/netns/server$1" \
      --bind="$WORK/share:/srv/share" --bind="$WORK/backups:/mnt/backups" "${@:2}"
  ) < /dev/null > "$folder.log" 2>&1 &
  echo $! > "$folder/pid"
  await has_booted_or_died "$1"
  kill -0 "$(< "$folder/pid")" || fail "server$1 doesn't boot"
}

has_booted_or_died() {
  ! kill -0 "$(< "$WORK/server$1/pid")" || inside "$1" 'systemctl is-active multi-user.target'
}

# cut_power MACHINE...: the link goes first, so that the others see no closed connections.
cut_power() {
  local i
  for i; do
    echo "server$i loses its power"
    ip link set "server$i" nomaster
    kill -9 "$(init_process "$i")"
    await test ! -e "/proc/$(< "$WORK/server$i/pid")/exe"
    rm "$WORK/server$i/pid"
  done
}

init_process() {
  pgrep --parent "$(< "$WORK/server$1/pid")" --exact systemd
}

# inside MACHINE COMMAND: runs the command as root, in /srv.
inside() {
  local init
  init=$(init_process "$1") || return
  nsenter --target "$init" --mount --uts --ipc --net --pid --root --wdns=/srv \
    env -i HOME=/root LANG=C.UTF-8 PATH=/usr/sbin:/usr/bin:/sbin:/bin bash -o pipefail -ec "$2" < /dev/null
}

# install_package MACHINE new|previous
install_package() {
  on "$1" "sudo apt install ./share/$2.deb 2>&1 | tail -n 1"
}

print_logs() {
  local file
  set +e
  step 'Failed. The logs follow'
  tail -n 15 "$WORK"/*.log
  for file in "$WORK"/server*/pid; do
    [[ $file =~ ([0-9]+)/pid$ ]] && on "${BASH_REMATCH[1]}" 'journalctl --unit="dchat*" --lines=60 --output=cat'
  done
}
