package io.hotshot4j.engine;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import java.util.ArrayList;
import java.util.List;

/**
 * The settings that a member announces to its peers. They are not signed, and never decide whether
 * a block is valid.
 *
 * @param approvesFeeAddresses whether its operator approves the switch to leader-chosen fee
 *     addresses
 * @param forks its {@linkplain ForkSchedule#times times of forks}
 */
record Notice(boolean approvesFeeAddresses, List<Long> forks) {
  static final int MARK = 0xE6;
  private static final int MAX_FORKS = 32;

  Bytes encoded() {
    CanonicalWriter out = new CanonicalWriter(64).u8(MARK);
    out.u8(approvesFeeAddresses ? 1 : 0).i32(forks.size());
    forks.forEach(out::i64);
    return out.toBytes();
  }

  /** Decodes a notice. It ignores other flags and trailing bytes, which a later release may add. */
  static Notice decode(Bytes frame) throws DecodeException {
    CanonicalReader in = new CanonicalReader(frame);
    in.u8();
    boolean approves = (in.u8() & 1) == 1;
    List<Long> forks = new ArrayList<>();
    for (int left = in.count(MAX_FORKS, "number of forks"); left > 0; left--) {
      forks.add(in.i64());
    }
    return new Notice(approves, List.copyOf(forks));
  }
}
