package io.hotshot4j.support.internal.chain;

import io.hotshot4j.api.app.DurableApplication;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.ForwardingStorage;

/**
 * A storage whose log must not skip ahead to the application's database, because an extension of
 * the node keeps state of its own. It tells the engine of that database, which the extension's
 * wrapper may hide, so that the engine refuses the start before a snapshot could replace it.
 */
public final class GuardedStorage extends ForwardingStorage {
  private final DurableApplication application;
  private final String extension;

  /** Takes the application without its wrappers, and the name of the extension. */
  public GuardedStorage(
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
