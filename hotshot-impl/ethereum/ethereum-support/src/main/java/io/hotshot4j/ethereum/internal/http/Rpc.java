package io.hotshot4j.ethereum.internal.http;

import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/** One JSON-RPC server, or several with failover between them. */
public interface Rpc {
  /** A sequence of JSON-RPC calls that must all go to the same server, and is safe to repeat. */
  @FunctionalInterface
  interface Read<T> {
    /** Makes the calls on {@code server}, and returns their result. */
    T from(Rpc server) throws IOException;
  }

  /**
   * Calls a method and returns its result, which may be null.
   *
   * @throws RpcErrorException if the server answers with an error
   */
  Json call(String method, @Nullable Object... parameters) throws RpcException;

  /** Returns the scheme, host and port of the server in use, which are safe to print. */
  URI server();

  /**
   * Runs {@code read} with all its calls going to one server. If it throws and there is another
   * server, it starts again there.
   */
  default <T> T fromOne(Read<T> read) throws IOException {
    return read.from(this);
  }

  /** Returns the number of the latest block. Pass it to reads that must all see the same state. */
  default long head() throws IOException {
    return call("eth_blockNumber").counter();
  }

  /** Returns an account's balance in the latest block, in wei. */
  default BigInteger balance(String address) throws IOException {
    return call("eth_getBalance", address, "latest").quantity();
  }
}
