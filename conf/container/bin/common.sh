# shellcheck shell=bash disable=SC2034 # The scripts in this folder use the variables.
# What the image's scripts share.

LAUNCHER=/opt/dchat/bin/dchat
DATA=/var/lib/dchat
CONFIG=$DATA/config
BACKUPS=/backups
# The options that the configuration was last given from the environment.
APPLIED=$DATA/applied-options
# Held while the configuration changes. The node starts only when it is free.
SETUP_LOCK=/tmp/setup.lock
NODE_PID=/tmp/node.pid
# Tells "serve" that the node was stopped to be started again.
RESTART=/tmp/restart

fail() {
  echo "dchat: $*" >&2
  exit 2
}

is_set_up() {
  [ -e $CONFIG/dchat.conf ]
}

require_writable_folders() {
  [ -w /tmp ] || fail "/tmp isn't writable. Mount a tmpfs there."
  [ -z "$(find $DATA -maxdepth 2 -name lost+found -prune -o ! -writable -print -quit 2>&1)" ] ||
    fail "user $(id -u) can't write to $DATA. Use a named volume, or run this as root on the host:" \
      "chown -R $(id -u) FOLDER"
}
