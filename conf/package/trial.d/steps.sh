# shellcheck shell=bash
# Runs commands, prints the transcript, and waits for conditions.

step() {
  printf '\n== %d:%02d %s\n' $((SECONDS / 60)) $((SECONDS % 60)) "$*"
}

fail() {
  echo "trial: $*" >&2
  exit 1
}

# await COMMAND...: repeats the command until it succeeds. "set -e" doesn't apply inside it.
await() {
  local output deadline=$((SECONDS + 600))
  until output=$("$@" 2>&1); do
    ((SECONDS < deadline)) || fail "timed out: $*"$'\n'"$output"
    sleep 1
  done
}

# on MACHINE COMMAND: runs the command as root, and prints it with its output.
on() {
  printf 'server%s$ %s\n' "$1" "$2"
  inside "$1" "$2" 2>&1 | tee "$WORK/output"
}

# Checks that the last command has printed the text $1.
printed() {
  grep -qF -- "$1" "$WORK/output" || fail "expected this output: $1"
}

# fails MACHINE COMMAND TEXT: the command must fail, and print the text.
fails() {
  ! on "$1" "$2" || fail 'that command should have failed'
  printed "$3"
}

# manual PAGE MACHINE COMMAND [EXAMPLE VALUE]...: runs a command that must appear on that page of the
# manual, with each example replaced by its value.
manual() {
  local page=$1 machine=$2 command=$3 text
  text=$(sed -z 's/\\\n *//g' "$PARTS/../../../node/docs/$page.md")
  [[ $text == *"$command"* ]] || fail "$page.md doesn't contain: $command"
  shift 3
  while [ $# -gt 0 ]; do
    command=${command//"$1"/"$2"}
    shift 2
  done
  on "$machine" "$command"
}
