package io.hotshot4j.adaptor.internal;

import io.hotshot4j.client.ClientException;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.FinalityPoller;
import io.hotshot4j.ethereum.internal.l1.FinalizedValue;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Reads up to which HotShot height a rollup has been posted to its contract, as of L1's finalized
 * block.
 */
public final class CursorReader implements FinalityPoller.Reader {
  /**
   * Counts the parts into which a HotShot block's data is split for posting to L1. The rollup
   * contract does not record whether a block's last part has arrived.
   */
  @FunctionalInterface
  public interface Parts {
    /**
     * Returns the number of parts into which the data of the HotShot block at this height is split
     * for posting to L1.
     */
    int of(long height) throws IOException, InterruptedException;
  }

  private final EthereumAddress address;
  private final Parts parts;
  private final FinalizedValue<Cursor> finalized = new FinalizedValue<>();

  /**
   * Whether the contract has an operator who posts the transactions themselves (phase 1). It is
   * empty until read from L1, and is read again after a failure.
   */
  private Optional<Boolean> phase1 = Optional.empty();

  /** Creates a reader for the contract at an address. */
  public CursorReader(EthereumAddress address, Parts parts) {
    this.address = address;
    this.parts = parts;
  }

  @Override
  public void read(Rpc provider, long known, LongConsumer found)
      throws IOException, InterruptedException {
    Contract rollup = new Contract(provider, address);
    boolean operated = phase1.isPresent() ? phase1.get() : Identity.operator(rollup).isPresent();
    phase1 = Optional.empty();
    Cursor cursor =
        finalized
            .read(provider, block -> Optional.of(Cursor.read(rollup, operated, block)))
            .orElse(Cursor.NONE);
    found.accept(cursor.height());
    try {
      if (cursor.height() >= known
          && cursor.parts() > 0
          && cursor.parts() >= parts.of(cursor.height())) {
        found.accept(cursor.height() + 1);
      }
    } catch (ClientException e) {
      throw new IOException(FailureText.text(e), e);
    }
    phase1 = Optional.of(operated);
  }
}
