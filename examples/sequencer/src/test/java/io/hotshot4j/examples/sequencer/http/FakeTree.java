package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.MerkleTree;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.TreeCertificate;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.light.MerklePath;
import io.hotshot4j.light.PayloadVerifier;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.query.ArchivedBlock;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.settlement.types.FinalizedState;
import io.hotshot4j.settlement.types.SettlementTree;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.stream.LongStream;

/** A settlement tree over a fixture's database, which the founders sign in every epoch. */
final class FakeTree implements SettlementTree {
  static final Genesis GENESIS =
      ApiFixture.WITH_ADDRESSES.withAvailability(Availability.committee(2)).withProtocolVersion(3);
  static final EthereumCommittee COMMITTEE = StateSignatures.forContracts(Roster.of(GENESIS));

  private final ApiFixture api;
  volatile long first;

  /** Certificates wait for this. */
  volatile CompletableFuture<Boolean> signed = CompletableFuture.completedFuture(true);

  /** Each gets a permit when a root is missing, or a certificate is requested. */
  final Semaphore missed = new Semaphore(0);

  final Semaphore requested = new Semaphore(0);

  private FakeTree(ApiFixture api) {
    this.api = api;
  }

  static FakeTree attachTo(ApiFixture api) {
    FakeTree tree = new FakeTree(api);
    api.node.tree = Optional.of(tree);
    return tree;
  }

  @Override
  public OptionalLong first() {
    return OptionalLong.of(first);
  }

  @Override
  public long size() {
    long stored = api.database.reader().height() + 1;
    return api.database.reader().firstMissing(0, stored).orElse(stored);
  }

  private Block form(long height) {
    ArchivedBlock stored = api.database.reader().blockAt(height).orElseThrow();
    boolean isVoid =
        stored.block().header().payloadLength() > 0
            && stored.payload().orElseThrow().transactions().isEmpty();
    return isVoid ? PayloadVerifier.standIn(stored.block()) : stored.block();
  }

  private List<Hash> entries(long size) {
    return LongStream.range(0, size)
        .mapToObj(height -> BlockTree.leafHash(form(height).commitment()))
        .toList();
  }

  @Override
  public Optional<Block> settled(Block decided) {
    return Optional.of(form(decided.height().value()));
  }

  @Override
  public Optional<Hash> rootBelow(long height) {
    if (height > size()) {
      missed.release();
      return Optional.empty();
    }
    return Optional.of(MerkleTree.root(entries(height)));
  }

  @Override
  public Optional<List<Hash>> path(long height, long until) {
    return Optional.of(MerklePath.of(entries(until), (int) height));
  }

  @Override
  public CompletionStage<Bytes> certificate(long height) {
    long top = size() - 1;
    FinalizedState state =
        FinalizedState.at(form(top), rootBelow(top).orElseThrow(), COMMITTEE.hash());
    Hash hash = state.signingHash(api.chain.genesis().hash());
    Bytes encoded =
        new TreeCertificate(
                state.words(),
                api.chain.epochs().latest().epoch(),
                COMMITTEE,
                SampleChain.KEYS.stream()
                    .limit(2)
                    .map(key -> EthereumKey.ofMember(key::deriveSecret).sign(hash))
                    .toList())
            .encoded();
    requested.release();
    return signed.thenApply(_ -> encoded);
  }
}
