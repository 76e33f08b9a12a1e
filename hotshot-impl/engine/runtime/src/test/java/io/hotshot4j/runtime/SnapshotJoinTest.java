package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.ForkException;
import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.Termination;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.runtime.internal.record.SnapshotWithBlockRecord;
import io.hotshot4j.storage.FileStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** C-20: an observer begins where the members' snapshot is, whatever some of them do to it. */
@Execution(ExecutionMode.CONCURRENT)
class SnapshotJoinTest {
  private static final int OBSERVER = 4;

  /** A member, and up to where it has blocks. */
  private static final int AWAY = 3;

  private static final int LEFT = 40;
  private static final int LENGTH = 100;
  private static final int ANCHOR = 50;
  private static final int HIGHER = 90;
  private static final int CHUNK_BYTES = SnapshotResponse.MAX_CHUNK_BYTES;

  @TempDir Path directory;
  private final TestNetwork network = TestNetwork.of(4);
  private final List<Tally.State> states = new ArrayList<>(List.of(Tally.State.EMPTY));
  private final History history = history(3, "true", states);
  private final List<ScriptedPeer<SnapshotRequest>> liars = new ArrayList<>();

  private History history(int signers, String flavour, List<Tally.State> into) {
    return new History(
        network.genesis,
        network.keys,
        signers,
        LENGTH,
        flavour,
        payload -> {
          into.add(into.getLast().after(payload));
          return into.getLast().commitment();
        });
  }

  @AfterEach
  void close() {
    network.close();
    liars.forEach(ScriptedPeer::close);
  }

  private ConsensusStorage storage(int index) throws IOException {
    return FileStorage.open(directory.resolve("node-" + index));
  }

  /** A member that has forgotten what is below its snapshot. */
  private void startMember(int member) throws IOException {
    prepareMember(member);
    start(member, applied(), storage(member));
  }

  private void prepareMember(int member) throws IOException {
    history.writeTo(storage(member), member, LENGTH);
    ConsensusStorage storage = storage(member);
    storage.recover();
    Block block = history.block(ANCHOR);
    Bytes state = states.get(ANCHOR).snapshot();
    storage.keepSnapshot(
        SnapshotWithBlockRecord.of(block, history.proof(ANCHOR), history.payload(ANCHOR), state)
            .encoded());
    storage.prune(block.view(), block.height());
    storage.close();
  }

  private Tally applied() {
    Tally tally = new Tally();
    tally.state = states.get(LENGTH);
    tally.height = LENGTH;
    return tally;
  }

  private HotShotNode start(int index, Tally tally, ConsensusStorage storage) {
    HotShotNode node = network.builder(index).application(tally).storage(storage).start();
    network.nodes.put(index, node);
    return node;
  }

  private ScriptedPeer<SnapshotRequest> liar(
      int member, Function<SnapshotRequest, Optional<SnapshotResponse>> answer) {
    ScriptedPeer<SnapshotRequest> liar =
        new ScriptedPeer<>(network, member, SnapshotRequest.class, answer);
    liars.add(liar);
    return liar;
  }

  private void assertJoined(Tally tally) {
    Await.until(() -> "height " + tally.height, () -> tally.height == LENGTH);
    assertEquals(states.get(LENGTH), tally.state);
    assertEquals(ANCHOR, tally.restoredAt);
    HotShotNode node = network.node(OBSERVER);
    assertTrue(node.decided(new BlockHeight(ANCHOR - 1)).isEmpty());
    for (int height = ANCHOR; height <= LENGTH; height++) {
      assertEquals(
          history.block(height), node.decided(new BlockHeight(height)).orElseThrow().block());
    }
  }

  @Test
  void aDatabaseIsAskedForItsStateAgainAfterARestore() throws IOException {
    class Restorable extends DivergenceAtStartTest.Database implements SnapshotApplication {
      Restorable() {
        super(new Tally());
      }

      @Override
      public CompletionStage<Bytes> snapshot(DecidedBlock at) {
        return tally.snapshot(at);
      }

      @Override
      public Optional<Hash> snapshotCommitment(Block at, Bytes snapshot) throws DecodeException {
        return tally.snapshotCommitment(at, snapshot);
      }

      @Override
      public CompletionStage<Hash> restore(Block at, Bytes snapshot) {
        return tally.restore(at, snapshot);
      }
    }
    prepareMember(0);
    var database = new Restorable();
    database.tally.height = LEFT;
    database.tally.state = states.get(LEFT);
    network.builder(0).application(database).storage(storage(0)).start().close();
    assertEquals(ANCHOR, database.tally.restoredAt);
    assertEquals(2, database.reporter.get());
  }

