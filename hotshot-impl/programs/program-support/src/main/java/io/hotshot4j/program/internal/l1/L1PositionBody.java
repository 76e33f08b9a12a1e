package io.hotshot4j.program.internal.l1;

import io.hotshot4j.l1.L1Block;
import io.hotshot4j.l1.L1Position;

/**
 * The JSON form of an {@link L1Position}: how far the chain has read the inbox, the L1 contract
 * that holds messages for the network. The number, hash and timestamp (in seconds) are those of the
 * last L1 block read, and {@code next} is the index of the first undelivered message.
 */
public record L1PositionBody(String inbox, long number, String hash, long timestamp, long next) {
  /** Returns the JSON form of an {@link L1Position}. */
  public static L1PositionBody of(L1Position position) {
    L1Block block = position.block();
    return new L1PositionBody(
        "0x" + position.inbox().toHex(),
        block.number(),
        block.hash().toString(),
        block.timeSeconds(),
        position.next());
  }
}
