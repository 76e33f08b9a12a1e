package io.hotshot4j.examples.sequencer.node;

/**
 * Classifies a node's free disk space. The node must stop at the reserve, because a clean stop
 * needs some space and failed writes lose data. The warning comes early, because members with equal
 * disks fill them at the same time. Not thread-safe.
 */
final class DiskSpace {
  /** What a node does about it. */
  enum Room {
    ENOUGH,
    /** It goes on, and somebody has to make room soon. */
    LITTLE,
    /** It does not take part. */
    NONE
  }

  private static final long LEAST_RESERVE = 16L << 20;
  private static final long MOST_RESERVE = 1L << 30;

  private Room room = Room.ENOUGH;

  /** A twentieth of the disk, from 16 MiB to 1 GiB. */
  static long reserve(long total) {
    return Math.max(LEAST_RESERVE, Math.min(MOST_RESERVE, total / 20));
  }

  /** What has to be free again for a node that has stopped to go on. */
  static long enoughAgain(long total) {
    return reserve(total) / 2 * 3;
  }

  /** Whether a write that failed may have failed for want of room. */
  static boolean isScarce(long usable, long total) {
    return usable < 3 * reserve(total);
  }

  /** Takes the bytes that can be used, and those of the whole disk. */
  Room observe(long usable, long total) {
    if (usable < reserve(total) || room == Room.NONE && usable < enoughAgain(total)) {
      room = Room.NONE;
    } else {
      room = isScarce(usable, total) ? Room.LITTLE : Room.ENOUGH;
    }
    return room;
  }

  /** A write has failed for want of room, whatever the disk says by now. */
  void exhausted() {
    room = Room.NONE;
  }
}
