package io.hotshot4j.runtimesim.internal.l1;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.BatchWriter;
import io.hotshot4j.ethereum.internal.l1.Destination;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.ethereum.internal.l1.WriterSettings;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.harness.BridgeState;
import io.hotshot4j.harness.VirtualTime;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.l1.L1Batch;
import io.hotshot4j.l1.L1Block;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.Withdrawal;
import io.hotshot4j.l1.internal.BridgeAccess;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.settlement.internal.l1.BridgeKind;
import io.hotshot4j.settlement.internal.l1.Committees;
import io.hotshot4j.settlement.internal.l1.Confirmations;
import io.hotshot4j.settlement.internal.l1.InboxContract;
import io.hotshot4j.settlement.internal.l1.LightClientContract;
import io.hotshot4j.settlement.internal.l1.SettledHeights;
import io.hotshot4j.settlement.internal.l1.StateBridgeCalls;
import io.hotshot4j.settlement.internal.l1.StateBridgeContract;
import io.hotshot4j.settlement.internal.l1.StateUpdates;
import io.hotshot4j.settlement.internal.signing.Certificates;
import io.hotshot4j.settlement.internal.signing.Certificates.Signers;
import io.hotshot4j.settlement.internal.signing.OwnChain;
import io.hotshot4j.settlement.types.FinalizedState;
import io.hotshot4j.state.internal.wire.L1EntryCodec;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.support.internal.thread.RepeatingTaskThread;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** The blocks that a test makes up for one member, and real writers that settle them on L1. */
final class ScriptedChain implements BridgeAccess, Certificates, AutoCloseable {
  static final Duration MINUTE = Duration.ofMinutes(1);
  static final Genesis GENESIS =
      Settlement.genesisWithoutL1(List.of(Seat.of(Ed25519.insecureKeyPair(0))));

  /** The only withdrawal that can be claimed, because the root never changes. */
  static final Withdrawal WITHDRAWAL =
      new Withdrawal(0, Bytes.ofHex("b0".repeat(20)), 1, OptionalLong.empty());

  private static final Hash ROOT =
      new CanonicalWriter(33).u8(0).hash(WITHDRAWAL.commitment()).sha256();
  private static final EthereumKey KEY =
      EthereumKey.ofMember(Ed25519.insecureKeyPair(0)::deriveSecret);
  private static final EthereumCommittee COMMITTEE = Committees.of(Roster.of(GENESIS));

  enum Kind {
    STATE_MACHINE,
    EVM
  }

  final VirtualTime time;
  final DeployedBridge l1;

  /** How many heights a state machine can prove, and how many blocks a node keeps. */
  long history = 1_000;

  long retained = Long.MAX_VALUE;
  long withdrawals;
  OptionalLong restoredHeight = OptionalLong.empty();
  boolean isHalted;

  private final Kind kind;

  final OwnChain chain;
  private final List<BridgeAccess.Account> states = new ArrayList<>();
  private final List<Payload> payloads = new ArrayList<>();
  private final List<BatchWriter> writers = new ArrayList<>();
  private final RepeatingTaskThread idleBlocks;
  private long keptFrom = Long.MAX_VALUE;
  private Membership epoch = Membership.of(GENESIS);

