package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.HotShotException;

/**
 * Signals that the network has switched to a version of the machine or the rules that this node
 * lacks.
 */
public final class UnsupportedVersionFailure extends HotShotException {
  private static final long serialVersionUID = 1L;

  UnsupportedVersionFailure(String message) {
    super(message);
  }
}
