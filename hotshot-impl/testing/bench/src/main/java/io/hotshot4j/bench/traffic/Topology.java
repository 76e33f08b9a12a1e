package io.hotshot4j.bench.traffic;

/** The one-way delays between members. Member i is in region i mod 10. */
enum Topology {
  /** Every frame takes 50 ms. */
  UNIFORM,
  /** Frames go directly from one region to another. */
  MESH,
  /** Frames go through a relay in us-east-1. */
  RELAY;

  /**
   * Round-trip times in milliseconds between the AWS regions us-west-1, us-east-1, eu-west-1,
   * ap-northeast-1, eu-north-1, ap-south-1, sa-east-1, eu-central-1, ap-northeast-2 and
   * ap-southeast-2. The values are rounded medians from cloudping.co, and the choice of regions is
   * that of commonware's Alto benchmark.
   */
  private static final int[][] ROUND_TRIP_MILLIS = {
    {3, 64, 130, 108, 173, 232, 175, 153, 134, 139},
    {64, 6, 70, 150, 112, 191, 115, 93, 180, 200},
    {130, 70, 3, 202, 40, 126, 178, 27, 233, 256},
    {108, 150, 202, 3, 247, 134, 259, 227, 36, 106},
    {173, 112, 40, 247, 3, 149, 223, 23, 250, 271},
    {232, 191, 126, 134, 149, 3, 301, 129, 135, 155},
    {175, 115, 178, 259, 223, 301, 3, 205, 290, 312},
    {153, 93, 27, 227, 23, 129, 205, 4, 231, 251},
    {134, 180, 233, 36, 250, 135, 290, 231, 4, 146},
    {139, 200, 256, 106, 271, 155, 312, 251, 146, 4}
  };

  private static final int RELAY_REGION = 1;
  private static final long UNIFORM_NANOS = 50_000_000;

  long delayNanos(int from, int to) {
    return switch (this) {
      case UNIFORM -> UNIFORM_NANOS;
      case MESH -> oneWayNanos(from, to);
      case RELAY -> oneWayNanos(from, RELAY_REGION) + oneWayNanos(RELAY_REGION, to);
    };
  }

  private static long oneWayNanos(int from, int to) {
    int regions = ROUND_TRIP_MILLIS.length;
    return ROUND_TRIP_MILLIS[from % regions][to % regions] * 1_000_000L / 2;
  }
}
