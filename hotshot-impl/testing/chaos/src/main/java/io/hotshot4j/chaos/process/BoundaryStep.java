package io.hotshot4j.chaos.process;

/** The steps from a submitted change to the first certificate of the next epoch, in order. */
public enum BoundaryStep implements Choice {
  SUBMITTED("one member has the change, and no block does"),
  DUE("the change is decided, and no member has heard that another is ready"),
  READY("all are ready, and only its leader has the ending block"),
  PROPOSED("members have voted for the ending block, which is not certified"),
  CERTIFIED("the ending block is certified and not final"),
  END_STORED("the end is stored, and the ending block is not decided; needs strace"),
  BEGUN("the next epoch has begun, and has no certified block"),
  FIRST_CERTIFIED("the next epoch's first block is certified and not decided");

  private final String description;

  BoundaryStep(String description) {
    this.description = description;
  }

  @Override
  public String description() {
    return description;
  }
}
