# shellcheck shell=sh
# Defines where to look for Java. Both ./dchat and the portable archive's bin/dchat source this file.

# Calls the function $1 with the path of each installed "java", until a call succeeds. Fails if none does.
search_java() {
  for candidate in \
    "${JAVA_HOME:+$JAVA_HOME/bin/java}" \
    "$(command -v java || true)" \
    /usr/lib/jvm/*/bin/java \
    "${SDKMAN_DIR:-${HOME:-}/.sdkman}"/candidates/java/*/bin/java \
    "${HOME:-}"/.jdks/*/bin/java \
    "${HOME:-}"/.jdks/*/Contents/Home/bin/java \
    /Library/Java/JavaVirtualMachines/*/Contents/Home/bin/java \
    "${HOME:-}"/Library/Java/JavaVirtualMachines/*/Contents/Home/bin/java \
    "${HOMEBREW_PREFIX:-/opt/homebrew}"/opt/openjdk*/bin/java \
    /opt/homebrew/opt/openjdk*/bin/java \
    /usr/local/opt/openjdk*/bin/java \
    /home/linuxbrew/.linuxbrew/opt/openjdk*/bin/java; do
    [ -x "$candidate" ] || continue
    # On macOS, this is a stub that belongs to no JDK. It starts one from the folders above.
    if [ "$candidate" = /usr/bin/java ] && [ "$(uname)" = Darwin ]; then continue; fi
    if "$1" "$candidate"; then return 0; fi
  done
  return 1
}
