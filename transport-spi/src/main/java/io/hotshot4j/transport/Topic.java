package io.hotshot4j.transport;

/**
 * A broadcast group. A broadcast goes to every subscriber of the topic except the sender.
 *
 * @param name 1 to 64 characters from {@code a-z 0-9 . -}
 */
public record Topic(String name) {
  /** Validates the name. */
  public Topic {
    if (!name.matches("[a-z0-9.-]{1,64}")) {
      throw new IllegalArgumentException(
          "a topic name must have 1 to 64 characters from a-z 0-9 . -, not '" + name + "'");
    }
  }
}
