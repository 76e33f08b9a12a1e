package io.hotshot4j.storage.internal;

import java.io.IOException;

/** Keeps a part of a storage from being used while the storage is closed. */
public interface ClosedStorageGuard {
  /** Fails unless the storage is open. */
  void require() throws IOException;
}
