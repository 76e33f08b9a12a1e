package io.hotshot4j.engine;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.engine.internal.relay.Relay;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import io.hotshot4j.support.internal.text.SettingName;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** The connection to one execution client. It connects on demand, and again after a failure. */
public final class EngineClient implements AutoCloseable {
  static final SettingName ENGINE_URL =
      new SettingName("ENGINE_URL", "the URL in EngineClient.builder");
  static final SettingName JWT_SECRET =
      new SettingName("JWT_SECRET", "the secret in EngineClient.builder");

  /**
   * The size limit of a response. It fits the largest block in hexadecimal, plus 16 MiB for about
   * 60 blobs.
   */
  private static final int MAX_RESPONSE_BYTES = 2 * Genesis.MOST_BLOCK_BYTES + (16 << 20);

  private final Http http = Http.withoutProxy("hotshot-engine-http", MAX_RESPONSE_BYTES);
  private final EngineApi api;
  private final Optional<JsonRpc> eth;

  private EngineClient(Builder builder) {
    JwtSecret secret = builder.secret;
    JsonRpc.Access engine =
        access(
            Optional.of(() -> secret.token(Instant.now().getEpochSecond())),
            ENGINE_URL,
            "both sides have the same JWT secret (%s), that their clocks agree"
                .formatted(JWT_SECRET));
    JsonRpc.Access open =
        access(
            Optional.empty(),
            Relay.ETH_URL,
            "this URL (" + Relay.ETH_URL + ") is not the Engine API's port");
    this.api = new EngineApi(new JsonRpc(http, builder.engineUrl, builder.timeout, engine));
    this.eth = builder.ethUrl.map(url -> new JsonRpc(http, url, builder.timeout, open));
  }

  private static JsonRpc.Access access(
      Optional<Supplier<String>> tokens, SettingName url, String check) {
    return new JsonRpc.Access(
        tokens,
        "; check that the execution client is running and listens there (" + url + ")",
        "; check that " + check + ", and that the client allows this host name");
  }

  /**
   * Returns a builder for the client with this Engine API, usually on port 8551.
   *
   * @throws IllegalArgumentException if the URL is not an HTTP or HTTPS one
   */
  public static Builder builder(URI engineUrl, JwtSecret secret) {
    return new Builder(engineUrl, secret);
  }

  /** The settings of a client. */
  public static final class Builder {
    private final URI engineUrl;
    private final JwtSecret secret;
    private Optional<URI> ethUrl = Optional.empty();
    private Duration timeout = Duration.ofSeconds(8);
    private boolean allowsPlainText;

    private Builder(URI engineUrl, JwtSecret secret) {
      this.engineUrl = requireHttp(engineUrl, "Engine API");
      this.secret = Objects.requireNonNull(secret);
    }

    /**
     * Sets the execution client's public JSON-RPC URL, which wallets use, usually on port 8545.
     * With it, the members relay pending transactions to the leader. Without it, the members'
     * execution clients must be peers of each other.
     */
    public Builder ethUrl(URI url) {
      ethUrl = Optional.of(requireHttp(url, "JSON-RPC"));
      return this;
    }

    /**
     * Sets how long a call may take. The default is 8 s, the longest that the Engine API specifies.
     */
    public Builder timeout(Duration limit) {
      if (limit.compareTo(Duration.ofMillis(1)) < 0) {
        throw new IllegalArgumentException("the timeout must be at least 1 ms: " + limit);
      }
      timeout = limit;
      return this;
    }

    /**
     * Allows an Engine API on another machine or in another container over plain HTTP. Anyone on
     * the path can copy a request's token, and control the execution client for about a minute.
     */
    public Builder allowPlainText() {
      allowsPlainText = true;
      return this;
    }

    /**
     * Creates the client without connecting.
     *
     * @throws IllegalArgumentException if the Engine API's URL is neither HTTPS nor on loopback,
     *     unless that is {@linkplain #allowPlainText allowed}
     */
    public EngineClient build() {
      if (!allowsPlainText) {
        Http.requireSafeForToken(List.of(engineUrl), "EngineClient.Builder.allowPlainText");
      }
      return new EngineClient(this);
    }

    private static URI requireHttp(URI url, String what) {
      if (url.getAuthority() == null || !String.valueOf(url.getScheme()).matches("(?i)https?")) {
        throw new IllegalArgumentException(
            "the " + what + " URL must start with http:// or https:// and name a host");
      }
      if (!Http.hasHost(url)) {
        throw new IllegalArgumentException(
            "the "
                + what
                + " URL has an invalid host or port; with https or a user, a host name must not contain '_'");
      }
      if (url.getPort() == 0 || url.getPort() > 65_535) {
        throw new IllegalArgumentException(
            "the " + what + " URL must have a port from 1 to 65535, not " + url.getPort());
      }
      return url;
    }
  }

  /**
   * Returns the hash of the client's block 0, which is the {@linkplain Genesis#initialState initial
   * state} of a network for its chain. This call blocks.
   *
   * @throws EngineException if the client does not answer
   */
  public Hash genesisHash() {
    try {
      return api.genesis().id().hash();
    } catch (JsonException e) {
      throw new EngineException(String.valueOf(e.getMessage()), e);
    }
  }

  /**
   * Returns the number of the client's latest block. This call blocks.
   *
   * @throws EngineException if the client does not answer
   */
  public long latestNumber() {
    return block("latest").number();
  }

  /**
   * Returns the hash of the execution block with this number. A network whose genesis has that hash
   * as its initial state continues the existing chain from that block, provided that no execution
   * client has a later one. This call blocks.
   *
   * @throws EngineException if the client does not answer, or does not have the block
   */
  public Hash blockHash(long number) {
    if (number < 0) {
      throw new IllegalArgumentException("a block number must not be negative: " + number);
    }
    return block(Json.quantity(number)).hash();
  }

  /**
   * Checks a bridge's exit address, the address on this chain to which users send coins to withdraw
   * them to L1. Returns why the bridge must not be activated, or empty if the address has no code.
   * A transfer to an address with code can fail, and would still be paid out on L1. An execution
   * client that does not answer is a reason too. This call blocks.
   *
   * @see io.hotshot4j.l1.L1Follower.Builder#allowBridge
   */
  public Optional<String> objectionToExit(Bytes address) {
    try {
      return api.hasCode(address)
          ? Optional.of(
              "the bridge's exit address 0x%s has code on this chain; deploy another bridge"
                  .formatted(address.toHex()))
          : Optional.empty();
    } catch (JsonException e) {
      return Optional.of("cannot check the bridge's exit address: " + e.getMessage());
    }
  }

  /**
   * Returns the number of the execution block with a hash, if the client has it. This call blocks.
   */
  public OptionalLong numberOf(Hash block) throws IOException {
    return api.anchor(block).stream().mapToLong(it -> it.id().number()).findAny();
  }

  private BlockId block(String numberOrTag) {
    try {
      return api.block(numberOrTag)
          .orElseThrow(() -> new RpcException("the client does not have block " + numberOrTag));
    } catch (JsonException e) {
      throw new EngineException(String.valueOf(e.getMessage()), e);
    }
  }

  EngineApi api() {
    return api;
  }

  Optional<JsonRpc> eth() {
    return eth;
  }

  /** Aborts all calls and stops the client's threads. */
  @Override
  public void close() {
    http.close();
  }

  /** Returns the address of the Engine API. */
  @Override
  public String toString() {
    return api.toString();
  }
}