  enum Lie {
    FORGED_PROOF,
    PROOF_OF_ANOTHER,
    TOO_LONG,
    ABOVE_THE_LIMITS,
    WRONG_CHUNK,
    WRONG_PAYLOAD,
    WRONG_STATE,
    NO_STATE,
    STOPS_HALF_WAY,
    SILENT
  }

  /** B-41: what a liar offers is higher than what is true, so it is tried first. */
  @ParameterizedTest
  @EnumSource(Lie.class)
  @Tag("slow")
  void b41LiarsAreLeftForTheNext(Lie lie) throws IOException {
    startMember(0);
    startMember(1);
    liar(2, _ -> Optional.of(SnapshotResponse.NONE));
    Answers answers = answers(lie);
    ScriptedPeer<SnapshotRequest> liar = liar(3, answers);
    Tally tally = new RejectingLate();
    start(OBSERVER, tally, storage(OBSERVER));
    assertJoined(tally);
    assertTrue(liar.asked > 0, "it was asked");
    boolean isTried = lie == Lie.WRONG_STATE || lie == Lie.NO_STATE;
    assertEquals(isTried ? 2 : 1, tally.restores.get());
    boolean isAskedForMore =
        switch (lie) {
          case FORGED_PROOF, PROOF_OF_ANOTHER, TOO_LONG, ABOVE_THE_LIMITS, SILENT -> false;
          default -> true;
        };
    assertEquals(isAskedForMore, answers.chunks > 0);
  }

  /** The restore would reject it too, but only after it has replaced the stored snapshot. */
  @Test
  @Tag("slow")
  void aFalseSnapshotIsRejectedBeforeItIsStored() throws IOException {
    startMember(0);
    startMember(1);
    liar(2, _ -> Optional.of(SnapshotResponse.NONE));
    Answers answers = answers(Lie.WRONG_STATE);
    liar(3, answers);
    Tally tally = new Tally();
    start(OBSERVER, tally, storage(OBSERVER));
    assertJoined(tally);
    assertTrue(answers.chunks > 0, "it was downloaded");
    assertEquals(1, tally.restores.get());
  }

  /** Finds a false snapshot only when it is to restore it. */
  private static final class RejectingLate extends Tally {
    @Override
    public Optional<Hash> snapshotCommitment(Block at, Bytes snapshot) {
      return Optional.of(at.header().stateCommitment());
    }
  }

  private Answers answers(Lie lie) {
    List<Tally.State> forgedStates = new ArrayList<>(List.of(Tally.State.EMPTY));
    History source = lie == Lie.FORGED_PROOF ? history(2, "forged", forgedStates) : history;
    List<Tally.State> of = lie == Lie.FORGED_PROOF ? forgedStates : states;
    Bytes state =
        switch (lie) {
          case WRONG_STATE -> of.get(HIGHER - 1).snapshot();
          case NO_STATE -> Bytes.ofUtf8("no state");
          default -> of.get(HIGHER).snapshot();
        };
    int payload = lie == Lie.WRONG_PAYLOAD ? HIGHER - 1 : HIGHER;
    CommitProof proof = source.proof(lie == Lie.PROOF_OF_ANOTHER ? HIGHER - 1 : HIGHER);
    Bytes content =
        SnapshotWithBlockRecord.of(source.block(HIGHER), proof, source.payload(payload), state)
            .content();
    int length = lie == Lie.TOO_LONG ? Integer.MAX_VALUE : content.length();
    Block block = source.block(HIGHER);
    if (lie == Lie.ABOVE_THE_LIMITS) {
      block = withTooManyTransactions(block);
      proof = history.proof(block);
    }
    return new Answers(
        lie, new SnapshotResponse.Offer(block, proof, length, Sha256.hash(content)), content);
  }

  private Block withTooManyTransactions(Block block) {
    int count = network.genesis.maxTransactions() + 1;
    BlockHeader header = block.header();
    return Block.extending(
        history.block(HIGHER - 1).leaf(),
        block.view(),
        block.leaf().epoch(),
        new BlockHeader(
            header.payloadCommitment(),
            8 * count,
            count,
            header.vidCommitment(),
            header.timestampMillis(),
            header.stateCommitment(),
            header.application()));
  }