  ScriptedChain(Kind kind, long seed, Duration window) throws IOException {
    this.kind = kind;
    time = new VirtualTime(seed);
    BridgeKind code = kind == Kind.EVM ? BridgeKind.EVM : BridgeKind.state(ModelL1.CHAIN_ID);
    l1 = new DeployedBridge(time, code.startingWith(epoch, 1, window));
    Object epochs =
        Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {EpochHistory.class}, (_, _, _) -> epoch);
    chain =
        new OwnChain(
            (EpochHistory) epochs,
            this::height,
            at -> Optional.of(block(at)).filter(_ -> height() - at <= retained),
            _ -> Optional.of(COMMITTEE),
            block -> Optional.of(block.header().stateCommitment()),
            at -> Optional.of(payloads.get((int) at)));
    states.add(
        new BridgeAccess.Account(epoch.root(), Optional.empty(), 0, Bytes.EMPTY, Bytes.EMPTY));
    payloads.add(Payload.of(List.of()));
    deliver();
    idleBlocks =
        new RepeatingTaskThread(
            time,
            "blocks",
            this::idle,
            defect -> {
              throw defect;
            });
    idleBlocks.start();
  }

  /** Ethereum finalizes every 384 s, and each time the chain gets an entry without messages. */
  private Duration idle() {
    if (!isHalted) {
      decide(height() % 13 == 0 ? List.of(entry(List.of())) : List.of(), false);
    }
    return Duration.ofSeconds(30);
  }

  long height() {
    return states.size() - 1;
  }

  private Block block(long height) {
    return states.get((int) height).block();
  }

  long transact() {
    return decide(List.of(Transaction.of(new CanonicalWriter(16).i64(2).u8(1).toBytes())), false);
  }

  /** Sends a message on L1, and delivers it at once. */
  long deliver() {
    l1.apply(l1.bridge, InboxContract.send(0, Bytes.ofUtf8("message"))).orElseThrow();
    Transaction entry =
        entry(List.of(l1.model.latest().messages(l1.bridge).get(l1.messages() - 1)));
    return decide(List.of(entry), false);
  }

  long endEpoch() throws DecodeException {
    epoch = epoch.next(block(decide(List.of(), true)));
    return height();
  }

  private L1Batch batch(List<L1Message> messages) {
    return new L1Batch(
        l1.bridge.bytes(), new L1Block(1, Hash.ZERO, 1), l1.messages() - messages.size(), messages);
  }

  private Transaction entry(List<L1Message> messages) {
    L1Entry entry = new L1Entry(batch(messages), new TreeMap<>());
    return kind == Kind.EVM ? entry.toTransaction() : L1EntryCodec.encode(entry);
  }

  private long decide(List<Transaction> content, boolean ends) {
    List<Transaction> entries = new ArrayList<>(content);
    if (kind == Kind.EVM) {
      entries.add(0, Transaction.of(new CanonicalWriter(16).i64(1).u8(1).toBytes()));
    }
    var position = batch(List.of()).position();
    var state =
        new BridgeState(Bytes.EMPTY, position.encoded(), BridgeState.account(withdrawals, ROOT));
    BlockHeader header =
        new BlockHeader(
            Hash.ZERO,
            0,
            0,
            Hash.ZERO,
            time.currentTimeMillis(),
            state.commitment(),
            position.headerPrefix());
    Block parent = block(height());
    Block block =
        Block.extending(
            parent.leaf(),
            parent.view().next(),
            epoch.epoch(),
            ends ? header.ending(NextEpoch.of(2, epoch.committee())) : header);
    states.add(
        new BridgeAccess.Account(
            block,
            Optional.of(position),
            withdrawals,
            state.positionProof(),
            state.accountProof()));
    payloads.add(Payload.of(entries));
    return height();
  }

  /** Withdraws, and returns the seconds until the bridge would pay. */
  long withdraw() throws InterruptedException {
    withdrawals++;
    long height = transact();
    return secondsUntil(
        () -> kind == Kind.EVM ? l1.height() >= height : l1.withdrawals() == withdrawals);
  }

  long secondsUntilSettled(long height) throws InterruptedException {
    return secondsUntil(() -> l1.height() >= height);
  }

  /** Gives up after 1,000 s. */
  long secondsUntil(BooleanSupplier condition) throws InterruptedException {
    long seconds = 0;
    for (; seconds < 1_000 && !condition.getAsBoolean(); seconds += 4) {
      time.sleep(Duration.ofSeconds(4));
    }
    return seconds;
  }

  BatchWriter payer(int account, Optional<Duration> interval) {
    return payer(account, interval, List.of(l1));
  }

  BatchWriter payer(int account, Optional<Duration> interval, List<Rpc> providers) {
    L1Client client = new L1Client(providers, time);
    StateUpdates updates =
        new StateUpdates(
            time,
            new SettledHeights.Source() {
              @Override
              public OwnChain chain() {
                return chain;
              }

              @Override
              public OptionalLong restoredHeight() {
                return restoredHeight;
              }
            },
            () -> this,
            Optional.of(l1.bridge).filter(_ -> interval.isEmpty()));
    Destination destination =
        kind == Kind.EVM
            ? updates
            : new StateBridgeCalls(new StateBridgeContract(client, l1.bridge), this, updates);
    Sender sender =
        Sender.writer(
            client,
            Payer.of(DeployedBridge.secret(account)),
            WriterSettings.FEE_RAISE_DELAY,
            WriterSettings.MAX_GAS_PRICE,
            WriterSettings.GAS_PER_DAY);
    BatchWriter writer =
        new BatchWriter(client, l1.lightClient, interval.orElse(MINUTE), sender, destination);
    writers.add(writer);
    return writer
        .confirming(
            destination instanceof StateBridgeCalls own
                ? own
                : new Confirmations(l1.bridge, GENESIS.hash(), new Blocks(), time))
        .start();
  }

  /** Posts a state as somebody who never confirms. */
  void postAsThirdParty(long height) {
    if (height > l1.height()) {
      postAsThirdParty(stateAt(height));
    }
  }

  void postAsThirdParty(FinalizedState state) {
    l1.apply(l1.lightClient, certificate(state).call("update" + LightClientContract.ARGUMENTS))
        .orElseThrow();
  }

  FinalizedState stateAt(long height) {
    return chain.stateAt(block(height)).orElseThrow();
  }

  private static AbiWriter certificate(FinalizedState state) {
    AbiWriter arguments = new AbiWriter();
    state.words().forEach(arguments::word);
    return arguments
        .bytes(COMMITTEE.encoded())
        .bytes(KEY.sign(state.signingHash(GENESIS.hash())).encoded());
  }

  @Override
  public AbiWriter at(Signers signers, long height) {
    return certificate(stateAt(height));
  }

  @Override
  public AbiWriter atEnd(Signers signers) {
    return certificate(stateAt(epoch.root().height().value()));
  }

  @Override
  public CompletableFuture<BridgeAccess.Account> proveLatest() {
    return proveAt(new BlockHeight(height()));
  }

  @Override
  public CompletableFuture<BridgeAccess.Account> proveAt(BlockHeight at) {
    return height() - at.value() <= history
        ? CompletableFuture.completedFuture(states.get((int) at.value()))
        : CompletableFuture.failedFuture(
            new RequestException(RequestException.Reason.NOT_RETAINED, false, "gone"));
  }

  @Override
  public CompletableFuture<BridgeAccess.Account> proveNewBlock() {
    return proveAt(new BlockHeight(transact()));
  }

  @Override
  public void keepProofs(boolean isWanted) {
    keptFrom = isWanted ? Math.min(keptFrom, height() + 1) : Long.MAX_VALUE;
  }

  @Override
  public Optional<BridgeAccess.Account> keptProofs(BlockHeight at) {
    return Optional.of(at.value())
        .filter(it -> it >= keptFrom && it <= height())
        .map(it -> states.get(it.intValue()));
  }

  @Override
  public boolean isIdle(Payload payload) throws DecodeException {
    return L1EntryCodec.isIdle(payload);
  }

  @Override
  public boolean isNotRetained(HotShotException failure) {
    return true;
  }

  @Override
  public CompletableFuture<Long> withdrawals() {
    return CompletableFuture.completedFuture(withdrawals);
  }

  @Override
  public CompletableFuture<List<Claim>> claims(Bytes to, long fromIndex, long count, int limit) {
    throw new AssertionError("a writer builds no claims");
  }

  @Override
  public void close() {
    writers.forEach(BatchWriter::close);
    idleBlocks.close();
  }

  private final class Blocks implements Confirmations.Chain {
    @Override
    public Block block(long height) {
      return ScriptedChain.this.block(height);
    }

    @Override
    public List<Hash> path(long height, long until) {
      throw new AssertionError("each header has a position");
    }
  }
}
