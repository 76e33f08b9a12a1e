package io.hotshot4j.core.rules;

import io.hotshot4j.api.types.Leaf;

/** Determines whether a certified child decides its parent. */
@FunctionalInterface
public interface CommitRule {
  /** The two-chain rule: the child's view directly follows the parent's (HotStuff-2, section 4). */
  CommitRule TWO_CHAIN = (parent, child) -> child.view().follows(parent.view());

  /** Returns whether the parent is decided once this child is certified. */
  boolean decides(Leaf parent, Leaf child);
}
