package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.settlement.internal.signing.OwnChain;
import io.hotshot4j.settlement.internal.signing.SharedTransport;
import io.hotshot4j.settlement.internal.signing.SignatureExchange;
import io.hotshot4j.settlement.internal.signing.SignatureFile;
import io.hotshot4j.support.internal.ethereum.EthereumCommittee;
import io.hotshot4j.support.internal.ethereum.EthereumKey;
import io.hotshot4j.support.internal.ethereum.MemberAddress;
import io.hotshot4j.support.internal.text.Problems;
import io.hotshot4j.support.internal.time.Scheduler;
import io.hotshot4j.transport.Transport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs a {@link SignatureExchange} in each run of a node. Thread-safe. */
public final class SigningExtension implements NodeExtension {
  private final Optional<Members> members;
  private final Optional<KeyPair> key;
  private final Function<Block, Optional<Hash>> roots;
  private final Map<Epoch, EthereumCommittee> committees = new ConcurrentHashMap<>();
  private volatile @Nullable Function<OwnChain, SignatureExchange> prepared;

  /** That of the latest run, which may have ended. */
  private volatile Optional<SignatureExchange> exchange = Optional.empty();

  /** Creates an extension with the settings of {@code Settlement.Builder}. */
  public SigningExtension(
      Optional<Members> members, Optional<KeyPair> key, Function<Block, Optional<Hash>> roots) {
    this.members = members;
    this.key = key;
    this.roots = roots;
  }

  /** The default root: the state commitment in a block's header. */
  public static Optional<Hash> stateCommitment(Block block) {
    return Optional.of(block.header().stateCommitment());
  }

  /** Returns a member's Ethereum address with its proof. */
  public static Bytes address(PublicKey member, KeyPair source) {
    return MemberAddress.of(member, source::deriveSecret).encoded();
  }

  @Override
  public Bytes memberData(NodeRun run) {
    return address(run.crypto().signer().publicKey(), key(run));
  }

  @Override
  public Transport wrapTransport(NodeRun run, Transport inner) {
    // The key and the file are read now, so that a failure comes before the engine starts.
    EthereumKey own = EthereumKey.ofMember(key(run)::deriveSecret);
    SignatureFile file = read(run.file("end-signatures"));
    SharedTransport shared = new SharedTransport(inner);
    Scheduler time = run.find(Scheduler.class).orElse(Scheduler.SYSTEM);
    prepared = chain -> new SignatureExchange(time, chain, own, file, shared);
    return shared.transport();
  }

  private static SignatureFile read(Optional<Path> file) {
    try {
      return new SignatureFile(file);
    } catch (IOException e) {
      throw new NodeException("cannot read " + file.orElseThrow() + ": " + Problems.describe(e), e);
    }
  }

  @Override
  public void attach(NodeRun run, HotShotNode engine) {
    if (run.genesis().availability().isDispersed()) {
      return;
    }
    OwnChain chain =
        new OwnChain(
            engine.epochs(),
            () -> engine.status().decidedHeight().value(),
            height -> engine.decided(new BlockHeight(height)).map(DecidedBlock::block),
            epoch -> committee(run.genesis(), epoch),
            roots,
            height -> engine.decided(new BlockHeight(height)).map(DecidedBlock::payload));
    exchange = Optional.of(run.own(Objects.requireNonNull(prepared).apply(chain)));
  }

  private KeyPair key(NodeRun run) {
    return key.or(run::key)
        .orElseThrow(
            () ->
                new NodeException(
                    "Settlement derives its Ethereum key from the node's key, but this node has a"
                        + " CryptoSuite instead; set Settlement.Builder.key"));
  }

  private Optional<EthereumCommittee> committee(Genesis genesis, Epoch epoch) {
    if (!committees.containsKey(epoch)) {
      Optional<Roster> roster =
          epoch.equals(Epoch.FIRST)
              ? Optional.of(Roster.of(genesis))
              : members.flatMap(it -> it.roster(epoch));
      roster.ifPresent(known -> committees.put(epoch, Committees.of(known)));
    }
    return Optional.ofNullable(committees.get(epoch));
  }

  /** Returns the latest run, which may have ended. */
  public Optional<SignatureExchange> latest() {
    return exchange;
  }

  /** Like {@link #latest}, but throws if there has been none. */
  public SignatureExchange exchange() {
    return exchange.orElseThrow(
        () ->
            new IllegalStateException(
                "Start the node with this Settlement first. Its network must have no DA committee"));
  }
}
