# Functions that prepare the start of a JVM, for the launchers, the image and a packaged rollup.

say() {
  echo "$(basename "$0"): $*" >&2
}

# Sets $java to the command that starts a JVM, or exits.
find_java() {
  java=java
  if [ -n "${JAVA_HOME:-}" ] && [ -x "$JAVA_HOME/bin/java" ]; then
    java=$JAVA_HOME/bin/java
  fi
  if ! command -v "$java" >/dev/null 2>&1; then
    say "no java found; install a JDK (25 or later) or set JAVA_HOME"
    exit 1
  fi
}

# Java cannot open files with non-ASCII names in the C locale. It also falls back to that locale if any
# category names one that is not installed, in which case locale prints a complaint.
use_usable_locale() {
  case $(locale charmap 2>&1) in
    '' | ANSI_X3.4* | *ASCII | *' '*)
      installed=$(locale -a 2>/dev/null | LC_ALL=C grep -aiE '^(C|en_US)\.utf-?8$' | head -n 1)
      export LC_ALL="${installed:-C.UTF-8}"
      ;;
  esac
}

# Prints the JVM options that the operator has given, with those in the files that they name.
operator_options() {
  for option in ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${HOTSHOT4J_JAVA_OPTS:-} ${_JAVA_OPTIONS:-}; do
    case $option in
      @*) sed 's/#.*//' "${option#@}" 2>/dev/null || true ;;
      -XX:VMOptionsFile=*) cat "${option#*=}" 2>/dev/null || true ;;
      *) printf '%s\n' "$option" ;;
    esac
  done
}

# bytes SIZE: prints a size such as 512m as a number, or 0 if it is none
bytes() {
  case ${1%[kKmMgGtT]} in
    '' | 0* | *[!0-9]*) echo 0 && return ;;
  esac
  case $1 in
    *[kK]) echo $((${1%?} << 10)) ;;
    *[mM]) echo $((${1%?} << 20)) ;;
    *[gG]) echo $((${1%?} << 30)) ;;
    *[tT]) echo $((${1%?} << 40)) ;;
    *) echo "$1" ;;
  esac
}

# choose_flags HEAP OPTIONS: adds a heap limit and the text of jvm.options to $tuning. It leaves out the collector and
# the limit if the operator has chosen them. Needs set -f.
choose_flags() {
  limit=-Xmx$1
  common=$(printf '%s\n' "$2" | sed '/^#/d')
  for option in $(operator_options); do
    option=${option#[\"\']}
    option=${option%[\"\']}
    case $option in
      -XX:[+-]UseSerialGC | -XX:+UseParallelGC | -XX:+UseG1GC | -XX:+UseZGC | -XX:+UseShenandoahGC | -XX:+UseEpsilonGC)
        common=$(printf '%s\n' $common | sed '/^-XX:+Use.*GC$/d')
        ;;
      -XX:MaxRAM*) limit= ;;
      -Xmx* | -XX:MaxHeapSize=*)
        limit= size=${option#-Xmx}
        [ "$(bytes "${size#*=}")" -ge "$(bytes 32m)" ] || tuning=${tuning#-Xms32m}
        ;;
      -XX:InitialRAM*) tuning=${tuning#-Xms32m} tuning=${tuning#-XX:InitialRAMPercentage=50} ;;
      -Xms* | -XX:InitialHeapSize=* | -XX:MinHeapSize=*)
        tuning=${tuning#-Xms32m}
        size=${option#-Xms}
        [ "$(bytes "${size#*=}")" -le "$(bytes "$1")" ] || limit=
        ;;
    esac
  done
  tuning="$common $tuning $limit"
}
