package io.hotshot4j.state.internal.exec;

import io.hotshot4j.state.internal.trie.Ref;
import io.hotshot4j.state.internal.trie.Trie;
import java.util.List;

/**
 * The state after a block that is not applied yet.
 *
 * @param replaced the nodes of the parent's trie that are not in this one
 */
public record Layer<R>(Slot slot, Trie trie, List<Ref> replaced, List<Executed<R>> executed) {}
