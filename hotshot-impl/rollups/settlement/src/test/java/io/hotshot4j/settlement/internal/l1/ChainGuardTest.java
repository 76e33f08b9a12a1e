package io.hotshot4j.settlement.internal.l1;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.Batches;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.L1Batch;
import io.hotshot4j.l1.L1Block;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.settlement.internal.l1.LightClientContract.Newest;
import io.hotshot4j.settlement.internal.signing.Certificates;
import io.hotshot4j.settlement.internal.signing.OwnChain;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node has decided 5 of a chain's 9 blocks. */
class ChainGuardTest implements SettledHeights.Source {
  private static final Newest NONE = new Newest(1, 0, 0, Hash.ZERO);
  private static final Hash OTHER = Hash.parse("0x" + "22".repeat(32));

  private final SampleChain sample = new SampleChain();
  private final List<Block> blocks = new ArrayList<>(List.of(SampleChain.GENESIS.block()));
  private final Provider first = new Provider();
  private final Provider second = new Provider();
  private final Scheduler time = proxy(Scheduler.class, this::clock);
  private ChainGuard guard = new ChainGuard();
  private long millis = 1_000_000;
  private long decided = 5;
  private long lowest;
  private int restarts;
  private Optional<EthereumAddress> lightClient = Optional.of(EthereumAddress.ZERO);
  @TempDir private Path home;

  ChainGuardTest() {
    for (int height = 1; height <= 9; height++) {
      Block parent = blocks.get(height - 1);
      var header =
          new BlockHeader(Hash.ZERO, 0, 0, Hash.ZERO, 10L * height, Hash.ZERO, Bytes.EMPTY);
      blocks.add(Block.extending(parent.leaf(), parent.view().next(), Epoch.FIRST, header));
    }
  }

  private static Newest at(long height) {
    return new Newest(1, height, 10 * height, Hash.ZERO);
  }

  @Test
  void aNodeThatHasSignedForAnAdaptorNeedsItsLightClient() throws IOException {
    start(true, false);
    guard.recordSignedState();
    assertEquals(Optional.empty(), guard.reason(), "a request holds no running node");
    start(false, false);
    assertEquals(Optional.empty(), guard.reason());
    start(true, false);
    assertTrue(guard.reason().orElseThrow().contains("signed-states"));
    lightClient = Optional.empty();
    assertHeld(start(true, true), "that writer's light client");
    lightClient = Optional.of(EthereumAddress.ZERO);
    first.latest = at(7);
    GuardRounds rounds = start(true, true);
    assertHeld(rounds, "height 7");
    decided = 7;
    assertReleased(rounds);
  }

  @Test
  void aForcedNodeWaitsForTheHighestStateThatAnyProviderHasShown() {
    GuardRounds rounds = start(true, true);
    second.latest = at(7);
    assertHeld(rounds, "restore a newer backup");
    second.latest = NONE;
    assertHeld(rounds, "height 7");
    assertEquals(Map.of(), guard.rootsAfterHold());
    assertEquals(Long.MAX_VALUE, guard.restoredHeight().orElseThrow());
    decided = 7;
    assertReleased(rounds);
    assertEquals(Map.of(new BlockHeight(7), Hash.ZERO), guard.rootsAfterHold());
    assertEquals(7, guard.restoredHeight().orElseThrow());
  }

  @Test
  void aLostStateThatIsPostedBeforeTheFirstNewBlockRenewsTheHold() {
    GuardRounds rounds = start(true, true);
    assertReleased(rounds);
    second.latest = at(7);
    assertHeld(rounds, "height 7");
    assertEquals(1, restarts);

    rounds = start(false, true);
    assertHeld(rounds, "height 7");
    decided = 7;
    assertReleased(rounds);
    decided = 8;
    second.latest = at(9);
    assertFalse(rounds.run());
    assertEquals(1, restarts);
  }

