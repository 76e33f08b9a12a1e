package io.hotshot4j.examples.evmnode.kinds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.engine.scripted.ScriptedClient;
import io.hotshot4j.engine.scripted.Setup;
import io.hotshot4j.l1.L1Batch;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.L1Source;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * A chain with an activation, deposits, an empty block, a change of members and a snapshot. At each
 * stage, a voter that does not read L1 is offered every {@link Forgery}. It is deterministic.
 */
final class Scenario implements AutoCloseable {
  private static final List<KeyPair> KEYS =
      IntStream.range(0, 5).mapToObj(Ed25519::insecureKeyPair).toList();
  private static final List<Seat> SEATS = KEYS.stream().map(Seat::of).toList();
  private static final List<Signer> SIGNERS = KEYS.stream().<Signer>map(Ed25519::signer).toList();

  /** Is given each forgery, and can ask for the voter's verdict any number of times. */
  interface Observer {
    void onForgery(String stage, Forgery forgery, Supplier<Verdict> verdict);
  }

  private final Kind kind;
  private final Observer observer;
  private final List<String> record = new ArrayList<>();
  private final Optional<ScriptedClient> leadersClient;
  private final Optional<ScriptedClient> votersClient;
  private final Replica.Shared chain;
  private final Replica leader;
  private final AtomicLong view = new AtomicLong();
  private Replica voter;
  private Block tip;
  private Optional<L1Position> position = Optional.empty();
  private Optional<NextEpoch> end = Optional.empty();
  private volatile Optional<L1Entry> offered = Optional.empty();

  private Scenario(Kind kind, Observer observer) throws Exception {
    this.kind = kind;
    this.observer = observer;
    Optional<Setup> setup = Optional.of(Setup.cancun()).filter(_ -> kind == Kind.EVM);
    leadersClient = setup.map(ScriptedClient::start);
    votersClient = setup.map(ScriptedClient::start);
    // The recorded chains have these versions, on which all their hashes depend.
    Genesis plain =
        Genesis.of(new Roster(SEATS.subList(0, 4)).committee())
            .withProtocolVersion(SigningDomain.FIRST_VERSION);
    Genesis genesis =
        switch (kind) {
          case SEQUENCER -> plain;
          case EVM -> plain.withInitialState(leadersClient.orElseThrow().genesisHash());
          case STATE -> new GenesisRulesAndMachineVersion(2, 1).applyTo(plain);
        };
    chain =
        new Replica.Shared(
            kind,
            genesis,
            new Epochs(genesis, Ed25519.quorumScheme()),
            () -> Instant.ofEpochSecond(Setup.GENESIS_TIME + view.get()));
    tip = genesis.block();
    leader = new Replica(chain, (_, _) -> offered, leadersClient);
    voter = new Replica(chain, L1Source.NONE, votersClient);
  }

  /** Runs the chain, and returns a line for each block, snapshot and verdict. */
  static List<String> run(Kind kind, Observer observer) throws Exception {
    try (Scenario scenario = new Scenario(kind, observer)) {
      scenario.play();
      return scenario.record;
    }
  }

  private void play() throws Exception {
    decide("inactive", build());
    forge("before the activation", decided());
    deliver("activation", 5, 0);
    deliver("deposits", 6, 16);

    L1Position after = offer(6, 2);
    DecidedBlock undecided = build();
    StateRef state = accept(voter, undecided);
    lead("more deposits", undecided);
    position = Optional.of(after);
    forge("on an undecided parent", state);
    voter.decide(undecided);

    view.incrementAndGet();
    decide("empty", block(BlockDraft.of(Payload.EMPTY, decided())));
    forge("after an empty block", decided());

    changeMembers();
    forge("in the next epoch", decided());

    DecidedBlock at = deliver("deposit with new members", 8, 1);
    List<Bytes> snapshot = voter.snapshot(at);
    record.add("snapshot " + snapshot.stream().map(Scenario::digest).toList());
    voter.close();
    voter = new Replica(chain, L1Source.NONE, votersClient);
    voter.restore(at, snapshot);
    forge("after a snapshot", decided());
    deliver("deposit after the snapshot", 9, 1);
  }

  private void changeMembers() {
    Membership in = chain.epochs().latest();
    Roster next = new Roster(SEATS.subList(1, 5));
    Change change =
        new Change(
            in.domain(),
            in.epoch(),
            in.committee(),
            1,
            Instant.parse("3000-01-01T00:00:00Z"),
            next);
    for (Signer signer : quorum(true)) {
      change = change.approvedBy(signer);
    }
    assertTrue(leader.members.submit(change));
    deliver("change and deposit", 7, 1);
    assertEquals(Optional.of(next.committee()), voter.application.committee(decided()));
    end = Optional.of(NextEpoch.of(in.protocolVersion(), next.committee()));
    forge("at the end of the epoch", decided());
    offer(8, 1); // The leader must leave it out.
    decide("end", build());
    end = Optional.empty();
  }

