package io.hotshot4j.state.internal.trie;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.light.StateProof;
import io.hotshot4j.state.internal.exec.StateKeyProofFactory;
import io.hotshot4j.state.machine.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

/** Checks the light client's verifier against the trie and a sorted map. */
class ProofProperties {
  /** Few nibbles, so that keys often share prefixes, and often differ inside a shared one. */
  private static final byte[] ALPHABET = {0x00, 0x01, 0x10, (byte) 0xf0, (byte) 0xff};

  private static final class State {
    final SortedMap<Bytes, Optional<Bytes>> content;
    final Trie trie;

    State(SortedMap<Bytes, Optional<Bytes>> content) {
      this.content = content;
      trie = new Trie(ref -> Objects.requireNonNull(ref.unsaved()), null).with(content, _ -> {});
    }

    /** It may be empty, and may have keys of the library. */
    static State of(Random random) {
      SortedMap<Bytes, Optional<Bytes>> content = new TreeMap<>();
      for (int i = random.nextInt(1 << random.nextInt(8)); i > 0; i--) {
        int space = random.nextInt(5) == 0 ? 1 : 0;
        content.put(stored(space, key(random)), Optional.of(key(random)));
      }
      return new State(content);
    }

    Optional<Bytes> get(Bytes key) {
      return content.getOrDefault(stored(0, key), Optional.empty());
    }

    StateProof prove(Bytes key) {
      return StateKeyProofFactory.of(trie, key);
    }

    Optional<Bytes> verify(Bytes encoded, Bytes key) throws DecodeException {
      CanonicalReader reader = new CanonicalReader(encoded);
      StateProof proof = StateProof.read(reader);
      reader.end();
      return proof.verify(BlockHeader.closing().withStateCommitment(trie.commitment()), key);
    }

    void assertRefuses(Bytes encoded, Bytes key) {
      assertThrows(DecodeException.class, () -> verify(encoded, key));
    }
  }

  private static Bytes key(Random random) {
    byte[] key = new byte[random.nextInt(4)];
    for (int i = 0; i < key.length; i++) {
      key[i] = ALPHABET[random.nextInt(ALPHABET.length)];
    }
    return Bytes.wrap(key);
  }

  private static Bytes stored(int space, Bytes key) {
    return new CanonicalWriter(0).u8(space).raw(key).toBytes();
  }

  private static Bytes encoded(StateProof proof) {
    return proof.write(new CanonicalWriter(0)).toBytes();
  }

  @Property(tries = 200)
  @Tag("slow")
  void aKeyHasOneProofAndItGivesTheTruth(@ForAll long seed) throws DecodeException {
    Random random = new Random(seed);
    State state = State.of(random);
    State otherState = State.of(random);
    for (int probe = 0; probe < 10; probe++) {
      Bytes key = key(random);
      StateProof proof = state.prove(key);
      assertEquals(state.get(key), state.verify(encoded(proof), key));
      List<StateProof> others = new ArrayList<>();
      others.add(otherState.prove(key));
      others.add(state.prove(key(random)));
      others.add(new StateProof(proof.size(), state.trie.path(stored(1, key)), proof.regime()));
      for (int i = 0; i < proof.nodes().size(); i++) {
        List<Bytes> without = new ArrayList<>(proof.nodes());
        List<Bytes> twice = new ArrayList<>(proof.nodes());
        twice.add(i, without.remove(i));
        for (List<Bytes> nodes : List.of(without, twice, proof.nodes().subList(0, i))) {
          others.add(new StateProof(proof.size(), nodes, proof.regime()));
        }
      }
      others.add(new StateProof(proof.size(), proof.nodes(), proof.nodes()));
      others.add(new StateProof(proof.size(), proof.nodes(), List.of()));
      others.removeIf(proof::equals);
      others.forEach(other -> state.assertRefuses(encoded(other), key));
    }
  }

  @Property(tries = 30)
  void noAlteredByteVerifies(@ForAll long seed) {
    Random random = new Random(seed);
    State state = State.of(random);
    Bytes key = key(random);
    Bytes intact = encoded(state.prove(key));
    for (int i = 0; i < intact.length(); i++) {
      byte[] altered = intact.toByteArray();
      altered[i] ^= (byte) (1 + random.nextInt(255));
      state.assertRefuses(Bytes.wrap(altered), key);
    }
  }

  /** Every nibble of the longest key has a full branch, and the key has the largest value. */
  @Example
  void theLargestProofFitsTheLimits() throws DecodeException {
    SortedMap<Bytes, Optional<Bytes>> content = new TreeMap<>();
    for (int nibble = 0; nibble < 2 * TrieNode.MAX_KEY_BYTES; nibble++) {
      for (int next = 0; next < 16; next++) {
        byte[] key = new byte[nibble / 2 + 1];
        key[nibble / 2] = (byte) (nibble % 2 == 0 ? next << 4 : next);
        content.put(Bytes.wrap(key), Optional.of(Bytes.EMPTY));
      }
    }
    content.remove(stored(4, Bytes.EMPTY)); // It would be a malformed regime.
    Bytes key = Bytes.wrap(new byte[Store.MAX_KEY_BYTES]);
    content.put(stored(0, key), Optional.of(Bytes.wrap(new byte[Store.MAX_VALUE_BYTES])));
    State state = new State(content);
    Bytes proof = encoded(state.prove(key));
    assertEquals(state.get(key), state.verify(proof, key));
    assertTrue(proof.length() < 5 << 19);
    assertEquals(Optional.empty(), state.verify(proof, Bytes.wrap(new byte[1_000])));
  }
}
