package io.hotshot4j.state.internal.exec;

/** An operation that state rules version 3 refuses, and that earlier rules tolerate. */
public enum OperationRefusedByRules3 {
  RECIPIENT("a withdrawal to the bridge itself, which nobody can claim"),
  COMMITTEE(
      "a committee that the machine names or approves, although only the Members extension"
          + " (Rollup.members() on a rollup) changes this network's members"),
  MESSAGE_WORK("a message from L1 that needs more work than WorkLimits.perMessage");

  private final String description;

  OperationRefusedByRules3(String description) {
    this.description = description;
  }

  @Override
  public String toString() {
    return description;
  }
}
