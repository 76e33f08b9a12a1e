# Sourced by the image's entry point and by the launchers.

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

# choose_flags HEAP: adds a heap limit and a collector to $tuning, unless the operator has chosen them. Needs set -f.
choose_flags() {
  limit=-Xmx$1
  collector=-XX:+UseSerialGC
  for option in $(operator_options); do
    option=${option#[\"\']}
    option=${option%[\"\']}
    case $option in
      -XX:[+-]UseSerialGC | -XX:+UseParallelGC | -XX:+UseG1GC | -XX:+UseZGC | -XX:+UseShenandoahGC | -XX:+UseEpsilonGC)
        collector=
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
  tuning="$tuning $limit $collector"
}
