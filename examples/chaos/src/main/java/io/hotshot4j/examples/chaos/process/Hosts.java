package io.hotshot4j.examples.chaos.process;

import java.util.List;
import java.util.Optional;

/** Where the processes of a network run. By default all share the loopback interface. */
interface Hosts {
  /** Stands for a process that is not one of the numbered nodes. */
  int NO_NODE = 0;

  Hosts LOOPBACK = new Hosts() {};

  Hosts WITHOUT_CDN =
      new Hosts() {
        @Override
        public Optional<String> cdn() {
          return Optional.empty();
        }
      };

  /** The address at which nodes reach the CDN server, if there is one. */
  default Optional<String> cdn() {
    return Optional.of("127.0.0.1");
  }

  /** The address of a node's HTTP API. */
  default String api(int node) {
    return "127.0.0.1";
  }

  /** The words that make a command run on a node's host. */
  default List<String> prefix(int node) {
    return List.of();
  }
}
