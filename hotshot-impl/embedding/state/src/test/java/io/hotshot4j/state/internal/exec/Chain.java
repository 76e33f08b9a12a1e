package io.hotshot4j.state.internal.exec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.l1.L1Batch;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.internal.app.SimulatedL1Inbox;
import io.hotshot4j.state.internal.trie.SubtreeRef;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.state.internal.trie.TrieNode;
import io.hotshot4j.state.internal.wire.SignedRequest;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Executes blocks one after another, in memory. */
final class Chain {
  static final Genesis FIRST =
      Genesis.of(
          Committee.ofEqualStake(
              IntStream.range(0, 4).mapToObj(i -> Driver.signer(i).publicKey()).toList()));
  static final Genesis SECOND = new GenesisRulesAndMachineVersion(2, 1).applyTo(FIRST);
  static final Genesis THIRD = new GenesisRulesAndMachineVersion(3, 1).applyTo(FIRST);
  static final Genesis FOURTH = new GenesisRulesAndMachineVersion(4, 1).applyTo(FIRST);
  static final StateMachine<Object> NOTHING = (_, _, _) -> Outcome.done(true);
  static final long EXPIRY = MemberUpgradeOrSkipConsent.expiry(0);
  static final int WALLET = 9;
  static final Bytes BRIDGE = Bytes.ofHex("bb".repeat(20));
  private static final Verifier KEYS = Ed25519.suite(Ed25519.insecureKeyPair(0)).verifier();

  final Genesis genesis;
  final SimulatedL1Inbox inbox;
  StateMachine<Object> machine;
  Trie state;
  boolean hasMembers;

  /** How many nodes of the trie have been read. */
  long loads;

  private BlockHeight height = BlockHeight.GENESIS;

  Chain(Genesis genesis, StateMachine<Object> machine) {
    this.genesis = genesis;
    this.inbox =
        new SimulatedL1Inbox(genesis, IntStream.range(0, 4).mapToObj(Driver::signer).toList());
    this.machine = machine;
    this.state =
        BlockExecutor.genesis(machine, KEYS, genesis, this::load, Long.MAX_VALUE, (_, _) -> {});
  }

  private TrieNode load(SubtreeRef ref) {
    loads++;
    return Objects.requireNonNull(ref.unsaved());
  }

  SignedRequest signed(int client, long sequence, long expiry, String... calls) {
    List<Transaction> all = Stream.of(calls).map(Transaction::ofUtf8).toList();
    return SignedRequest.sign(genesis.domain(), Driver.signer(client), sequence, expiry, all)
        .toCompletableFuture()
        .join();
  }

  SignedRequest request(String... calls) {
    return signed(WALLET, height.value(), EXPIRY, calls);
  }

  SignedRequest declaration(int member, MemberUpgradeOrSkipConsent what) {
    return signed(member, what.sequence(ExecutionVersions.of(state)), EXPIRY);
  }

  BlockExecutor<Object> begin(BooleanSupplier isAbandoned) {
    BlockContext blockContext =
        new BlockContext(Hash.ZERO, height.next(), 1, Membership.of(genesis), new View(1));
    return new BlockExecutor<>(
        machine, KEYS, state, blockContext, List::of, hasMembers, isAbandoned);
  }

  SpeculativeState<Object> block(SignedRequest... requests) {
    BlockExecutor<Object> run = begin(() -> false);
    deliver(run);
    for (SignedRequest request : requests) {
      assertEquals(Optional.empty(), run.add(request, _ -> false));
    }
    return finish(run);
  }

  /** Executes the messages that wait in the inbox, as those of {@link #BRIDGE}. */
  void deliver(BlockExecutor<Object> run) {
    inbox
        .entry(L1ProgressTable.position(state), genesis.committee())
        .map(L1Entry::batch)
        .map(it ->
            inbox.signed(
                new L1Batch(BRIDGE, it.block(), it.first(), it.messages()), genesis.committee()))
        .ifPresent(entry -> assertEquals(Optional.empty(), run.deliver(entry)));
  }

  /** Lets all members consent to other state rules, and switches to them. */
  void switchRules(int rules) {
    for (int member = 0; member < 4; member++) {
      block(signed(member, MemberUpgradeOrSkipConsent.ofRules(rules), EXPIRY));
    }
    BlockExecutor<Object> run = begin(() -> false);
    assertEquals(Optional.empty(), run.switchRules(rules));
    finish(run);
  }

  private SpeculativeState<Object> finish(BlockExecutor<Object> run) {
    SpeculativeState<Object> layer = run.finish();
    state = layer.trie();
    height = height.next();
    assertEquals(ExecutionVersions.of(state), layer.regime());
    return layer;
  }

  List<CallResult<Object>> run(String... calls) {
    return block(request(calls)).executed().getFirst().results();
  }

  /** Runs a test as the machine's code for one call, in a block of its own. */
  void inCall(Consumer<Store> test) {
    machine =
        (store, _, _) -> {
          test.accept(store);
          return Outcome.done(true);
        };
    CallResult<Object> result = run("test").getFirst();
    if (result.status() != CallResult.Status.DONE) {
      throw new AssertionError(result.reason(), result.thrown());
    }
  }

  /** Queues a deposit for the next block. */
  void deposit(Bytes sender, long gwei, String data) {
    inbox.send(index -> new L1Message(index, sender, 0, gwei, Bytes.ofUtf8(data)));
  }

  <T> T read(Function<StateView, T> query) {
    return ReadOnlyStateView.run(state, height, 1, query);
  }

  long get(String key) {
    return read(view -> view.getLong(key));
  }
}
