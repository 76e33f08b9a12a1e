package io.hotshot4j.state.internal.trie;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.state.machine.Store;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import org.jspecify.annotations.Nullable;

/** Compares the trie with a sorted map. */
class TrieProperties {
  /** Few nibbles, so that keys are often prefixes of each other. */
  private static final byte[] ALPHABET = {0x00, 0x01, 0x10, (byte) 0xf0, (byte) 0xff};

  private static final Trie EMPTY = new Trie(ref -> Objects.requireNonNull(ref.unsaved()), null);

  private static Bytes key(Random random) {
    byte[] key = new byte[random.nextInt(4)];
    for (int i = 0; i < key.length; i++) {
      key[i] = ALPHABET[random.nextInt(ALPHABET.length)];
    }
    return Bytes.wrap(key);
  }

  private static Trie of(Map<Bytes, Bytes> content) {
    SortedMap<Bytes, Optional<Bytes>> writes = new TreeMap<>();
    content.forEach((key, value) -> writes.put(key, Optional.of(value)));
    return EMPTY.with(writes, _ -> {});
  }

  private static Set<SubtreeRef> refs(@Nullable SubtreeRef root) {
    Set<SubtreeRef> all = new HashSet<>();
    if (root != null) {
      all.add(root);
      EMPTY.nodes().load(root).children().forEach(child -> all.addAll(refs(child)));
    }
    return all;
  }

  private static List<Bytes> chunks(Trie trie) {
    return Stream.generate(new SnapshotChunkWriter(trie)::next)
        .takeWhile(Optional::isPresent)
        .map(Optional::get)
        .toList();
  }

  @Property(tries = 200)
  @Tag("slow")
  void behavesAsASortedMapWhoseCommitmentDependsOnlyOnItsContent(@ForAll long seed) {
    Random random = new Random(seed);
    TreeMap<Bytes, Bytes> model = new TreeMap<>();
    Trie trie = EMPTY;
    for (int step = 0; step < 20; step++) {
      Map<Bytes, Bytes> before = Map.copyOf(model);
      SortedMap<Bytes, Optional<Bytes>> writes = new TreeMap<>();
      double deletions = random.nextDouble();
      for (int i = random.nextInt(1 << random.nextInt(7)); i >= 0; i--) {
        writes.put(
            key(random), Optional.of(key(random)).filter(_ -> random.nextDouble() > deletions));
      }
      writes.forEach((key, value) -> model.compute(key, (_, _) -> value.orElse(null)));
      List<SubtreeRef> replaced = new ArrayList<>();
      Trie next = trie.with(writes, replaced::add);

      Set<SubtreeRef> gone = refs(trie.root());
      gone.removeAll(refs(next.root()));
      assertEquals(gone, Set.copyOf(replaced));
      assertEquals(gone.size(), replaced.size());
      assertEquals(of(model).commitment(), next.commitment());
      assertEquals(before.equals(model), trie.commitment().equals(next.commitment()));
      assertEquals(
          model.keySet().stream().mapToLong(Bytes::length).sum()
              + model.values().stream().mapToLong(Bytes::length).sum(),
          next.size());
      for (int probe = 0; probe < 5; probe++) {
        Bytes key = key(random);
        assertEquals(Optional.ofNullable(model.get(key)), next.get(key));
        assertEquals(Optional.ofNullable(before.get(key)), trie.get(key));
        TrieCursor cursor = next.from(key);
        model.tailMap(key).entrySet().forEach(entry -> assertEquals(entry, cursor.next()));
        assertNull(cursor.next());
      }
      trie = next;
    }
  }

