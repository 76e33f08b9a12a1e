package io.hotshot4j.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.harness.Founders;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Switches on real nodes that are otherwise idle. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class UpgradeTest {
  private final MemoryNetwork network = MemoryNetwork.create();
  private final Set<Integer> started = new HashSet<>();
  private final List<StateBackend> backends = Stream.generate(Backend::memory).limit(5).toList();
  private final List<ReplicatedState<Integer>> nodes = new ArrayList<>();

  private record Versioned(int machineVersion) implements StateMachine<Integer> {
    @Override
    public Outcome<Integer> execute(Store state, Transaction tx, BlockInfo block) {
      return Outcome.done(state.machineVersion());
    }

    @Override
    public boolean migrate(Store state, BlockInfo block) {
      return state.add("steps", 1) % 5 == 0;
    }
  }

  /** Only the first start of a member with older state rules needs a founder's record. */
  private MemoryStorage storage(Genesis genesis, int index) {
    return started.add(index)
            && GenesisRulesAndMachineVersion.of(genesis).rules()
                < GenesisRulesAndMachineVersion.NEWEST
        ? Founders.ofOldNetwork(genesis, Ed25519.insecureKeyPair(index).publicKey())
        : MemoryStorage.create();
  }

  private ReplicatedState<Integer> start(Genesis genesis, int index, int version) {
    return ReplicatedState.builder(new Versioned(version), backends.get(index))
        .genesis(genesis)
        .crypto(Ed25519.suite(Ed25519.insecureKeyPair(index)))
        .storage(storage(genesis, index))
        .transport(node -> network.endpoint(node.id()))
        .start();
  }

  private void startAll(Genesis genesis, int... versions) {
    for (int version : versions) {
      nodes.add(start(genesis, nodes.size(), version));
    }
  }

  private int versionOfACall() {
    return nodes.get(0).execute(Transaction.ofUtf8("")).join().result();
  }

  private void await(int version) {
    for (var now = nodes.get(0).summary();
        now.machineVersion() < version || now.isMigrating();
        now = nodes.get(0).summary()) {
      LockSupport.parkNanos(10_000_000);
    }
  }

  @AfterEach
  void close() {
    nodes.forEach(ReplicatedState::close);
  }

  @Test
  void consentToTheSecondRulesLeadsThroughAllVersionsThatTheMembersHave() {
    startAll(Driver.GENESIS, 3, 3, 3, 3, 3);
    assertEquals(1, versionOfACall());
    assertEquals(1, nodes.get(0).summary().rules());
    Driver.mentions(
        assertThrows(IllegalStateException.class, () -> nodes.get(4).approveUpgrade(1)),
        "observer");
    Driver.mentions(
        assertThrows(IllegalStateException.class, () -> nodes.get(0).approveUpgrade(2)),
        "the next switch is to version 1");
    assertThrows(IllegalArgumentException.class, () -> nodes.get(0).approveUpgrade(0));

    nodes.subList(1, 4).forEach(node -> node.approveUpgrade(1));
    await(3);
    assertEquals(3, versionOfACall());
    assertEquals(
        10, nodes.get(4).read(Consistency.LINEARIZABLE, state -> state.getLong("steps")).join());
    nodes.get(0).approveUpgrade(3); // A repeated approval is not one of the next version.
    Driver.mentions(
        assertThrows(IllegalStateException.class, () -> nodes.get(0).approveUpgrade(4)),
        "does not have version 4");
  }

  @Test
  @Tag("slow")
  void consentToTheThirdRulesKeepsAnApprovalOfTheMachine() {
    startAll(new GenesisRulesAndMachineVersion(2, 1).applyTo(Driver.GENESIS), 2, 2, 2, 1);
    assertThrows(IllegalArgumentException.class, () -> nodes.get(0).approveRules(5));
    Driver.mentions(
        assertThrows(IllegalStateException.class, () -> nodes.get(0).failL1Message(0)),
        "approveRules(3)");
    nodes.get(0).approveUpgrade(2);
    nodes.subList(1, 4).forEach(node -> node.approveRules(3));
    while (nodes.get(0).summary().rules() < 3) {
      LockSupport.parkNanos(10_000_000);
    }
    assertEquals(3.0, nodes.get(0).metrics().get("hotshot.state.rules"));
    assertEquals(1, versionOfACall());
    nodes.subList(1, 3).forEach(node -> node.approveUpgrade(2));
    await(2);
    assertEquals(3, nodes.get(0).summary().rules());
  }

  @Test
  @Tag("slow")
  void aLaterMachineFoundsOnlyAChainWhoseVersionIsNamed(@TempDir Path home) {
    Function<Genesis, ReplicatedState<Integer>> found =
        genesis ->
            ReplicatedState.builder(new Versioned(2), Backend.memory())
                .home(home)
                .genesis(genesis)
                .transport(node -> network.endpoint(node.id()))
                .start();
    Genesis unnamed =
        new GenesisRulesAndMachineVersion(
                GenesisRulesAndMachineVersion.NEWEST, GenesisRulesAndMachineVersion.UNNAMED)
            .applyTo(Genesis.of(Committee.ofEqualStake(List.of(NodeHome.of(home).publicKey()))));
    Driver.mentions(
        assertThrows(HotShotException.class, () -> found.apply(unnamed)), "cannot begin");
    found.apply(GenesisRulesAndMachineVersion.newest(1).applyTo(unnamed)).close();
  }

  @Test
  void approvedSwitchStopsTheMemberWithTheOldVersion() {
    Genesis genesis = new GenesisRulesAndMachineVersion(2, 1).applyTo(Driver.GENESIS);
    startAll(genesis, 2, 2, 2, 1);
    assertEquals(1, versionOfACall());

    nodes.subList(0, 3).forEach(node -> node.approveUpgrade(2));
    await(2);
    assertEquals(2, versionOfACall());
    while (nodes.get(3).readiness().reason() != NodeReadiness.Reason.VERSION_UNKNOWN) {
      LockSupport.parkNanos(10_000_000);
    }
    Driver.mentions(nodes.get(3).readiness().detail(), "with version 2 or later");

    nodes.get(3).close();
    Driver.mentions(
        assertThrows(HotShotException.class, () -> start(genesis, 3, 1)),
        "with version 2 or later");
  }
}
