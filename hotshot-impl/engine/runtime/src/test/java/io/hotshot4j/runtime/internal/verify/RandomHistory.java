package io.hotshot4j.runtime.internal.verify;

import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.Timeout;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.stream.IntStream;

/**
 * A network in which views fail as they please, and what its members say: the proposals in order,
 * and between them any certificates, old and new, in any message. In the end some are of a fork, or
 * new ones hold signatures of member 0 that it does not remember.
 */
final class RandomHistory {
  private static final int MEMBERS = 7;
  private static final int QUORUM = 5;
  private static final Signature SIGNATURE = new Signature(Bytes.EMPTY);

  /** Takes everything for signed. */
  static final Credulous CREDULOUS = new Credulous();

  static final class Credulous implements Verifier, QuorumScheme {
    @Override
    public boolean verify(PublicKey key, Statement statement, Signature signature) {
      return true;
    }

    @Override
    public boolean isValidKey(PublicKey key) {
      return true;
    }

    @Override
    public Bytes assemble(
        Committee committee, Statement statement, SortedMap<Integer, Signature> signatures) {
      return Bytes.EMPTY;
    }

    @Override
    public boolean verify(
        Committee committee, Statement statement, SignerSet signers, Bytes proof) {
      return true;
    }

    @Override
    public int maxProofLength(int signers) {
      return 0;
    }
  }

  private final Genesis genesis;
  private final Random random;

  /** One for each view that did not fail, and the genesis block. */
  private final List<Block> blocks = new ArrayList<>();

  /** Made and not delivered yet: what certifies a block may come before it. */
  private final ArrayDeque<Proposal> onTheirWay = new ArrayDeque<>();

  /** From this view on there are forks and signatures that member 0 has forgotten. */
  private final int trouble;

  private int view;

  RandomHistory(Genesis genesis, long seed) {
    this.genesis = genesis;
    this.random = new Random(seed);
    this.trouble = random.nextInt(4 * ObsoleteCertificateFilter.VIEWS);
    blocks.add(genesis.block());
  }

  static List<PublicKey> keys() {
    return IntStream.range(0, MEMBERS)
        .mapToObj(member -> new PublicKey(Bytes.ofUtf8("member " + member)))
        .toList();
  }

  /** The next one fails or has a block that will be certified. */
  void nextView() {
    view++;
    if (oneIn(3)) {
      return;
    }
    Block parent = blocks.getLast();
    Block block = child(parent, view);
    boolean direct = block.view().follows(parent.view());
    Optional<TimeoutCertificate> tc =
        direct ? some(random.nextInt(view)) : Optional.of(timeouts(view - 1, parent));
    onTheirWay.add(new Proposal(block.view(), block, certificate(parent), tc, SIGNATURE));
    blocks.add(block);
  }

  /** The next proposal or anything else. */
  Message message() {
    if (!onTheirWay.isEmpty() && oneIn(3)) {
      return onTheirWay.remove();
    }
    QuorumCertificate qc = certificate(anyBlock());
    if (random.nextBoolean()) {
      return new Certificates(qc, some(anyView()));
    }
    int of = Math.max((int) qc.view().value() + 1, view - random.nextInt(3));
    int signer = 1 + random.nextInt(MEMBERS - 1);
    return new Timeout(
        new View(of), Epoch.FIRST, signer, qc, some(anyView()), Optional.empty(), SIGNATURE);
  }

  private boolean oneIn(int tries) {
    return random.nextInt(tries) == 0;
  }

  /** Half of the time one of the last. */
  private int anyView() {
    return random.nextBoolean() ? Math.max(0, view - 1 - random.nextInt(3)) : random.nextInt(view);
  }

  private Block anyBlock() {
    int last = blocks.size() - 1;
    Block block =
        blocks.get(
            random.nextBoolean()
                ? Math.max(0, last - random.nextInt(4))
                : random.nextInt(last + 1));
    boolean fork = block.height().value() > 0 && view > trouble && oneIn(200);
    return fork ? child(block, (int) block.view().value()) : block;
  }

  private Block child(Block parent, int ofView) {
    return Block.extending(parent.leaf(), new View(ofView), Epoch.FIRST, genesis.header());
  }

  private QuorumCertificate certificate(Block block) {
    return block.equals(genesis.block())
        ? genesis.quorumCertificate()
        : new QuorumCertificate(
            block.commitment(),
            block.view(),
            Epoch.FIRST,
            signers((int) block.view().value()),
            Bytes.EMPTY);
  }

  /** Any quorum, without member 0 unless there is trouble. */
  private SignerSet signers(int ofView) {
    BitSet signers = new BitSet();
    if (view - ofView < 10 && view > trouble && oneIn(20)) {
      signers.set(0);
    }
    while (signers.cardinality() < QUORUM) {
      signers.set(1 + random.nextInt(MEMBERS - 1));
    }
    return SignerSet.copyOf(signers);
  }

  /** Of a view, by members that know of a block at or below it; none of the genesis view. */
  private Optional<TimeoutCertificate> some(int ofView) {
    if (ofView == 0 || oneIn(4)) {
      return Optional.empty();
    }
    Block known = anyBlock();
    return known.view().value() < ofView
        ? Optional.of(timeouts(ofView, known))
        : Optional.of(timeouts(ofView, genesis.block()));
  }

  private TimeoutCertificate timeouts(int ofView, Block highest) {
    TimeoutCertificate.Group all =
        new TimeoutCertificate.Group(highest.view(), signers(ofView), Bytes.EMPTY);
    return new TimeoutCertificate(
        new View(ofView), Epoch.FIRST, List.of(all), certificate(highest));
  }
}
