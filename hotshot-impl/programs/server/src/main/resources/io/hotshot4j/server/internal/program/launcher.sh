# The end of the script in front of a packaged rollup's jar. PackageProgram puts jvm-flags.sh before it,
# and sets $jvm_options to the text of jvm.options.

# Sets $archive to the class data archive for this file and this JVM, which may not exist yet. Fails if the
# operator has chosen an archive, or if there is no private directory for it.
name_archive() {
  case $(operator_options) in
    *-Xshare* | *SharedArchive* | *ArchiveClassesAtExit* | *DumpLoadedClassList* | *-XX:AOT*) return 1 ;;
  esac
  cache=${XDG_CACHE_HOME:-${HOME:+$HOME/.cache}}
  case $cache in
    /*) ;;
    *) return 1 ;;
  esac
  # Under sudo, the variables may name another user's directory, in which nothing must be created.
  existing=$cache
  while [ ! -e "$existing" ]; do
    existing=$(dirname "$existing")
  done
  [ -O "$existing" ] || return 1
  directory=$cache/hotshot4j/${self##*/}-$(echo "$self" | checksum)
  # The JVM itself only compares the jar's size and time, and then runs the archived classes.
  archive=$directory/$({ "$java" -Xinternalversion && date -u -r "$self" +%s && cat "$self"; } 2>/dev/null | checksum).jsa
}

# An archive from another user could run any code, and others may be able to write to $cache, as to /tmp.
is_own_cache() {
  [ -O "$cache" ] && [ ! -L "$cache/hotshot4j" ] && [ -O "$cache/hotshot4j" ]
}

checksum() {
  cksum | tr ' ' -
}

create_directory() (
  umask 077
  mkdir -p "$cache/hotshot4j" && is_own_cache && mkdir -p "$directory" && [ -w "$directory" ]
)

# Deletes the class lists of nodes that were killed before they had made the archive.
delete_old_lists() (
  set +f
  for list in "$directory"/*.classes; do
    process=${list##*/}
    kill -0 "${process%.classes}" 2>/dev/null || rm -f "$list"
  done
)

self=$(CDPATH= cd "$(dirname "$0")" && pwd -P)/$(basename "$0")
find_java
use_usable_locale

# The flags are split into words on purpose, but are not file patterns.
set -f
action=${1:-}
# shellcheck disable=SC2086
set -- ${HOTSHOT4J_JAVA_OPTS:-} -jar "$self" "$@"
if name_archive; then
  if is_own_cache && [ -f "$archive" ]; then
    # The JVM starts without an archive that is damaged or does not suit its other flags.
    set -- "-XX:SharedArchiveFile=$archive" -XX:+VerifySharedSpaces '-Xlog:cds*=off,aot*=off' "$@"
  elif [ "$action" = run ] && create_directory 2>/dev/null; then
    delete_old_lists
    # The node makes the archive once it is ready: see ClassArchive.
    set -- "-XX:DumpLoadedClassList=$directory/$$.classes" "-Dhotshot4j.archive=$archive" "$@"
  fi
fi

tuning=
choose_flags 2g "$jvm_options"
# shellcheck disable=SC2086
exec "$java" $tuning "$@"