  @Property(tries = 10)
  void onlyTheNextChunkIsAcceptedAndAWrongOneChangesNothing(@ForAll long seed) throws Exception {
    Random random = new Random(seed);
    Map<Bytes, Bytes> content = new HashMap<>();
    while (content.size() < 30) {
      content.put(key(random), Bytes.wrap(new byte[10_000 + random.nextInt(20_000)]));
    }
    Trie trie = of(content);
    List<Bytes> chunks = chunks(trie);
    assertTrue(chunks.size() > 2);
    SnapshotChunkVerifier reader = new SnapshotChunkVerifier(trie.commitment());
    for (int i = 0; i < chunks.size(); i++) {
      Bytes chunk = chunks.get(i);
      Bytes other = chunks.get((i + 1) % chunks.size());
      byte[] flipped = chunk.toByteArray();
      flipped[random.nextInt(random.nextBoolean() ? 12 : flipped.length)] ^= 1;
      for (Bytes wrong :
          List.of(
              Bytes.wrap(flipped),
              Bytes.EMPTY,
              other,
              chunk.slice(0, random.nextInt(chunk.length())),
              new CanonicalWriter(0).raw(chunk).raw(other).toBytes())) {
        assertThrows(DecodeException.class, () -> reader.accept(wrong));
      }
      assertEquals(i == chunks.size() - 1, reader.accept(chunk));
    }
    assertThrows(DecodeException.class, () -> reader.accept(Bytes.EMPTY));
  }

  @Example
  void anEmptyTrieHasOneChunk() throws Exception {
    assertEquals(1, chunks(EMPTY).size());
    assertTrue(new SnapshotChunkVerifier(EMPTY.commitment()).accept(chunks(EMPTY).getFirst()));
  }

  @Example
  void theDeepestTrieAndTheLargestValueFitTheLimits() throws Exception {
    Map<Bytes, Bytes> content = new HashMap<>();
    for (int nibble = 0; nibble < 2 * TrieNode.MAX_KEY_BYTES; nibble++) {
      byte[] key = new byte[TrieNode.MAX_KEY_BYTES];
      key[nibble / 2] = (byte) (nibble % 2 == 0 ? 0x10 : 0x01);
      content.put(Bytes.wrap(key), Bytes.wrap(new byte[nibble == 0 ? Store.MAX_VALUE_BYTES : 0]));
    }
    assertEquals(Store.MAX_KEY_BYTES + 1, TrieNode.MAX_KEY_BYTES);
    Trie trie = of(content);
    SnapshotChunkVerifier reader = new SnapshotChunkVerifier(trie.commitment());
    boolean isComplete = false;
    for (Bytes chunk : chunks(trie)) {
      assertTrue(chunk.length() <= StreamingSnapshotApplication.MAX_CHUNK_BYTES);
      isComplete = reader.accept(chunk);
    }
    assertTrue(isComplete);
  }

  @Example
  void tenTimesTheKeysCostAtMostOneMoreNodePerWrite() {
    assertTrue(replacedBy100Writes(30_000) <= replacedBy100Writes(3_000) + 100);
  }

  private static int replacedBy100Writes(int keys) {
    List<Bytes> all = new Random(1).longs(keys).mapToObj(Bytes::ofLong).toList();
    SortedMap<Bytes, Optional<Bytes>> writes = new TreeMap<>();
    all.subList(0, 100).forEach(key -> writes.put(key, Optional.of(Bytes.EMPTY)));
    List<SubtreeRef> replaced = new ArrayList<>();
    of(all.stream().collect(Collectors.toMap(key -> key, key -> key))).with(writes, replaced::add);
    return replaced.size();
  }

  /** The expected value was computed from the specification, without this code. */
  @Example
  void theCommitmentIsPinned() {
    Trie trie =
        of(
            Map.of(
                Bytes.ofUtf8("a"), Bytes.ofUtf8("1"),
                Bytes.ofUtf8("ab"), Bytes.ofUtf8("22"),
                Bytes.ofUtf8("b"), Bytes.EMPTY));
    assertEquals(
        Hash.parse("0xdd85fcf6ad7302fa5a767accc63ab2289cf984686170c13932e8c594113fc199"),
        trie.commitment());
  }
}