  private List<Signer> quorum(boolean isCurrent) {
    int first = chain.epochs().latest().epoch().equals(Epoch.FIRST) == isCurrent ? 0 : 1;
    return SIGNERS.subList(first, first + 3);
  }

  private L1Position offer(long number, int deposits) {
    long first = position.map(L1Position::next).orElse(0L);
    Bytes to = Bytes.ofHex("a1".repeat(20));
    List<L1Message> messages =
        LongStream.range(first, first + deposits)
            .mapToObj(index -> new L1Message(index, to, index % 3, 1 + index, to))
            .toList();
    L1Batch batch = new L1Batch(Forgery.INBOX, Forgery.block(number), first, messages);
    offered = Optional.of(Forgery.signed(batch, chain.genesis(), quorum(true)));
    return batch.position();
  }

  private DecidedBlock deliver(String name, long number, int deposits) {
    position = Optional.of(offer(number, deposits));
    DecidedBlock block = build();
    decide(name, block);
    return block;
  }

  private StateRef decided() {
    return StateRef.of(tip.header().stateCommitment());
  }

  private DecidedBlock build() {
    View next = new View(view.addAndGet(3));
    var context =
        new BuildContext(next, tip, decided(), List.of(), 100, 1 << 20, Duration.ofMinutes(10));
    var stamp = BlockStamp.of(chain.clock().millis(), chain.epochs().latest().leader(next), end);
    BlockDraft draft = Replica.join(leader.application.build(context, stamp));
    offered = Optional.empty();
    return block(draft);
  }

  private DecidedBlock block(BlockDraft draft) {
    Payload payload = draft.payload();
    var header =
        new BlockHeader(
            leader.application.commit(payload),
            payload.encoded().length(),
            payload.transactions().size(),
            Hash.ZERO,
            chain.clock().millis(),
            draft.stateCommitment(),
            draft.header());
    Epoch epoch = chain.epochs().latest().epoch();
    Block block =
        Block.extending(
            tip.leaf(), new View(view.get()), epoch, end.map(header::ending).orElse(header));
    Leaf child =
        Block.extending(block.leaf(), block.view().next(), epoch, BlockHeader.closing()).leaf();
    var certificate =
        new QuorumCertificate(
            child.commitment(), child.view(), epoch, SignerSet.of(0), Bytes.EMPTY);
    return new DecidedBlock(
        block, payload, new CommitProof(List.of(block.leaf()), child, certificate));
  }

  private StateRef accept(Replica node, DecidedBlock block) {
    Verdict verdict = node.validate(block, decided());
    StateRef state = assertInstanceOf(Verdict.Accepted.class, verdict, verdict::toString).state();
    assertEquals(block.block().header().stateCommitment(), state.commitment());
    return state;
  }

  private void decide(String name, DecidedBlock block) {
    accept(voter, block);
    lead(name, block);
    voter.decide(block);
  }

  private void lead(String name, DecidedBlock block) {
    accept(leader, block);
    tip = block.block();
    EpochEnd.of(tip, block.proof()).ifPresent(chain.epochs()::addVerified);
    leader.decide(block);
    record.add("block %s, %s: %s".formatted(tip.height(), name, tip.commitment()));
    record.add(
        "  header data %s, payload %s"
            .formatted(digest(tip.header().application()), digest(block.payload().encoded())));
  }

  private void forge(String stage, StateRef parent) {
    DecidedBlock honest = build();
    BlockHeader header = honest.block().header();
    record.add("proposals " + stage);
    for (Forgery forgery :
        Forgery.after(position, end.isPresent(), chain.genesis(), quorum(true), quorum(false))) {
      if (kind == Kind.STATE && forgery.rule().equals(Forgery.HEADER)) {
        continue;
      }
      List<Transaction> all = new ArrayList<>(honest.payload().transactions());
      forgery.entries().stream().map(kind::transaction).forEach(all::add);
      Bytes data = kind.header(header.application(), end.isPresent(), forgery.position());
      DecidedBlock block = block(new BlockDraft(Payload.of(all), header.stateCommitment(), data));
      Supplier<Verdict> verdict = () -> voter.validate(block, parent);
      String outcome =
          verdict.get() instanceof Verdict.Accepted accepted
              ? "state " + brief(accepted.state().commitment())
              : "rejected";
      record.add(
          "  %s %s: %s".formatted(brief(block.block().commitment()), forgery.name(), outcome));
      observer.onForgery(stage, forgery, verdict);
    }
  }

  private static String digest(Bytes bytes) {
    return bytes.length() + " bytes " + brief(new CanonicalWriter(64).raw(bytes).sha256());
  }

  private static String brief(Hash hash) {
    return Bytes.wrap(hash.toByteArray()).slice(0, 8).toHex();
  }

  @Override
  public void close() {
    leader.close();
    voter.close();
    leadersClient.ifPresent(ScriptedClient::close);
    votersClient.ifPresent(ScriptedClient::close);
  }
}
