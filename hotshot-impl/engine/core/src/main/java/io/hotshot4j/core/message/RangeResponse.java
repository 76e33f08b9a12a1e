package io.hotshot4j.core.message;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Payload;
import java.util.List;
import java.util.Optional;

/**
 * The reply to a {@link RangeRequest}: consecutive decided blocks and the last one's commit proof.
 *
 * @param decided the sender's last decided height
 * @param blocks in ascending order from the requested height; empty if the sender has none
 * @param proof the last block's commit proof; empty if there are no blocks, or the sender has no
 *     proof for any of them. A replica accepts no blocks without a proof
 */
public record RangeResponse(BlockHeight decided, List<Entry> blocks, Optional<CommitProof> proof)
    implements ResponseMessage {
  /** The maximum number of blocks in a response. */
  public static final int MAX_BLOCKS = 64;

  /** A decided block and its encoded payload. */
  public record Entry(Block block, Bytes payload) {
    /** Decodes the payload, which verification of the response has shown to be well formed. */
    public Payload verifiedPayload() {
      try {
        return Payload.decode(payload, payload.length() / 4);
      } catch (DecodeException e) {
        throw new IllegalStateException("cannot decode a verified payload", e);
      }
    }
  }

  /** Copies the list. */
  public RangeResponse {
    blocks = List.copyOf(blocks);
  }
}
