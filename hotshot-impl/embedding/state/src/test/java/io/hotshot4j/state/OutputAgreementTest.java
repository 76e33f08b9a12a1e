package io.hotshot4j.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.harness.Founders;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Four members under state rules version 3, of which the last has another locale. */
@Tag("slow")
@Timeout(120)
class OutputAgreementTest {
  private static final Genesis GENESIS =
      new GenesisRulesAndMachineVersion(3, 1).applyTo(Driver.GENESIS);
  private static final BlockHeight FIRST = new BlockHeight(1);

  private final MemoryNetwork network = MemoryNetwork.create();
  private final List<ReplicatedState<Boolean>> nodes = new ArrayList<>();

  @AfterEach
  void close() {
    nodes.forEach(ReplicatedState::close);
  }

  @Test
  void theDigestsShowOtherEventsBeforeTheSwitchAndTheMemberStopsAfterIt() {
    for (int i = 0; i < 4; i++) {
      nodes.add(start(i, i < 3 ? Locale.ROOT : Locale.of("tr")));
    }
    BlockHeight same = say("name");
    BlockHeight other = say("title");
    assertEquals(1, digest(0, same).events());
    assertEquals(digest(0, same), digest(3, same));
    assertEquals(digest(0, other), digest(1, other));
    assertNotEquals(digest(0, other), digest(3, other));
    assertThrows(IllegalArgumentException.class, () -> EventDigest.of(nodes.get(0), other, same));

    ReleasedHomesTest.switchToTheNewestRules(nodes);
    BlockHeight diverged = say("title");
    Throwable cause = nodes.get(3).ended().handle((_, e) -> e).toCompletableFuture().join();
    assertEquals(diverged, assertInstanceOf(DivergenceException.class, cause.getCause()).height());
  }

  private BlockHeight say(String word) {
    return nodes.get(0).execute(Transaction.ofUtf8(word)).join().height();
  }

  private EventDigest digest(int node, BlockHeight to) {
    nodes.get(node).read(Consistency.atLeast(to), StateView::height).join();
    return EventDigest.of(nodes.get(node), FIRST, to).join();
  }

  private ReplicatedState<Boolean> start(int index, Locale locale) {
    StateMachine<Boolean> machine =
        (state, call, _) -> {
          state.emit("said", Bytes.ofUtf8(call.utf8().toUpperCase(locale)));
          return Outcome.done(true);
        };
    return ReplicatedState.builder(machine, Backend.memory())
        .genesis(GENESIS)
        .crypto(Ed25519.suite(Ed25519.insecureKeyPair(index)))
        .storage(Founders.ofOldNetwork(GENESIS, Ed25519.insecureKeyPair(index).publicKey()))
        .options(options -> options.withViewTimeout(Duration.ofSeconds(1)))
        .transport(node -> network.endpoint(node.id()))
        .start();
  }
}
