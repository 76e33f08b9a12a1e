# Sourced by a network script with the arguments CLASSPATH [ANVIL], and with $here and $port set.
# Compiles the programs beside that script in a temporary directory, and starts anvil, if given, on $port.
classpath=$1:classes anvil=${2:-}
work=$(mktemp -d)
cd "$work"
declare -A pid=() input=()
trap 'exec 2>/dev/null; kill -9 "${pid[@]}" || true; wait; rm -rf "$work"' EXIT

java=(java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$classpath")
fail() { echo "FAILED: $1" >&2; tail -n 12 ./*.log >&2; exit 1; }

launch() { # NODE CLASS ARGUMENT...
  rm -f "input$1" "node$1.log"
  mkfifo "input$1"
  "${java[@]}" "${@:2}" >"node$1.log" 2>&1 <"input$1" &
  pid[$1]=$!
  exec {fd}>"input$1"
  input[$1]=$fd
}
tell() { echo "$2" >&"${input[$1]}"; }
kill9() { { kill -9 "${pid[$1]}"; wait "${pid[$1]}" || true; } 2>/dev/null; unset "pid[$1]"; }

await() { # DESCRIPTION COMMAND...
  local end=$((SECONDS + 120))
  until "${@:2}"; do
    [ $SECONDS -lt $end ] || fail "$1"
    sleep 0.2
  done
}

javac --release 25 -d classes -cp "$classpath" "$here"/*.java
[ -n "$anvil" ] || return 0
HOME=$work "$anvil" --host 127.0.0.1 --port "$port" --slots-in-an-epoch 1 --block-time 0.5 --silent >anvil.log 2>&1 &
pid[anvil]=$!
# The mnemonic of anvil's public test accounts.
export PAYER="test test test test test test test test test test test junk"