  private static final class Answers
      implements Function<SnapshotRequest, Optional<SnapshotResponse>> {
    private final Lie lie;
    private final SnapshotResponse.Offer offer;
    private final Bytes content;
    volatile int chunks;

    Answers(Lie lie, SnapshotResponse.Offer offer, Bytes content) {
      this.lie = lie;
      this.offer = offer;
      this.content = content;
    }

    @Override
    public Optional<SnapshotResponse> apply(SnapshotRequest request) {
      if (lie == Lie.SILENT) {
        return Optional.empty();
      }
      if (request.isForOffer()) {
        return Optional.of(new SnapshotResponse(Optional.of(offer), 0, Bytes.EMPTY));
      }
      chunks++;
      if (lie == Lie.STOPS_HALF_WAY && request.chunk() > 0) {
        return Optional.empty();
      }
      int from = request.chunk() * CHUNK_BYTES;
      Bytes chunk = content.slice(from, Math.min(CHUNK_BYTES, content.length() - from));
      if (lie == Lie.WRONG_CHUNK) {
        byte[] bytes = chunk.toByteArray();
        bytes[bytes.length / 2] ^= 1;
        chunk = Bytes.wrap(bytes);
      }
      return Optional.of(new SnapshotResponse(Optional.of(offer), request.chunk(), chunk));
    }
  }

  /** Nobody has anything: it begins with genesis, as ever, and the next start finds a snapshot. */
  @Test
  @Tag("slow")
  void c21WithoutASnapshotItBeginsWithGenesisAndAsksAgainAtTheNextStart() throws IOException {
    for (int member = 0; member < 4; member++) {
      liar(member, _ -> Optional.of(SnapshotResponse.NONE));
    }
    Tally tally = new Tally();
    HotShotNode node = start(OBSERVER, tally, storage(OBSERVER));
    assertEquals(BlockHeight.GENESIS, node.status().decidedHeight());
    assertEquals(0, tally.restores.get());
    network.stop(OBSERVER);
    liars.forEach(ScriptedPeer::close);
    liars.clear();
    startMember(0);
    liar(1, _ -> Optional.of(SnapshotResponse.NONE));
    liar(2, _ -> Optional.of(SnapshotResponse.NONE));
    liar(3, _ -> Optional.of(SnapshotResponse.NONE));
    start(OBSERVER, tally, storage(OBSERVER));
    assertJoined(tally);
  }

  /** C-10: the application has the state, and the chain that belongs to it was never written. */
  @Test
  void c10ACrashBeforeTheChainBeginsIsMadeGoodEvenWithoutPeers() throws IOException {
    startMember(0);
    for (int member = 1; member < 4; member++) {
      liar(member, _ -> Optional.of(SnapshotResponse.NONE));
    }
    Tally tally = new Tally();
    DyingStorage dying = new DyingStorage(storage(OBSERVER));
    HotShotException refusal =
        assertThrows(HotShotException.class, () -> start(OBSERVER, tally, dying));
    assertTrue(String.valueOf(refusal.getMessage()).contains("power"), refusal::toString);
    assertEquals(ANCHOR, tally.height);

    network.stop(0);
    liar(0, _ -> Optional.of(SnapshotResponse.NONE));
    HotShotNode node = start(OBSERVER, tally, storage(OBSERVER));
    assertEquals(new BlockHeight(ANCHOR), node.status().decidedHeight());
    assertEquals(2, tally.restores.get());
    assertEquals(states.get(ANCHOR), tally.state);
  }

  /** A storage that takes no more writes once the application has been restored. */
  private ConsensusStorage dyingAfter(Tally tally) throws IOException {
    return new ForwardingStorage(new DyingStorage(storage(OBSERVER))) {
      @Override
      public void keepSnapshot(Bytes snapshot) throws IOException {
        if (tally.restores.get() > 0) {
          throw new IOException("the power has failed");
        }
        super.keepSnapshot(snapshot);
      }
    };
  }

