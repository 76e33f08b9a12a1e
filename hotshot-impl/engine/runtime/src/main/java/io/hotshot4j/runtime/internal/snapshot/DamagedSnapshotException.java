package io.hotshot4j.runtime.internal.snapshot;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A snapshot's file is missing, truncated or invalid. Unlike other errors, that will not pass. */
final class DamagedSnapshotException extends IOException {
  private static final long serialVersionUID = 1L;

  DamagedSnapshotException(@Nullable String message, @Nullable Exception cause) {
    super(message, cause);
  }
}
