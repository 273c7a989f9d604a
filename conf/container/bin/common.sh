# shellcheck shell=bash disable=SC2034 # The scripts in this folder use the variables.
# What the image's scripts share.

LAUNCHER=/opt/dchat/bin/dchat
DATA=/var/lib/dchat
CONFIG=$DATA/config
BACKUPS=/backups
# The options that the configuration was last given from the environment.
APPLIED=$DATA/applied-options
# Held while the configuration changes. The node starts only when it is free.
# It is in the volume, because "docker compose run" has its own /tmp.
SETUP_LOCK=$DATA/setup.lock
NODE_PID=/tmp/node.pid
# Tells "serve" that the node was stopped to be started again.
RESTART=/tmp/restart

fail() {
  echo "dchat: $*" >&2
  exit 2
}

# Prints a variable without the spaces, quotes and carriage returns that "docker run --env-file" keeps.
variable() {
  printenv "$1" | tr -d "\r \"'" || true
}

is_set_up() {
  [ -e $CONFIG/dchat.conf ]
}

can_back_up() {
  [ ! -w $BACKUPS ] || return 0
  echo "dchat: there are NO BACKUPS, because user $(id -u) can't write to $BACKUPS. Run this as root on the" \
    "host, beside compose.yaml: chown -R $(id -u) ${DCHAT_BACKUPS:-backups}" >&2
  return 1
}

# The files of the configuration may be read-only, because a change replaces them.
require_writable_folders() {
  local path
  [ -w /tmp ] || fail "/tmp isn't writable. Mount a tmpfs there."
  path=$(find $DATA -maxdepth 2 -name lost+found -prune -o \
    \( -type d -o ! -path "$CONFIG/*" \) ! -writable -print -quit 2>&1) || true
  [ -z "$path" ] || fail "user $(id -u) can't write to $path. Run this as root on the host, with the folder" \
    "that is mounted at $DATA: chown -R $(id -u) FOLDER"
}
