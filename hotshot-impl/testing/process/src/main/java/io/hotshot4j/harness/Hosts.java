package io.hotshot4j.harness;

import java.util.List;
import java.util.Optional;

/** Where the processes of a network run. By default all share the loopback interface. */
public interface Hosts {
  /** Stands for a process that is not one of the numbered nodes. */
  int NO_NODE = 0;

  Hosts LOOPBACK = new Hosts() {};

  /** Returns the address at which nodes reach the CDN server, if there is one. */
  default Optional<String> cdn() {
    return Optional.of(api(NO_NODE));
  }

  /** Returns the address of a node's HTTP API. */
  default String api(int node) {
    return "127.0.0.1";
  }

  /** Returns the words that make a command run on a node's host. */
  default List<String> prefix(int node) {
    return List.of();
  }
}
