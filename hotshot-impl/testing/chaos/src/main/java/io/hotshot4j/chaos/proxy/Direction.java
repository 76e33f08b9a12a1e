package io.hotshot4j.chaos.proxy;

/** Which way bytes go. */
public enum Direction {
  TO_SERVER,
  TO_CLIENT
}
