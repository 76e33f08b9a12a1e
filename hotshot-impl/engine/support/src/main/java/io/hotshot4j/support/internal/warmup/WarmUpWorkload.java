package io.hotshot4j.support.internal.warmup;

import io.hotshot4j.api.LocalNode;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.transport.Transport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The throwaway members and transactions of a warm-up, which runs a temporary network so that the
 * JIT compiles the hot code. A node's extension may supply one.
 */
public interface WarmUpWorkload {
  /** The time after which a step of a workload has failed. */
  Duration TIMEOUT = Duration.ofMinutes(1);

  /** The only address on which members may listen. */
  String HOST = "127.0.0.1";

  /**
   * Starts a member in each of the network's data directories. This method and the returned client
   * run on one thread, which may be interrupted.
   */
  Client start(Network network) throws Exception;

  /** Uses the members as a client would. */
  interface Client {
    /** Submits a transaction with this number, and waits until it is decided. */
    void submit(int number) throws Exception;
  }

  /** The parts from which a workload starts its members. */
  interface Network {
    /** Returns the members' data directories, each with a new key. */
    List<Path> homes();

    /**
     * Returns a genesis of the throwaway members' keys, with the real node's protocol version and
     * data availability mode.
     */
    Genesis genesis();

    /**
     * Opens a member's transport to the other members. It is of the same kind as the real node's,
     * if that is one of this library's transports.
     */
    Transport connect(LocalNode member);

    /** Starts a CDN server for the members on {@link #HOST}, and returns its port. */
    int startCdn(Timing timing) throws IOException;

    /**
     * Registers a resource to be closed when the warm-up ends, and returns it. Resources are closed
     * in reverse order of registration.
     */
    <T extends AutoCloseable> T own(T resource);
  }

  /** Returns a distinct transaction for each number, in namespace 1 and of varying length. */
  static byte[] transaction(int number) {
    return ByteBuffer.allocate(100 + number % 7 * 201).putLong(1).putInt(number).array();
  }

  /**
   * Waits at most {@code TIMEOUT} for an asynchronous step of the warm-up, and returns its result.
   */
  static <T> T await(CompletionStage<T> step)
      throws InterruptedException, ExecutionException, TimeoutException {
    return step.toCompletableFuture().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  /**
   * Returns the member to which a numbered transaction is submitted. The choice rotates out of step
   * with the leaders, so that some transactions are forwarded.
   */
  static <T> T choose(List<T> members, int number) {
    return members.get(number / 5 % members.size());
  }
}