  @Test
  void oneProviderMustBeCurrentAndOfThisNetwork() {
    GuardRounds rounds = start(true, true);
    first.lags = true;
    second.genesis = OTHER;
    assertHeld(rounds, "has no L1 block from after");
    first.lags = false;
    first.block = Hash.ZERO;
    assertHeld(rounds, "serves another L1");
    first.block = OTHER;
    assertReleased(rounds);
  }

  @Test
  void aStateInThePoolCountsAndMayBeThatOfTheLock() {
    GuardRounds rounds = start(true, true);
    first.unmined = 1;
    assertHeld(rounds, "in the pool");
    first.unmined = 0;
    first.pending = Optional.of(at(6));
    assertHeld(rounds, "height 6");
    first.latest = at(6);
    guard.reason(List.of(blocks.get(6)));
    assertReleased(rounds);
  }

  @Test
  void aLightClientOfALaterEpochShowsMissingBlocks() {
    first.latest = new Newest(2, 0, 0, Hash.ZERO);
    second.latest = first.latest;
    assertHeld(start(true, true), "begins in epoch 2");
  }

  @Test
  void onlyAForcedNodeThatHasEverReadL1StartsHeld() {
    start(true, false);
    assertEquals(Optional.empty(), guard.reason());
    start(false, true);
    assertEquals(Optional.empty(), guard.reason());
    start(true, false);
    assertTrue(guard.reason().orElseThrow().contains("L1 options"));
  }

  @Test
  void aChainThatBeganAgainSignsNoStatesButALaterLieChangesNothing() {
    assertReleased(start(false, true));
    first.latest = new Newest(1, 7, 1, OTHER);
    second.latest = first.latest;
    assertReleased(start(false, true));
    decided = 0;
    GuardRounds rounds = start(false, true);
    decided = 1;
    assertHeld(rounds, "second chain");
    start(false, false);
    assertTrue(guard.reason().isPresent());
  }

  @Test
  void aLieStopsNoVotesAndOneCurrentProviderEndsItsEffect() {
    first.latest = new Newest(1, 3, 30, OTHER);
    second.genesis = OTHER;
    assertHeld(start(false, true), "second chain");
    assertEquals(0, restarts);
    GuardRounds rounds = start(false, true);
    assertEquals(Optional.empty(), guard.atStart(false, new BlockHeight(decided)));
    second.genesis = first.genesis;
    second.lags = true;
    assertHeld(rounds, "second chain");
    second.lags = false;
    second.latest = at(3);
    assertReleased(rounds);
    start(false, false);
    assertEquals(Optional.empty(), guard.reason());
  }

  @Test
  void aForcedNodeThatConnectsOnlyAfterItsStartIsHeldFromThen() {
    GuardRounds rounds = start(true, false);
    guard.connect();
    assertTrue(guard.reason().isPresent());
    first.latest = at(6);
    assertHeld(rounds, "height 6");
    assertEquals(1, restarts);
    assertHeld(start(false, true), "height 6");
    assertTrue(guard.reason(List.of()).isPresent());
    assertEquals(1, restarts);
  }

  @Test
  void aWriterRemembersAConflictThroughPruningRestartsAndLag() throws Exception {
    start(false, true);
    first.latest = new Newest(1, 3, 30, OTHER);
    assertNotPosted("has another chain");
    lowest = 5;
    start(false, true);
    assertNotPosted("pruned another block");
    first.latest = at(2);
    first.lags = true;
    assertNotPosted("has no L1 block from after");
    first.lags = false;
    assertTrue(post().isPresent());
    first.latest = new Newest(1, 2, 51, OTHER);
    assertNotPosted("time 50 at height 5");
  }

  private void assertNotPosted(String why) {
    String message = assertThrows(IOException.class, this::post).toString();
    assertTrue(message.contains(why), message);
  }

