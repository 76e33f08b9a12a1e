package io.hotshot4j.fuzz;

import static io.hotshot4j.fuzz.Laws.require;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.light.CertifiedStateProof;
import io.hotshot4j.light.FinalityVerifier;
import io.hotshot4j.light.StateProof;
import io.hotshot4j.state.internal.exec.StateKeyProofFactory;
import io.hotshot4j.state.internal.trie.Trie;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Proofs about a state machine's keys: only the genuine ones verify. The first byte selects a proof
 * with or without its block. The chain has one member, who is replaced at height 3.
 */
public final class StateProofsFuzz {
  private static final List<Bytes> KEYS =
      Stream.of("a", "ab", "b", "xyz", "abc", "c", "").map(Bytes::ofUtf8).toList();
  private static final Trie TRIE = trie();
  private static final BlockHeader HEADER = header(TRIE.commitment());
  private static final Genesis GENESIS = Genesis.of(committee(0)).withProtocolVersion(1);
  private static final List<CertifiedStateProof> CERTIFIED = certified();

  private StateProofsFuzz() {}

  /** One execution. */
  public static void fuzzerTestOneInput(byte[] data) {
    if (data.length == 0) {
      return;
    }
    byte[] body = Samples.behindSelector(data);
    if (data[0] == 0) {
      Laws.canonical(body, 64, Laws.whole(StateProof::read), StateProofsFuzz::encoded)
          .ifPresent(proof -> KEYS.forEach(key -> verify(proof, key)));
    } else {
      Laws.canonical(body, 64, CertifiedStateProof::decode, CertifiedStateProof::encoded)
          .ifPresent(StateProofsFuzz::verify);
    }
  }

  private static void verify(StateProof proof, Bytes key) {
    try {
      Optional<Bytes> value = proof.verify(HEADER, key);
      require(proof.equals(prove(key)), "an altered proof verifies");
      require(value.equals(TRIE.get(stored(key))), "the value is wrong");
    } catch (DecodeException _) {
      require(!proof.equals(prove(key)), "the genuine proof is refused");
    }
    // With a header that commits to the input, malformed nodes reach the parser.
    Hash root = proof.regime().stream().findFirst().map(Sha256::hash).orElse(Hash.ZERO);
    CanonicalWriter state = CanonicalWriter.tagged("hotshot4j/state", 40);
    try {
      proof.verify(header(state.hash(root).i64(proof.size()).sha256()), key);
    } catch (DecodeException e) {
      Laws.requireReason(e);
    }
  }

  private static void verify(CertifiedStateProof proof) {
    try {
      proof.verify(new FinalityVerifier(GENESIS, Ed25519.quorumScheme()), KEYS.getFirst());
      require(CERTIFIED.contains(proof), "an altered proof verifies");
    } catch (DecodeException e) {
      Laws.requireReason(e);
      require(!CERTIFIED.contains(proof), "the genuine proof is refused");
    }
  }

  private static Bytes stored(Bytes key) {
    return new CanonicalWriter(0).u8(0).raw(key).toBytes();
  }

  private static Trie trie() {
    SortedMap<Bytes, Optional<Bytes>> content = new TreeMap<>();
    KEYS.subList(0, 4).forEach(key -> content.put(stored(key), Optional.of(key)));
    return new Trie(ref -> Objects.requireNonNull(ref.unsaved()), null).with(content, _ -> {});
  }

  private static StateProof prove(Bytes key) {
    return StateKeyProofFactory.of(TRIE, key);
  }

  private static Bytes encoded(StateProof proof) {
    return proof.write(new CanonicalWriter(256)).toBytes();
  }

  private static BlockHeader header(Hash state) {
    return new BlockHeader(Hash.ZERO, 0, 0, Hash.ZERO, 1, state, Bytes.EMPTY);
  }

  private static Committee committee(int member) {
    return Committee.ofEqualStake(List.of(Samples.KEYS.get(member).publicKey()));
  }

  private static Block child(Block parent, Epoch epoch, BlockHeader header) {
    return Block.extending(parent.leaf(), parent.view().next(), epoch, header);
  }

  /** Only the first and the last block have this state, so that no other proof of it is valid. */
  private static List<CertifiedStateProof> certified() {
    Block old = child(GENESIS.block(), Epoch.FIRST, HEADER);
    Block link = child(old, Epoch.FIRST, header(Hash.ZERO));
    Block last = child(link, Epoch.FIRST, header(Hash.ZERO).ending(NextEpoch.of(1, committee(1))));
    Block recent = child(last, Epoch.FIRST.next(), HEADER);
    List<EpochEnd> ends = List.of(EpochEnd.of(last, finality(last, 0)).orElseThrow());
    StateProof state = prove(KEYS.getFirst());
    return List.of(
        new CertifiedStateProof(ends, old, Optional.empty(), List.of(link.leaf()), state),
        new CertifiedStateProof(ends, recent, Optional.of(finality(recent, 1)), List.of(), state));
  }

  private static CommitProof finality(Block block, int member) {
    Epoch epoch = block.leaf().epoch();
    Leaf child = child(block, epoch, BlockHeader.closing()).leaf();
    Statement vote = Statement.vote(GENESIS.domain(), epoch, child.view(), child.commitment());
    Signature signature =
        Ed25519.signer(Samples.KEYS.get(member)).sign(vote).toCompletableFuture().join();
    Bytes signed =
        Ed25519.quorumScheme()
            .assemble(committee(member), vote, new TreeMap<>(Map.of(0, signature)));
    return new CommitProof(
        List.of(block.leaf()),
        child,
        new QuorumCertificate(child.commitment(), child.view(), epoch, SignerSet.of(0), signed));
  }

  /** Inputs to begin with. */
  public static Map<String, byte[]> seeds() {
    Map<String, byte[]> seeds = new LinkedHashMap<>();
    seeds.put("present", Samples.selected(0, encoded(prove(Bytes.ofUtf8("ab")))));
    seeds.put("absent", Samples.selected(0, encoded(prove(Bytes.ofUtf8("c")))));
    seeds.put("linked", Samples.selected(1, CERTIFIED.get(0).encoded()));
    seeds.put("signed", Samples.selected(1, CERTIFIED.get(1).encoded()));
    return seeds;
  }
}
