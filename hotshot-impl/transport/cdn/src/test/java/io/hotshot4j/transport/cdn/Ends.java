package io.hotshot4j.transport.cdn;

import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.crypto.Ed25519;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Makes a chain of ends that the keys of {@link Node} have signed. */
public final class Ends {
  private static final BlockHeader PLAIN =
      new BlockHeader(Hash.ZERO, 0, 0, Hash.ZERO, 1, Hash.ZERO, Bytes.EMPTY);

  public final List<EpochEnd> all = new ArrayList<>();
  private final Map<PublicKey, Signer> signers = new HashMap<>();
  private Membership latest;

  /** Starts with a genesis whose members have these seeds. */
  public Ends(int... seeds) {
    latest = Membership.of(Genesis.of(committee(seeds)));
  }

  /** Starts with a genesis whose members have these seeds, and which exists already. */
  public Ends(Genesis genesis, int... seeds) {
    committee(seeds);
    latest = Membership.of(genesis);
  }

  public Genesis genesis() {
    return latest.genesis();
  }

  public Membership latest() {
    return latest;
  }

  public EpochEnd last() {
    return all.getLast();
  }

  /** Ends the latest epoch; the keys with these seeds are the next members. */
  public Ends then(int... seeds) {
    return then(latest.protocolVersion(), 1, seeds);
  }

  /** The same with a protocol version, and with this many closing leaves. */
  public Ends then(int version, int closingLeaves, int[] seeds) {
    return then(NextEpoch.of(version, committee(seeds)), closingLeaves);
  }

  /** Ends the latest epoch with a raise of the block size. */
  public Ends raise(int maxBlockBytes) {
    NextEpoch same = NextEpoch.of(latest.protocolVersion(), latest.committee());
    return then(same.raisingTo(latest.limits().withMaxBlockBytes(maxBlockBytes)), 1);
  }

  private Ends then(NextEpoch next, int closingLeaves) {
    Block ending = child(latest.root(), PLAIN.ending(next));
    List<Leaf> closing = new ArrayList<>();
    Block last = ending;
    for (int i = 0; i < closingLeaves; i++) {
      last = child(last, BlockHeader.closing());
      closing.add(last.leaf());
    }
    all.add(new EpochEnd(ending, closing, certify(last.leaf())));
    latest = latest.next(ending);
    return this;
  }

  private Block child(Block parent, BlockHeader header) {
    return Block.extending(parent.leaf(), parent.view().plus(1), latest.epoch(), header);
  }

  private QuorumCertificate certify(Leaf leaf) {
    Committee committee = latest.committee();
    Statement vote = Statement.vote(latest.domain(), leaf.epoch(), leaf.view(), leaf.commitment());
    SortedMap<Integer, Signature> signatures = new TreeMap<>();
    int[] quorum = IntStream.range(0, (int) committee.quorum()).toArray();
    for (int index : quorum) {
      Signer signer = Objects.requireNonNull(signers.get(committee.member(index).key()));
      signatures.put(index, signer.sign(vote).toCompletableFuture().join());
    }
    return new QuorumCertificate(
        leaf.commitment(),
        leaf.view(),
        leaf.epoch(),
        SignerSet.of(quorum),
        Ed25519.quorumScheme().assemble(committee, vote, signatures));
  }

  private Committee committee(int... seeds) {
    List<PublicKey> keys = new ArrayList<>();
    for (int seed : seeds) {
      Signer signer = Ed25519.signer(Ed25519.insecureKeyPair(seed));
      signers.put(signer.publicKey(), signer);
      keys.add(signer.publicKey());
    }
    return Committee.ofEqualStake(keys);
  }
}