  private Optional<Batches.Batch> post() throws IOException, InterruptedException {
    Certificates signed = proxy(Certificates.class, _ -> new AbiWriter());
    return new StateUpdates(time, this, () -> signed, Optional.empty())
        .next(new Contract(first, EthereumAddress.ZERO));
  }

  private void assertHeld(GuardRounds rounds, String why) {
    assertTrue(rounds.run());
    assertTrue(guard.reason().orElseThrow().contains(why), guard.reason()::toString);
  }

  private void assertReleased(GuardRounds rounds) {
    boolean goesOn = rounds.run();
    assertEquals(Optional.empty(), guard.reason());
    assertEquals(guard.restoredHeight().isPresent(), goesOn, "it reads on only after a hold");
  }

  private GuardRounds start(boolean isForced, boolean hasL1) {
    L1Client l1 = new L1Client(List.of(first, second), time);
    guard = new ChainGuard();
    guard.open(
        (NodeRun)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {NodeRun.class},
                (_, method, given) ->
                    switch (method.getName()) {
                      case "file" -> Optional.of(home.resolve((String) given[0]));
                      case "find" -> Optional.of(l1).filter(_ -> hasL1);
                      default -> restarts++;
                    }));
    guard.atStart(isForced, new BlockHeight(decided));
    Sender payer = Sender.wallet(l1, Payer.of("%064x".formatted(1)));
    return new GuardRounds(
        guard,
        l1,
        new GuardRounds.Contracts(
            lightClient,
            Optional.empty(),
            Optional.of(payer),
            false,
            () ->
                Optional.of(
                    new L1Batch(
                            EthereumAddress.ZERO.bytes(), new L1Block(1, OTHER, 0), 0, List.of())
                        .position())),
        this);
  }

  @Override
  public OwnChain chain() {
    return new OwnChain(
        sample.epochs(),
        () -> decided,
        height ->
            Optional.of(blocks.get((int) height))
                .filter(_ -> height >= lowest && height <= decided),
        _ -> Optional.empty(),
        _ -> Optional.of(Hash.ZERO),
        _ -> Optional.empty());
  }

  @Override
  public Comparison comparison() {
    return Comparison.of(chain(), guard.known(), millis);
  }

  private Object clock(String method) {
    millis += method.equals("sleep") ? 1000 : 0;
    return switch (method) {
      case "random" -> new Random(1);
      case "nanoTime" -> millis * 1_000_000;
      default -> millis;
    };
  }

  private static <T> T proxy(Class<T> type, Function<String, Object> answers) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, _) -> answers.apply(method.getName())));
  }

  private final class Provider implements Rpc {
    Hash genesis = SampleChain.GENESIS.hash();
    Newest latest = NONE;
    Optional<Newest> pending = Optional.empty();
    Hash block = OTHER;
    long unmined;
    boolean lags;

    @Override
    public Json call(String method, @Nullable Object... parameters) {
      String request = Arrays.toString(parameters);
      boolean isPending = request.contains("pending");
      Newest state = pending.filter(_ -> isPending).orElse(latest);
      AbiWriter words =
          request.contains(AbiWriter.selector("newest()").toHex())
              ? new AbiWriter()
                  .number(state.epoch())
                  .number(state.height())
                  .number(state.timestampMillis())
                  .word(state.blocks())
              : new AbiWriter().word(genesis);
      Object result =
          switch (method) {
            case "eth_call" -> "0x" + words.toBytes().toHex();
            case "eth_getTransactionCount" -> Json.quantity(isPending ? unmined : 0);
            case "eth_getBlockByNumber" ->
                Map.of(
                    "number",
                    "0x1",
                    "hash",
                    block.toString(),
                    "timestamp",
                    Json.quantity(lags ? 999 : millis / 1000 + 1));
            default -> "0x1";
          };
      try {
        return Json.parse(method, Json.write(result));
      } catch (IOException e) {
        throw new AssertionError(e);
      }
    }

    @Override
    public URI server() {
      return URI.create("http://127.0.0.1:1");
    }
  }
}
