package io.hotshot4j.examples.l2adaptor.outbox;

import io.hotshot4j.adaptor.internal.OutboxLog;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.program.internal.file.Directories;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;

/** The records of {@code outbox.log}. Executed transactions need none: nonces show them. */
final class OutboxFile implements OutboxLog.Codec<SignedTransaction> {
  private OutboxFile() {}

  /**
   * Opens the log in a directory, which is created if it is missing. Without one, nothing is
   * stored.
   *
   * @throws UncheckedIOException if it cannot be used
   */
  static OutboxLog<SignedTransaction> open(Optional<Path> directory) {
    try {
      if (directory.isPresent()) {
        Directories.createForState(directory.get());
      }
      return new OutboxLog<>(directory, new OutboxFile());
    } catch (IOException e) {
      throw new UncheckedIOException(
          "cannot use the directory " + directory.get() + ": " + FailureText.describe(e), e);
    }
  }

  @Override
  public Bytes encode(SignedTransaction transaction) {
    return transaction.encoded();
  }

  @Override
  public SignedTransaction decode(Bytes record) throws DecodeException {
    return SignedTransaction.decode(record);
  }

  @Override
  public Hash hash(SignedTransaction transaction) {
    return transaction.hash();
  }
}
