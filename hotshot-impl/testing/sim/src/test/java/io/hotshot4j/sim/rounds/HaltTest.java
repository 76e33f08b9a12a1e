package io.hotshot4j.sim.rounds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.sim.disk.SimDisk;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.sim.mutant.Mutant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HaltTest {
  /** One member is dead, so every certificate has the signature of the one that is rolled back. */
  @Test
  void anHonestMemberThatHaltsFailsTheRunWithoutAnyChecker() {
    Outages script = new Outages(4, RoundRobin.set(3), 12);
    List<SimDisk.Image> old = new ArrayList<>();
    script.on(1, Phase.OVER, run -> old.add(run.seats().getFirst().disk().image()));
    script.on(
        6,
        Phase.OVER,
        run -> {
          Seat seat = run.seats().getFirst();
          seat.crash(0);
          seat.disk().restore(old.getFirst());
          seat.start();
        });
    RoundRun run = new RoundRun(Members.of(4), 0, Mutant.NONE, script, new Watch() {});
    assertEquals("I-4 halt", assertThrows(Violation.class, run::play).checker());
  }
}
