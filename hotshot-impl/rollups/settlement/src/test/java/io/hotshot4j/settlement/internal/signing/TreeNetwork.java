package io.hotshot4j.settlement.internal.signing;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.light.PayloadVerifier;
import io.hotshot4j.node.internal.CertifiedSettlementTree;
import io.hotshot4j.node.internal.SettlementTreeFiles;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.settlement.internal.l1.Committees;
import io.hotshot4j.transport.PeerId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;

/** Four members with a DA committee that share one chain, in which every third block is void. */
final class TreeNetwork {
  private static final Map<Integer, EthereumCommittee> COMMITTEES = new ConcurrentHashMap<>();

  final SampleChain sample;
  final EthereumCommittee committee;
  final List<Block> blocks = new ArrayList<>();
  final List<Site> sites = new ArrayList<>();

  TreeNetwork(int version) throws DecodeException {
    Genesis genesis = Settlement.genesisWithoutL1(SampleChain.KEYS.stream().map(Seat::of).toList());
    sample =
        new SampleChain(
            genesis.withAvailability(Availability.committee(1)).withProtocolVersion(version));
    committee = EthereumCommittee.of(genesis).orElseThrow();
    blocks.add(sample.genesis().block());
    SampleChain.KEYS.forEach(key -> sites.add(new Site(key)));
    decide(10);
  }

  private static EthereumCommittee committeeOf(Membership epoch) {
    return COMMITTEES.computeIfAbsent(
        epoch.committee().size(),
        size ->
            Committees.of(new Roster(SampleChain.keys(0, size).stream().map(Seat::of).toList())));
  }

  /** Ends the epoch, and adds members up to this number. */
  void growTo(int members) {
    blocks.add(sample.ending(SampleChain.keys(0, members)).block());
    SampleChain.keys(sites.size(), members).forEach(key -> sites.add(new Site(key)));
    decide(5);
    sites.forEach(site -> site.inbox.admit(sample.epochs().latest().committee()));
  }

  void decide(int count) {
    for (int i = 0; i < count; i++) {
      blocks.add(sample.next(SampleChain.transaction(1, "a" + i)).block());
    }
  }

  Block settled(long height) {
    Block block = blocks.get((int) height);
    return height > 0 && height % 3 == 0 ? PayloadVerifier.standIn(block) : block;
  }

  /** Returns the root below a height, computed without the product's tree. */
  Hash root(long first, long height) {
    BlockTree tree = BlockTree.EMPTY;
    while (tree.size() < height) {
      tree = tree.append(tree.size() < first ? Hash.ZERO : settled(tree.size()).commitment());
    }
    return tree.root();
  }

  void tick(int count) {
    for (int i = 0; i < count; i++) {
      sites.forEach(Site::tick);
    }
  }

  final class Site implements OwnTree.Log, Peers {
    final PeerId id;
    final SettlementTreeFiles files = new SettlementTreeFiles(Optional.empty());
    final OwnTree tree = new OwnTree(files, sample.epochs(), this);
    final OwnChain chain =
        new OwnChain(
                sample.epochs(),
                () -> blocks.size() - 1,
                _ -> Optional.empty(),
                epoch -> sample.epochs().membership(epoch).map(TreeNetwork::committeeOf),
                _ -> Optional.empty(),
                _ -> Optional.empty())
            .with(tree);
    final ClientCertificates clients;

    /** The heights whose payloads the log lacks. */
    LongPredicate lacks = _ -> false;

    long prunedBelow;
    Optional<EndCollector> ends = Optional.empty();
    UnaryOperator<Message> forgery = UnaryOperator.identity();

    private final EthereumKey key;
    private final PeerMessageQueue inbox = new PeerMessageQueue();
    private final StateSigner signer;
    private final PrunedBlockSkipper pruned;

    Site(KeyPair pair) {
      id = pair.publicKey().toPeerId();
      key = EthereumKey.ofMember(pair::deriveSecret);
      inbox.admit(sample.genesis().committee());
      pruned = new PrunedBlockSkipper(chain, key.address(), this, new Random(1));
      signer = new StateSigner(chain, key, this, new Random(1));
      clients = new ClientCertificates(chain, () -> Optional.of(key), this);
    }

    CompletableFuture<CertifiedSettlementTree> certify(long height) {
      return tree.certifier().certify(height).toCompletableFuture();
    }

    /** Starts or restarts the collection of signatures on ends. */
    void collectEnds(Path file) throws IOException {
      ends =
          Optional.of(
              new EndCollector(
                  chain, key, new SignatureFile(Optional.of(file)), inbox, this, new Random(1)));
    }

    void skipTo(long height) {
      files.reset(tree.below(height).orElseThrow());
    }

    private void tick() {
      List<PeerMessageQueue.Received> messages = inbox.drain();
      tree.grow();
      clients.tick(messages);
      ends.ifPresent(it -> it.tick(messages, true));
      pruned.tick(messages);
      tree.certifier().tick(messages, chain, Optional.of(key), this);
      signer.tick(messages);
    }

    @Override
    public Optional<Block> block(long height) {
      return prunedBelow <= height && height < blocks.size()
          ? Optional.of(blocks.get((int) height))
          : Optional.empty();
    }

    @Override
    public Optional<Block> settled(long height) {
      return block(height)
          .filter(_ -> !lacks.test(height))
          .map(_ -> TreeNetwork.this.settled(height));
    }

    @Override
    public void send(PeerId to, Message message) {
      sites.stream()
          .filter(site -> site.id.equals(to) && !to.equals(id))
          .forEach(site ->
              site.inbox.offer(
                  id, ByteBuffer.wrap(forgery.apply(message).encoded().toByteArray())));
    }

    @Override
    public void broadcast(Message message) {
      sites.forEach(site -> send(site.id, message));
    }
  }
}