  @Test
  @Tag("slow")
  void aCrashRightAfterTheFirstRestoreNeedsNoPeer() throws IOException {
    startMember(0);
    for (int member = 1; member < 4; member++) {
      liar(member, _ -> Optional.of(SnapshotResponse.NONE));
    }
    Tally tally = new Tally();
    assertThrows(HotShotException.class, () -> start(OBSERVER, tally, dyingAfter(tally)));
    assertEquals(ANCHOR, tally.height);

    network.stop(0);
    ScriptedPeer<SnapshotRequest> silent = liar(0, _ -> Optional.empty());
    HotShotNode node = start(OBSERVER, tally, storage(OBSERVER));
    assertEquals(new BlockHeight(ANCHOR), node.status().decidedHeight());
    assertEquals(states.get(ANCHOR), tally.state);
    assertEquals(0, silent.asked);
  }

  @Test
  @Tag("slow")
  void aFalseSnapshotThatACrashLeftHidesNoLowerOne() throws IOException {
    startMember(0);
    for (int member = 1; member < 4; member++) {
      liar(member, _ -> Optional.of(SnapshotResponse.NONE));
    }
    try (ConsensusStorage storage = storage(OBSERVER)) {
      storage.recover();
      Bytes state = states.get(HIGHER - 1).snapshot();
      storage.keepSnapshot(
          SnapshotWithBlockRecord.of(
                  history.block(HIGHER), history.proof(HIGHER), history.payload(HIGHER), state)
              .encoded());
    }
    Tally tally = new Tally();
    start(OBSERVER, tally, storage(OBSERVER));
    assertJoined(tally);
  }

  private ConsensusStorage holding(Bytes snapshot) throws IOException {
    try (ConsensusStorage storage = storage(OBSERVER)) {
      storage.recover();
      storage.keepSnapshot(snapshot);
    }
    return storage(OBSERVER);
  }

  private Bytes higherWith(Bytes state) {
    return SnapshotWithBlockRecord.of(
            history.block(HIGHER), history.proof(HIGHER), history.payload(HIGHER), state)
        .encoded();
  }

