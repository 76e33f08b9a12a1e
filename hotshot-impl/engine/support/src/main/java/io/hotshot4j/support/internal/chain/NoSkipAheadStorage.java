package io.hotshot4j.support.internal.chain;

import io.hotshot4j.api.app.DurableApplication;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.ForwardingStorage;

/**
 * A storage wrapper that forbids the engine to skip the log ahead to the application's database,
 * because a node extension keeps state of its own, which would miss the skipped blocks. It also
 * exposes the durable application, which the extension's wrapper may hide, so that the engine
 * refuses to start before a snapshot could replace that database.
 */
public final class NoSkipAheadStorage extends ForwardingStorage {
  private final DurableApplication application;
  private final String extension;

  /** Wraps a storage, given the unwrapped application and the name of the extension. */
  public NoSkipAheadStorage(
      ConsensusStorage storage, DurableApplication application, String extension) {
    super(storage);
    this.application = application;
    this.extension = extension;
  }

  public DurableApplication application() {
    return application;
  }

  public String extension() {
    return extension;
  }
}
