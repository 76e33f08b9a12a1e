package io.hotshot4j.api.types;

/**
 * How a network keeps payloads available. This is part of the genesis.
 *
 * @param committeeSize the size of the data availability (DA) committee; 0 if every member stores
 *     every payload
 */
public record Availability(int committeeSize) {
  /** Every member stores the payload before it votes. */
  public static final Availability ALL = new Availability(0);

  private static final int CODE_ALL = 0;
  private static final int CODE_COMMITTEE = 1;

  /** Throws an {@link IllegalArgumentException} if a value is out of range. */
  public Availability {
    if (committeeSize < 0 || committeeSize > Committee.MAX_MEMBERS) {
      throw new IllegalArgumentException(
          "a data availability committee must have 1 to "
              + Committee.MAX_MEMBERS
              + " members, not "
              + committeeSize);
    }
  }

  /**
   * Returns the mode in which the members with the most stake store the full payload. Every other
   * member stores a share; shares covering a third of the stake can reconstruct the payload.
   *
   * @param members the size of the DA committee, from 1 to the number of members in the network
   */
  public static Availability committee(int members) {
    if (members < 1) {
      throw new IllegalArgumentException(
          "a data availability committee must have at least 1 member, not " + members);
    }
    return new Availability(members);
  }

  /** Returns whether payloads are dispersed, with only the DA committee storing them in full. */
  public boolean isDispersed() {
    return committeeSize > 0;
  }

  CanonicalWriter write(CanonicalWriter writer) {
    return isDispersed() ? writer.u8(CODE_COMMITTEE).i32(committeeSize) : writer.u8(CODE_ALL);
  }

  static Availability read(CanonicalReader reader) throws DecodeException {
    int code = reader.u8();
    return switch (code) {
      case CODE_ALL -> ALL;
      case CODE_COMMITTEE -> committee(reader.i32());
      default -> throw new DecodeException("unknown availability " + code);
    };
  }

  @Override
  public String toString() {
    return isDispersed() ? "committee(" + committeeSize + ")" : "all";
  }
}
