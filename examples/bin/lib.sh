# Sourced by the launchers, with $bin set to this directory.
# Runs a program of an example module from the build output in its target directory.

root=$(cd "$bin/../.." && pwd -P)
. "$bin/jvm-flags.sh"

# use_module NAME: selects the module whose programs launch runs
use_module() {
  module=$1
  jar=$root/examples/$module/target/hotshot-$module.jar
  archive=$(dirname "$jar")/classes.jsa
  classpath=$jar
  package=io.hotshot4j.examples.$(echo "$module" | tr -d -)
}

# Selects the fault injection tools, which are not among the examples.
use_chaos() {
  use_module chaos
  jar=$root/hotshot-impl/testing/chaos/target/hotshot-chaos.jar
  classpath=$jar
  package=io.hotshot4j.chaos
}

# Shortens the start of a module that extends the sequencer. The archive matches only a class path that begins
# with the sequencer's, so it is used only if the module was built with the same sequencer.
use_sequencer_archive() {
  base=$root/examples/sequencer/target
  if [ -f "$base/classes.jsa" ] &&
    cmp -s "$base/hotshot-sequencer.jar" "$(dirname "$jar")"/lib/hotshot-sequencer-*.jar; then
    archive=$base/classes.jsa
    classpath=$base/hotshot-sequencer.jar:$jar
  fi
}

use_module sequencer

# The flags that the program adds to jvm.options; a launcher may replace them.
heap=512m
tuning=-Xms32m

# For a program that mostly waits, or ends before the optimizing compiler would pay off.
brief_tuning="$tuning -XX:TieredStopAtLevel=1"

is_built() {
  [ -f "$jar" ] && [ -d "$(dirname "$jar")/lib" ]
}

require_build() {
  if ! is_built; then
    say "not built yet; run this first:  cd $root && mvn -DskipTests package"
    exit 1
  fi
}

# launch CLASS [ARGUMENT...]
launch() {
  require_build
  find_java
  use_usable_locale
  # The JVM ignores the class data archive if it does not match.
  [ -f "$archive" ] || archive=
  class=$1
  shift
  # The flags are split into words on purpose, but are not file patterns.
  set -f
  choose_flags "$heap" "$(cat "$bin/jvm.options")"
  # shellcheck disable=SC2086
  exec "$java" ${archive:+"-XX:SharedArchiveFile=$archive" "-Xlog:cds*=off"} \
    $tuning --enable-native-access=ALL-UNNAMED \
    ${HOTSHOT4J_JAVA_OPTS:-} "-Dhotshot4j.bin=$bin" \
    -cp "$classpath" "$package.cli.$class" "$@"
}
