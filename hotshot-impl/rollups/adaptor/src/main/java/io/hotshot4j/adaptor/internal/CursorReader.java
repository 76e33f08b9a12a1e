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

/** Reads how far a rollup contract is written in L1's finalized block. */
public final class CursorReader implements FinalityPoller.Reader {
  /**
   * Counts the parts of a block. The phase 1 contract does not record whether a block's last part
   * has arrived.
   */
  @FunctionalInterface
  public interface Parts {
    /** Returns the number of parts in which phase 1 writes the HotShot block at this height. */
    int of(long height) throws IOException, InterruptedException;
  }

  private final EthereumAddress address;
  private final Parts parts;
  private final FinalizedValue<Cursor> finalized = new FinalizedValue<>();

  /**
   * Whether the contract is of phase 1. It is empty until read, and is read again after a failure.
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
