package io.hotshot4j.node.members;

import io.hotshot4j.api.HotShotException;
import java.io.IOException;

/** Thrown when a change of members is refused. The message says why, and what to do. */
public final class ChangeException extends HotShotException {
  private static final long serialVersionUID = 1L;

  private final String code;

  ChangeException(String code, String message) {
    super(message);
    this.code = code;
  }

  ChangeException(String message, IOException cause) {
    super(message, cause);
    this.code = "unusable_file";
  }

  static ChangeException invalid(String message) {
    return new ChangeException("invalid_change", message);
  }

  static ChangeException impossibleLimits(String message) {
    return new ChangeException("impossible_limits", message);
  }

  /** Returns the kind of refusal, such as {@code too_few_approvals} or {@code expired}. */
  public String code() {
    return code;
  }
}
