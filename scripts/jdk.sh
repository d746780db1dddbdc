# shellcheck shell=bash
# Finds the JDK that Balsa needs: sourced by ./balsa and by the scripts that compile or measure.

java_version=25

# Every directory that may hold a JDK, best first.
possible_jdks() {
  printf '%s\n' "${JAVA_HOME:-}" "${JAVA25_HOME:-}" "${JAVA_HOME_25_X64:-}"
  local java
  if java=$(command -v java); then
    java=$(readlink -f "$java" 2>/dev/null || printf '%s' "$java")
    dirname "$(dirname "$java")"
  fi
  printf '%s\n' /usr/lib/jvm/* /opt/java/* /Library/Java/JavaVirtualMachines/*/Contents/Home \
    "$HOME"/.sdkman/candidates/java/* "$HOME"/.jdks/*
}

# Reads the version from the file `release` of a JDK, so that no candidate has to be started.
find_jdk() {
  local jdk
  while IFS= read -r jdk; do
    if [ -x "$jdk/bin/javac" ] && grep -q "^JAVA_VERSION=\"$java_version" "$jdk/release" 2>/dev/null
    then
      printf '%s' "$jdk"
      return
    fi
  done < <(possible_jdks)
  printf '%s: no JDK %s found. Install one, for instance from https://adoptium.net, or set JAVA_HOME to it.\n' \
    "${0##*/}" "$java_version" >&2
  return 1
}
