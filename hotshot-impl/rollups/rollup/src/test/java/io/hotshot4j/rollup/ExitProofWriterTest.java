package io.hotshot4j.rollup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.FakeL1Provider.Behavior;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.light.StateProof;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.StateReplay;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Counters;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Writes the proofs of a real node's chain, and verifies them as the bridge would. */
@Tag("slow")
@Timeout(120)
class ExitProofWriterTest {
  private static final Counters<Account> CASH = OneMember.CASH;
  private static final Account ALICE = Account.parse("a1".repeat(20));
  private static final Account BOB = Account.parse(OneMember.BOB);
  private static final Account CAROL = Account.parse("ca".repeat(20));
  private static final Account LAST = Account.parse("ff".repeat(20));

  /** Credits deposits. A call is an address, to which it withdraws 3 gwei of Bob's, or "dust". */
  private static final class Bank implements StateMachine<Long> {
    @Override
    public void genesis(Store state) {
      CASH.add(state, Account.parse("ed".repeat(32)), 9);
      state.put(CASH.storeKey(Account.parse("00".repeat(20))), Bytes.ofUtf8("no number"));
      Counters.of("cashback", Account.class).add(state, CAROL, 5);
    }

    @Override
    public void onL1Message(Store state, L1Message message, BlockInfo block) {
      if (message.index() > 0) {
        CASH.add(state, new Account(message.data()), message.gwei());
      }
    }

    @Override
    public Outcome<Long> execute(Store state, Transaction to, BlockInfo block) {
      if (to.bytes().equals(Bytes.ofUtf8("dust"))) {
        CASH.take(state, BOB, 10);
        IntStream.range(0, 10).forEach(_ -> state.withdraw(ALICE.bytes(), 1));
        return Outcome.done(0L);
      }
      CASH.take(state, BOB, 3);
      return Outcome.done(state.withdraw(to.bytes(), 3));
    }
  }

  private final StateMachine<Long> machine = new Bank();
  private final Path home;
  private final Path backup;
  private final Path site;
  private final Genesis genesis;
  private final FakeBridge bridge;

  ExitProofWriterTest(@TempDir Path directory) throws IOException {
    home = directory.resolve("home");
    backup = directory.resolve("backup");
    site = directory.resolve("site");
    genesis =
        Rollup.genesis(List.of(Seat.of(NodeHome.of(home).key())), machine, FakeBridge.CHAIN_ID);
    bridge = new FakeBridge(FakeBridge.withExit(genesis));
    bridge.l1.deposit(BOB.toString(), 100);
    bridge.l1.deposit(ALICE.toString(), 20);
    bridge.l1.finalizeAll();
  }

  @AfterEach
  void close() {
    bridge.close();
  }

  /** Starts a node that would keep only its latest block, if there were no exit. */
  private Rollup<Long> start() {
    var node =
        OneMember.node(home, genesis, machine)
            .options(it -> it.withSnapshotEvery(2).withRetainedBlocks(0));
    return Rollup.builder(node, bridge.address.toString(), bridge.url())
        .pollInterval(Duration.ofMillis(100))
        .balances(CASH)
        .start();
  }

  private static BlockHeight withdraw(Rollup<Long> node, Account to) {
    return node.state().execute(Transaction.of(to.bytes())).join().height();
  }

  /** Makes the state after a block the bridge's anchor, and returns that block's header. */
  private BlockHeader confirm(Rollup<Long> node, BlockHeight height) {
    BlockHeader header = node.state().engine().decided(height).orElseThrow().block().header();
    bridge.anchor = header.stateCommitment();
    bridge.anchorHeight = height.value();
    return header;
  }

  private long firstStored() {
    return ReplicatedState.chainTools(home).check(_ -> {}).first();
  }

  private Json file(String name) throws IOException {
    return Json.parse(name, Files.readAllBytes(site.resolve(name + ".json")));
  }

  @Test
  void aBackupProvesTheAnchorAfterTheChainHasPrunedRunOnAndLostL1() throws Exception {
    BlockHeader anchor;
    List<Claim> ofCarol;
    try (Rollup<Long> node = start()) {
      OneMember.awaitDelivered(node, 3);
      Stream.of(CAROL, BOB, CAROL).forEach(to -> withdraw(node, to));
      anchor = confirm(node, withdraw(node, LAST));
      bridge.withdrawals = 4;
      ofCarol =
          Eventually.retry(
              "the claims",
              () -> Optional.of(node.claims(CAROL.toString(), 0)).filter(it -> it.size() == 2));
      Eventually.until(
          "pruning",
          () -> {
            node.state().engine().requestBlock();
            bridge.l1.finalizeAll();
            return firstStored() > 1;
          });
      IntStream.range(0, 8).forEach(_ -> withdraw(node, ALICE));
    }
    bridge.behave(Behavior.DEAD);
    try (Rollup<Long> node = start()) {
      IntStream.range(0, 8).forEach(_ -> withdraw(node, ALICE));
    }
    ReplicatedState.chainTools(home).backup(backup);
    bridge.behave(Behavior.CORRECT);
    bridge.isFrozen = true;
    String address = bridge.address.toString();
    List<URI> providers = List.of(bridge.url());

    // snippet:write
    ExitProofWriter.Summary written =
        ExitProofWriter.of(StateReplay.of(backup, machine), CASH)
            .bridge(address, providers)
            .write(Backend.memory(), site);
    // end:write

    BlockHeight height = new BlockHeight(bridge.anchorHeight);
    assertEquals(new ExitProofWriter.Summary(height, bridge.anchor, true, 4, 108, 109, 2), written);
    assertEquals(
        "{\"chainId\":31337,\"bridge\":\"%s\",\"height\":%s,\"anchor\":\"%s\"}"
            .formatted(address.toLowerCase(Locale.ROOT), height, bridge.anchor),
        Files.readString(site.resolve("index.json")).strip());
    assertBalance(anchor, BOB, 88, 1);
    assertBalance(anchor, ALICE, 20, 0);
    assertEquals(1, file("accounts/" + LAST).field("withdrawals").items().size());
    Json carol = file("accounts/" + CAROL);
    assertEquals("0", carol.field("gwei").text());
    assertEquals(2, carol.field("withdrawals").items().size());
    for (int i = 0; i < 2; i++) {
      Claim claim = ofCarol.get(i);
      Json each = carol.field("withdrawals").items().get(i);
      assertEquals(2 * i, each.field("index").integer());
      assertEquals("3", each.field("gwei").text());
      assertEquals(claim.withdrawal().encoded(), each.field("withdrawal").bytes());
      assertEquals(4, each.field("count").integer());
      assertEquals(
          claim.path().stream().map(it -> it.toString().substring(2)).collect(Collectors.joining()),
          each.field("path").bytes().toHex());
    }
  }

