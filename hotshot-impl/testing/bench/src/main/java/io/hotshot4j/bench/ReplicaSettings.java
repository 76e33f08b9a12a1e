package io.hotshot4j.bench;

import java.time.Duration;
import java.util.List;

/**
 * What all replicas of a measurement are told.
 *
 * @param payload bytes of a transaction besides its id
 * @param withoutVid whether shares are empty
 * @param spinWait how long the replica's thread stays awake for a message
 * @param commitVotes whether the members cast commit votes
 */
record ReplicaSettings(int payload, boolean withoutVid, Duration spinWait, boolean commitVotes) {
  /** From the four {@link #arguments}. */
  static ReplicaSettings parse(List<String> arguments) {
    return new ReplicaSettings(
        Integer.parseInt(arguments.get(0)),
        Boolean.parseBoolean(arguments.get(1)),
        Duration.parse(arguments.get(2)),
        Boolean.parseBoolean(arguments.get(3)));
  }

  /** For the command line of a replica's process. */
  List<String> arguments() {
    return List.of(
        Integer.toString(payload),
        Boolean.toString(withoutVid),
        spinWait.toString(),
        Boolean.toString(commitVotes));
  }
}