  private void offerNone(int members) {
    for (int member = 0; member < members; member++) {
      liar(member, _ -> Optional.of(SnapshotResponse.NONE));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFalseSnapshotThatACrashLeftIsWithdrawn(boolean isAState) throws IOException {
    offerNone(4);
    Bytes state = isAState ? states.get(HIGHER - 1).snapshot() : Bytes.ofUtf8("?");
    ConsensusStorage storage = holding(higherWith(state));
    start(OBSERVER, new Tally(), storage);
    assertEquals(Optional.empty(), storage.snapshot());
  }

  @Test
  void aStoredSnapshotOutlastsAFailureOfTheApplication() throws IOException {
    offerNone(4);
    Bytes snapshot = higherWith(states.get(HIGHER).snapshot());
    ConsensusStorage storage = holding(snapshot);
    Tally tally = new Tally();
    tally.failsToRestore = true;
    start(OBSERVER, tally, storage);
    assertEquals(Optional.of(snapshot), storage.snapshot());
  }

  @Test
  void aRejectedSnapshotDoesNotReplaceAnUnreadableOne() throws IOException {
    offerNone(3);
    liar(3, answers(Lie.WRONG_STATE));
    ConsensusStorage storage = holding(Bytes.ofUtf8("damaged"));
    Tally tally = new RejectingLate();
    start(OBSERVER, tally, storage);
    Bytes left = storage.snapshot().orElseThrow();
    assertThrows(DecodeException.class, () -> SnapshotWithBlockRecord.decode(left));
    assertEquals(1, tally.restores.get());
  }

  @Test
  void aRejectedSnapshotDoesNotStayInTheStorage() throws IOException {
    for (int member = 0; member < 3; member++) {
      liar(member, _ -> Optional.of(SnapshotResponse.NONE));
    }
    liar(3, answers(Lie.WRONG_STATE));
    Tally tally = new RejectingLate();
    ConsensusStorage storage = storage(OBSERVER);
    start(OBSERVER, tally, storage);
    assertEquals(1, tally.restores.get());
    assertEquals(Optional.empty(), storage.snapshot());
  }

  /** C-08: a chain that begins with a snapshot needs it at the next start. */
  @Test
  @Tag("slow")
  void c08ASnapshotThatCannotBeKeptIsNotBegunWith() throws IOException {
    startMember(0);
    for (int member = 1; member < 4; member++) {
      liar(member, _ -> Optional.of(SnapshotResponse.NONE));
    }
    ConsensusStorage full =
        new ForwardingStorage(storage(OBSERVER)) {
          @Override
          public void keepSnapshot(Bytes snapshot) throws IOException {
            throw new IOException(FailingStorage.MESSAGE);
          }
        };
    HotShotException refusal =
        assertThrows(HotShotException.class, () -> start(OBSERVER, new Tally(), full));
    assertTrue(String.valueOf(refusal.getMessage()).contains(FailingStorage.MESSAGE));

    start(OBSERVER, new Tally(), storage(OBSERVER));
    Await.until(
        "it is there", () -> network.node(OBSERVER).status().appliedHeight().value() == LENGTH);
  }

  /** C-05: a member starts on a damaged snapshot, offers none, and the next member has one. */
  @Test
  void c05ADamagedSnapshotIsNotOffered() throws IOException {
    prepareMember(0);
    Path file = directory.resolve("node-0").resolve("snapshot");
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.write(file, bytes);
    start(0, applied(), storage(0));
    for (int member = 1; member < 4; member++) {
      liar(member, _ -> Optional.of(SnapshotResponse.NONE));
    }
    Tally tally = new Tally();
    start(OBSERVER, tally, storage(OBSERVER));
    assertEquals(0, tally.restores.get());
  }

  private SnapshotWithBlockRecord snapshot(int height) {
    return SnapshotWithBlockRecord.of(
        history.block(height),
        history.proof(height),
        history.payload(height),
        states.get(height).snapshot());
  }

  /** A member that has ended on the way from its old chain to the snapshot of others. */
  private void writeOnTheWay(History old) throws IOException {
    old.writeTo(storage(AWAY), AWAY, LEFT);
    ConsensusStorage storage = storage(AWAY);
    storage.recover();
    storage.keepSnapshot(snapshot(ANCHOR).encoded());
    storage.close();
  }

  enum Damage {
    ALTERED,
    TRUNCATED,
    EMPTY
  }

  /** C-05: the application has its state, and nothing else tells where the chain was to begin. */
  @ParameterizedTest
  @Tag("slow")
  @EnumSource(Damage.class)
  void c05ASnapshotThatIsDamagedOnTheWayIsFetchedAgain(Damage damage) throws IOException {
    startMember(0);
    liar(1, _ -> Optional.of(SnapshotResponse.NONE));
    liar(2, _ -> Optional.of(SnapshotResponse.NONE));
    writeOnTheWay(history);
    Path file = directory.resolve("node-" + AWAY).resolve("snapshot");
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    int length =
        switch (damage) {
          case ALTERED -> bytes.length;
          case TRUNCATED -> bytes.length / 3;
          case EMPTY -> 0;
        };
    Files.write(file, Arrays.copyOf(bytes, length));
    Tally tally = new Tally();
    tally.state = states.get(ANCHOR);
    tally.height = ANCHOR;
    network.with(TestNetwork.OPTIONS.withRetainedBlocks(ANCHOR - LEFT - 1));
    start(AWAY, tally, storage(AWAY));
    Await.until(() -> "height " + tally.height, () -> tally.height == LENGTH);
    assertEquals(states.get(LENGTH), tally.state);
    assertEquals(1, tally.restores.get());
  }

  /** The same with nobody to ask, and once the application has taken nothing over. */
  @Test
  void c05ADamagedSnapshotAloneDoesNotStopAMember() throws IOException {
    for (int member = 0; member < AWAY; member++) {
      liar(member, _ -> Optional.of(SnapshotResponse.NONE));
    }
    writeOnTheWay(history);
    Path file = directory.resolve("node-" + AWAY).resolve("snapshot");
    Files.write(file, new byte[20]);
    Tally ahead = new Tally();
    ahead.height = ANCHOR;
    HotShotException refusal =
        assertThrows(HotShotException.class, () -> start(AWAY, ahead, storage(AWAY)));
    assertTrue(String.valueOf(refusal.getMessage()).contains("is damaged"), refusal::toString);

    Tally tally = new Tally();
    tally.state = states.get(LEFT);
    tally.height = LEFT;
    HotShotNode node = start(AWAY, tally, storage(AWAY));
    assertEquals(new BlockHeight(LEFT), node.status().decidedHeight());
    assertEquals(0, tally.restores.get());
  }

  @Test
  void aStoredSnapshotAboveTheLogDoesNotReplaceRetainedBlocks() throws IOException {
    for (int member = 0; member < AWAY; member++) {
      liar(member, _ -> Optional.of(SnapshotResponse.NONE));
    }
    writeOnTheWay(history);
    network.with(TestNetwork.OPTIONS.withRetainedBlocks(1_000));
    HotShotNode node = start(AWAY, new Tally(), storage(AWAY));
    assertEquals(new BlockHeight(LEFT), node.status().decidedHeight());
    assertTrue(node.decided(new BlockHeight(1)).isPresent());
  }

  /** B-46: another chain than the one whose snapshots the others have, decided in later views. */
  private History fork() {
    return new History(network.genesis, network.keys, 3, LEFT, "other", _ -> Hash.ZERO, LENGTH);
  }

  @Test
  void b46AMemberOnTheWayToAForkDoesNotStartAndKeepsItsChain() throws IOException {
    for (int member = 0; member < AWAY; member++) {
      liar(member, _ -> Optional.of(SnapshotResponse.NONE));
    }
    writeOnTheWay(fork());
    Tally tally = new Tally();
    ForkException fork = assertThrows(ForkException.class, () -> start(AWAY, tally, storage(AWAY)));
    assertTrue(String.valueOf(fork.getMessage()).contains("cannot descend"), fork::toString);
    assertKept(tally);
  }

  private void assertKept(Tally tally) throws IOException {
    assertEquals(0, tally.restores.get());
    ConsensusStorage storage = storage(AWAY);
    assertEquals(Optional.of(new BlockHeight(LEFT)), storage.recover().lastDecided());
    storage.close();
  }

  /** The same while it runs: its blocks are gone, and the others offer a snapshot of a fork. */
  @Test
  @Tag("slow")
  void b46AMemberThatIsOfferedAForkStopsAndKeepsItsChain() throws Exception {
    network.with(TestNetwork.OPTIONS.withRetainedBlocks(10));
    fork().writeTo(storage(AWAY), AWAY, LEFT);
    Bytes content = snapshot(ANCHOR).content();
    Answers offers =
        new Answers(
            Lie.FORGED_PROOF,
            new SnapshotResponse.Offer(
                history.block(ANCHOR),
                history.proof(ANCHOR),
                content.length(),
                Sha256.hash(content)),
            content);
    RangeResponse forgotten =
        new RangeResponse(new BlockHeight(LENGTH), List.of(), Optional.empty());
    List<ScriptedPeer<Message>> others = new ArrayList<>();
    for (int member = 0; member < AWAY; member++) {
      others.add(
          new ScriptedPeer<>(
              network,
              member,
              Message.class,
              message ->
                  message instanceof RangeRequest
                      ? Optional.of(forgotten)
                      : message instanceof SnapshotRequest request
                          ? offers.apply(request)
                          : Optional.empty()));
    }
    Tally tally = new Tally();
    tally.height = LEFT;
    HotShotNode node = start(AWAY, tally, storage(AWAY));
    Termination end = node.termination().toCompletableFuture().get(30, TimeUnit.SECONDS);
    others.forEach(ScriptedPeer::close);
    assertInstanceOf(ForkException.class, end.cause().orElseThrow());
    assertKept(tally);
  }

  /** A restart with an application that keeps nothing: the own snapshot stands in. */
  @Test
  @Tag("slow")
  void anApplicationThatForgetsIsRestoredFromTheOwnSnapshot() throws IOException {
    startMember(0);
    for (int member = 1; member < 4; member++) {
      liar(member, _ -> Optional.of(SnapshotResponse.NONE));
    }
    start(OBSERVER, new Tally(), storage(OBSERVER));
    Await.until(
        "it is there", () -> network.node(OBSERVER).status().appliedHeight().value() == LENGTH);
    network.stop(OBSERVER);
    network.stop(0);
    Tally forgetful = new Tally();
    start(OBSERVER, forgetful, storage(OBSERVER));
    assertJoined(forgetful);
  }

  @Test
  void snapshotsNeedAnApplicationThatTakesThem() throws IOException {
    network.with(TestNetwork.OPTIONS.withSnapshotEvery(10));
    HotShotException refusal =
        assertThrows(HotShotException.class, () -> network.start(0, new Ledger(), storage(0)));
    assertTrue(String.valueOf(refusal.getMessage()).contains("SnapshotApplication"));
  }
}