  @Test
  void dustGoesIntoFurtherFilesThatAreReadOnlyIfNeeded() throws Exception {
    bridge.l1.deposit(BOB.toString(), 300);
    bridge.l1.finalizeAll();
    BlockHeader anchor;
    try (Rollup<Long> node = start()) {
      OneMember.awaitDelivered(node, 4);
      IntStream.range(0, 25).forEach(_ -> node.state().execute(Transaction.ofUtf8("dust")).join());
      anchor = confirm(node, withdraw(node, ALICE));
    }
    write(home, CASH, bridge);
    assertBalance(anchor, ALICE, 20, 100);

    assertEquals(LongStream.range(190, 250).boxed().toList(), unpaid(it -> it >= 190 && it < 250));
    Files.delete(site.resolve("accounts/" + ALICE + "-1.json"));
    assertEquals(
        LongStream.concat(LongStream.of(250), LongStream.range(0, 99)).boxed().toList(),
        unpaid(_ -> true));
    IOException missing = assertThrows(IOException.class, () -> unpaid(it -> it > 0));
    assertTrue(missing.toString().contains("-1.json"), missing::toString);
  }

  /** Returns the indexes that a client lists for Alice. */
  private List<Long> unpaid(LongPredicate isUnpaid) throws Exception {
    ExitProofs files = ExitProofs.in(site);
    EthereumAddress owner = new EthereumAddress(ALICE.bytes());
    var listing = files.read(owner).orElseThrow();
    return files
        .largestUnpaid(owner, listing, it -> isUnpaid.test(it.withdrawal().index()))
        .stream()
        .map(it -> it.withdrawal().index())
        .toList();
  }

  private void assertBalance(BlockHeader anchor, Account owner, long gwei, int withdrawals)
      throws Exception {
    Json file = file("accounts/" + owner);
    StateProof proof = StateProof.read(new CanonicalReader(file.field("proof").bytes()));
    assertEquals(
        Optional.of(gwei), proof.verify(anchor, CASH.storeKey(owner)).map(CASH.values()::decode));
    assertEquals("" + gwei, file.field("gwei").text());
    assertEquals(withdrawals, file.field("withdrawals").items().size());
  }

  private ExitProofWriter.Summary write(Path source, Counters<Account> table, FakeBridge of)
      throws IOException {
    return ExitProofWriter.of(StateReplay.of(source, machine), table)
        .bridge(of.address.toString(), List.of(of.url()))
        .write(Backend.memory(), site);
  }

  private void assertRefused(String why, Executable job) {
    String message = String.valueOf(assertThrows(HotShotException.class, job).getMessage());
    assertTrue(message.contains(why), message);
    assertFalse(Files.exists(site));
  }

  @Test
  void nothingIsWrittenUnlessTheSourceLeadsToTheAnchor() throws IOException {
    long saved;
    try (Rollup<Long> node = start()) {
      OneMember.awaitDelivered(node, 3);
      saved = ReplicatedState.chainTools(home).backup(backup).last();
      assertRefused("has not opened", () -> write(home, CASH, bridge));
      confirm(node, withdraw(node, CAROL));
    }
    assertRefused(
        "ends at height %s, but height %s is needed".formatted(saved, bridge.anchorHeight),
        () -> write(backup, CASH, bridge));
    assertRefused(
        "another table than 'cashback'",
        () -> write(home, Counters.of("cashback", Account.class), bridge));
    try (var plain = new FakeBridge(FakeBridge.genuine(genesis));
        var foreign = new FakeBridge(FakeBridge.withExit(genesis.withChainId(1)))) {
      assertRefused("has no exit", () -> write(home, CASH, plain));
      assertRefused("belongs to genesis", () -> write(home, CASH, foreign));
    }
    Hash genuine = bridge.anchor;
    bridge.anchor = Hash.ZERO;
    assertRefused("another chain", () -> write(home, CASH, bridge));

    bridge.anchor = genuine;
    assertFalse(write(home, CASH, bridge).isFrozen());
    IOException again = assertThrows(IOException.class, () -> write(home, CASH, bridge));
    assertTrue(again.toString().contains("is not an empty directory"), again::toString);
  }
}
