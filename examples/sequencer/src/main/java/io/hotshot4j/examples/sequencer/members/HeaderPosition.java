package io.hotshot4j.examples.sequencer.members;

import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.l1.L1Position;
import java.util.Optional;

/** Reads the L1 position that a header names, as doc/spec/l1.md#l1-in-the-sequencer places it. */
public final class HeaderPosition {
  /** An ending starts with its kind, two hashes, a sequence number and a link. */
  private static final int ENDING_BYTES = 1 + 2 * Hash.LENGTH + 2 * Long.BYTES;

  /** The largest committee whose addresses follow. */
  private static final int MAX_LISTED = 180;

  private HeaderPosition() {}

  /** Returns the position at the start of a header's data, or at the end of an ending. */
  public static Optional<L1Position> of(BlockHeader header) {
    try {
      if (header.end().isEmpty()) {
        return L1Position.ofHeader(header.application());
      }
      CanonicalReader reader = new CanonicalReader(header.application());
      reader.raw(ENDING_BYTES);
      int members = header.end().get().committee().size();
      for (int i = 0; members <= MAX_LISTED && i < members; i++) {
        reader.raw(reader.count(BlockHeader.MAX_APPLICATION_BYTES, "length of an address"));
      }
      return reader.remaining() == 0 ? Optional.empty() : Optional.of(L1Position.read(reader));
    } catch (DecodeException e) {
      return Optional.empty();
    }
  }
}
