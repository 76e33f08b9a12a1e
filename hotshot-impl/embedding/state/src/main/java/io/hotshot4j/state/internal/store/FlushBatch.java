package io.hotshot4j.state.internal.store;

import io.hotshot4j.state.internal.trie.SubtreeRef;
import io.hotshot4j.state.internal.trie.TrieNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One batched write to the backend: the new head record, the new trie nodes, the other changed
 * records, and the progress of deleting obsolete records before and after this write.
 */
record FlushBatch(
    BackendHeadRecord head,
    List<SubtreeRef> nodes,
    UnflushedChanges changes,
    StaleRecordSweepProgress before,
    StaleRecordSweepProgress after) {
  /**
   * Collects the unsaved nodes of a trie, and gives them consecutive ids in the order of their
   * keys.
   */
  static void number(@Nullable SubtreeRef ref, long firstId, List<SubtreeRef> created) {
    TrieNode node = ref == null ? null : ref.unsaved();
    if (ref != null && node != null) {
      ref.assign(firstId + created.size());
      created.add(ref);
      for (int i = 0; i < node.childCount(); i++) {
        number(node.childAt(i), firstId, created);
      }
    }
  }
}
