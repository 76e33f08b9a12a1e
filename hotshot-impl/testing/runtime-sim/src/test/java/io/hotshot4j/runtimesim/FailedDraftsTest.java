package io.hotshot4j.runtimesim;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.runtimesim.internal.host.SimHosts;
import io.hotshot4j.runtimesim.kit.SimScheduler;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Four members whose applications build drafts that cannot be proposed. */
@Tag("slow")
class FailedDraftsTest {
  private static final long SEED = Long.getLong("rtsim.seed", 1);
  private static final int LIMIT = 10;
  private static final List<KeyPair> KEYS =
      IntStream.range(0, 4).mapToObj(Ed25519::insecureKeyPair).toList();
  private static final Genesis GENESIS =
      GenesisRulesAndMachineVersion.newest(1)
          .applyTo(Genesis.of(Committee.ofEqualStake(Ed25519.publicKeys(KEYS))))
          .withMaxTransactions(LIMIT);

  private final Set<Transaction> decided = new HashSet<>();

  private interface Builder extends Function<BuildContext, BlockDraft> {}

  private interface Scene {
    void play(SimScheduler time, HotShotNode node) throws Exception;
  }

  private Application application(Builder builder) {
    return new Application() {
      @Override
      public CompletionStage<BlockDraft> build(BuildContext context) {
        return completedStage(builder.apply(context));
      }

      @Override
      public CompletionStage<Verdict> validate(ProposedBlock block) {
        return completedStage(Verdict.accept(block.parentState()));
      }

      @Override
      public CompletionStage<Void> onDecide(DecidedBlock block) {
        decided.addAll(block.payload().transactions());
        return completedStage(null);
      }
    };
  }

  private void run(IntFunction<Builder> builders, Scene scene) {
    System.out.println("Seed " + SEED);
    Dice dice = Dice.of(SEED);
    Universe universe = new Universe(dice.split(), null);
    universe.faults.only(List.of(), dice);
    SimScheduler.run(
        universe,
        dice,
        time -> {
          SimHosts hosts = new SimHosts(universe, time, dice, KEYS);
          List<HotShotNode> nodes = new ArrayList<>();
          for (int i = 0; i < KEYS.size(); i++) {
            KeyPair key = KEYS.get(i);
            Application application = application(builders.apply(i));
            hosts
                .get(i)
                .markNewKey()
                .start(boot ->
                    boot.node().key(key).genesis(GENESIS).application(_ -> application).start())
                .ifPresent(node -> nodes.add(node.engine()));
          }
          time.sleep(ofSeconds(3));
          scene.play(time, nodes.getFirst());
        });
  }

  private static List<Transaction> numbered(String name, int count) {
    return IntStream.range(0, count).mapToObj(i -> Transaction.ofUtf8(name + i)).toList();
  }

  /** Returns a draft of the pending transactions and so many more. */
  private static BlockDraft adding(int count, BuildContext context) {
    List<Transaction> own = numbered("view " + context.view() + ", own ", count);
    return BlockDraft.of(
        Payload.of(Stream.concat(own.stream(), context.pending().stream()).toList()),
        context.parentState());
  }

  private void decide(SimScheduler time, HotShotNode node, List<Transaction> transactions)
      throws Exception {
    var _ = node.submitAll(transactions);
    assertTrue(time.until(() -> decided.containsAll(transactions), ofMillis(50), ofSeconds(3)));
  }

  @Test
  void aBurstIsDecidedAlthoughEachDraftAddsATransaction() {
    run(
        _ -> context -> adding(context.pending().isEmpty() ? 0 : 1, context),
        (time, node) -> decide(time, node, numbered("burst ", 10 * LIMIT)));
  }

  @Test
  void transactionsThatNeverFitHoldUpNoOthersAndCauseFewBlocks() {
    List<Transaction> large = numbered("large ", 3);
    run(
        _ ->
            context ->
                adding(context.pending().stream().anyMatch(large::contains) ? LIMIT : 0, context),
        (time, node) -> {
          var _ = node.submitAll(large);
          decide(time, node, numbered("burst ", 3 * LIMIT));
          time.sleep(ofSeconds(2));
          long height = node.status().decidedHeight().value();
          time.sleep(ofSeconds(10));
          assertEquals(height, node.status().decidedHeight().value());
          decide(time, node, numbered("later ", 1));
        });
  }

  private static BlockDraft failing(String how, BuildContext context) {
    Bytes tooLong = Bytes.wrap(new byte[BlockHeader.MAX_APPLICATION_BYTES + 1]);
    return switch (how) {
      case "payload" -> adding(LIMIT + 1, context);
      case "header" -> new BlockDraft(Payload.EMPTY, context.parentState().commitment(), tooLong);
      default -> throw new IllegalStateException("no block");
    };
  }

  @ParameterizedTest
  @ValueSource(strings = {"payload", "header", "exception"})
  void emptyBlocksInPlaceOfFailedDraftsArePaced(String how) {
    run(
        _ -> context -> failing(how, context),
        (time, node) -> {
          long before = node.status().decidedHeight().value();
          for (Transaction each : numbered("load ", 200)) {
            var _ = node.submit(each);
            time.sleep(ofMillis(10));
          }
          long blocks = node.status().decidedHeight().value() - before;
          assertTrue(blocks >= 4 && blocks <= 9, blocks + " blocks in 2 s");
        });
  }

  @Test
  void oneLeaderWhoseDraftsFailDoesNotSlowTheOthers() {
    run(
        member -> context -> member == 3 ? failing("exception", context) : adding(0, context),
        (time, node) -> decide(time, node, numbered("burst ", 45 * LIMIT)));
  }
}
