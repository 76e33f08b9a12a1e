package io.hotshot4j.state.internal.trie;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A cache with room for three nodes. */
class TrieNodeCacheTest {
  private final TrieNodeCache cache = new TrieNodeCache(3L * leaf().weight());

  private static TrieNode leaf() {
    return TrieNode.leaf(Bytes.ofUtf8("key"), Bytes.EMPTY);
  }

  private SubtreeRef add() {
    SubtreeRef ref = new SubtreeRef(Hash.ZERO, 0, 1);
    cache.add(ref, leaf());
    return ref;
  }

  private static List<Boolean> areCached(SubtreeRef... refs) {
    return Stream.of(refs).map(it -> it.cached != null).toList();
  }

  @Test
  void theOldestUnusedNodeLeaves() {
    SubtreeRef used = add();
    SubtreeRef unused = add();
    SubtreeRef third = add();
    cache.get(used);

    SubtreeRef last = add();

    assertEquals(List.of(true, false, true, true), areCached(used, unused, third, last));
  }

  @Test
  void aRemovedNodeFreesItsSpaceAndItsReference() {
    SubtreeRef first = add();
    SubtreeRef second = add();
    for (int i = 0; i < 100; i++) {
      SubtreeRef replaced = add();
      cache.remove(replaced);
      cache.add(replaced, leaf());
      cache.remove(replaced);
      assertTrue(cache.references() <= 4, cache.references() + " references");
    }

    assertEquals(List.of(true, true), areCached(first, second));
  }

  @Test
  void threadsThatLoadTheSameNodeShareTheFirstCopy() {
    SubtreeRef ref = add();
    TrieNode first = cache.get(ref);

    assertSame(first, cache.add(ref, leaf()));
    assertEquals(List.of(true, true, true), areCached(ref, add(), add()));
  }
}
