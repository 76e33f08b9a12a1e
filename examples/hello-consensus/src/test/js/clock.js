/** Replaces the time for one test. It jumps to the next timer whenever nothing else runs. */
export function virtualTime(t, now = 300_001) {
  const timers = new Set();
  const clock = { now };
  let [turns, isOver] = [0, false];
  function advance() {
    if (isOver) return;
    const [next] = ++turns % 4 ? [] : [...timers].sort((a, b) => a.at - b.at);
    if (timers.delete(next)) {
      clock.now = Math.max(clock.now, next.at);
      next.run();
    }
    setImmediate(advance);
  }
  t.mock.method(Date, "now", () => clock.now);
  t.mock.method(globalThis, "clearTimeout", (timer) => timers.delete(timer));
  t.mock.method(globalThis, "setTimeout", (run, millis) => {
    const timer = { run, at: clock.now + millis };
    timers.add(timer);
    turns = 0;
    return timer;
  });
  t.after(() => (isOver = true));
  advance();
  return clock;
}
