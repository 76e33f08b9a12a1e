package io.hotshot4j.transport.cdn;

import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.transport.cdn.internal.client.ClientSettings;
import io.hotshot4j.transport.cdn.internal.protocol.Wire;
import java.util.Optional;

/**
 * Whom a client connects to and as whom.
 *
 * @param address of the server
 * @param signer proves the node's key to the server; called on the client's thread, also while the
 *     engine signs
 * @param chainId of the network to join, 0 or more
 * @param genesis of that network, if the node knows it
 * @param hasRun whether the node holds state of that genesis; a node that was only configured with
 *     it waits for the other members like for a founding. Without a genesis: whether the node only
 *     follows a network that others begin
 * @param timeouts for handshakes and silence
 * @param queues most that waits to be sent
 * @param memberData for the {@link ApplicationGenesis} of a network that is founded with this node;
 *     at most {@link #MAX_MEMBER_DATA} bytes, and lost on servers of the first release
 */
public record CdnClientOptions(
    CdnAddress address,
    Signer signer,
    long chainId,
    Optional<Genesis> genesis,
    boolean hasRun,
    CdnTimeouts timeouts,
    CdnQueues queues,
    Bytes memberData) {
  /** Most bytes that a member may bring for the application's genesis. */
  public static final int MAX_MEMBER_DATA = Wire.MAX_MEMBER_DATA;

  /** Checks that chain id and genesis agree. */
  public CdnClientOptions {
    if (memberData.length() > MAX_MEMBER_DATA) {
      throw new IllegalArgumentException(
          "a member's data has at most " + MAX_MEMBER_DATA + " bytes, not " + memberData.length());
    }
    if (chainId < 0) {
      throw new IllegalArgumentException("chain id " + chainId + " is negative");
    }
    if (genesis.isPresent() && genesis.get().chainId() != chainId) {
      throw new IllegalArgumentException(
          "the genesis has chain id "
              + genesis.get().chainId()
              + ", but this node was told "
              + chainId);
    }
  }

  /** Without data for the application's genesis. */
  public CdnClientOptions(
      CdnAddress address,
      Signer signer,
      long chainId,
      Optional<Genesis> genesis,
      boolean hasRun,
      CdnTimeouts timeouts,
      CdnQueues queues) {
    this(address, signer, chainId, genesis, hasRun, timeouts, queues, Bytes.EMPTY);
  }

  /** Without a genesis; default timeouts, queues of 16 MiB and 32 MiB. */
  public static CdnClientOptions of(CdnAddress address, Signer signer, long chainId) {
    return new CdnClientOptions(
        address,
        signer,
        chainId,
        Optional.empty(),
        false,
        CdnTimeouts.defaults(),
        new CdnQueues(16 << 20, 32 << 20));
  }

  /** The same for a node that has run in a network and stored its genesis. */
  public CdnClientOptions withStoredGenesis(Genesis stored) {
    return new CdnClientOptions(
        address, signer, chainId, Optional.of(stored), true, timeouts, queues, memberData);
  }

  /** The same for a node that was given a genesis and has no state of it yet. */
  public CdnClientOptions withConfiguredGenesis(Genesis configured) {
    return new CdnClientOptions(
        address, signer, chainId, Optional.of(configured), false, timeouts, queues, memberData);
  }

  /**
   * The same for a node that keeps no state and knows no genesis: it is no member of a network that
   * is founded. After a restart of everything it would otherwise found another one if it came
   * first.
   */
  public CdnClientOptions asObserver() {
    return new CdnClientOptions(
        address, signer, chainId, Optional.empty(), true, timeouts, queues, memberData);
  }

  /** The same with other timeouts. */
  public CdnClientOptions withTimeouts(CdnTimeouts other) {
    return new CdnClientOptions(
        address, signer, chainId, genesis, hasRun, other, queues, memberData);
  }

  /** The same with other queues. */
  public CdnClientOptions withQueues(CdnQueues other) {
    return new CdnClientOptions(
        address, signer, chainId, genesis, hasRun, timeouts, other, memberData);
  }

  /** The same with data for the application's genesis. */
  public CdnClientOptions withMemberData(Bytes data) {
    return new CdnClientOptions(address, signer, chainId, genesis, hasRun, timeouts, queues, data);
  }

  ClientSettings settings() {
    return new ClientSettings(
        address.host(),
        address.port(),
        signer,
        chainId,
        genesis,
        hasRun,
        memberData,
        queues.with(timeouts));
  }
}
