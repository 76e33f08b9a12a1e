package io.hotshot4j.settlement.types;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/**
 * The Merkle tree of blocks whose root members sign for L1 in a network with a data availability
 * committee. An empty block ({@code PayloadVerifier.standIn}) replaces each block whose
 * erasure-coded shares yield no valid payload, so a contract needs a block's {@link #settled} form
 * and its {@link #path}. The tree grows as the node retrieves payloads. Results are empty for
 * heights that it does not have. Thread-safe.
 */
public interface SettlementTree {
  /** Returns the lowest height that this node can prove; empty before protocol version 3. */
  OptionalLong first();

  /** Returns the lowest height whose payload this node has yet to check. */
  long size();

  /**
   * Returns the form of a decided block that is in the tree: the block itself, or the empty block
   * that replaces it if it has no valid payload.
   */
  Optional<Block> settled(Block decided);

  /** Returns the root that members sign at a height: that of all lower blocks. */
  Optional<Hash> rootBelow(long height);

  /** Returns the Merkle path of a block to the {@linkplain #rootBelow root} at a greater height. */
  Optional<List<Hash>> path(long height, long until);

  /**
   * Returns the encoded certificate, the members' signatures, with which a client verifies the
   * tree. It is for a state at or above {@code height}, which the tree must have. The stage fails
   * with an {@link java.io.IOException} if too few of the current members sign within about 5 s. It
   * may complete on a thread that must not be blocked.
   */
  CompletionStage<Bytes> certificate(long height);
}
