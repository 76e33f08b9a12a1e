package io.hotshot4j.transport.cdn;

import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.transport.cdn.internal.client.ClientSettings;
import io.hotshot4j.transport.cdn.internal.protocol.CdnWireFormat;
import java.util.Optional;

/**
 * The settings of a {@link CdnClient}. Without a genesis, {@code hasRun} marks an observer; use
 * {@code asObserver()} to set it.
 *
 * @param address the server's address
 * @param signer authenticates the node to the server; called on the client's thread, possibly while
 *     the engine is also signing
 * @param chainId the chain id of the network to join, 0 or greater
 * @param genesis the network's genesis, if the node knows it
 * @param hasRun with a genesis, whether the node has stored state for it; if not, the node waits
 *     for the other members, as in a new network. Without a genesis, whether it only observes.
 * @param timeouts the handshake, heartbeat and idle timeouts
 * @param queues the sizes of the send queues
 * @param memberData input to the {@link ApplicationGenesis} if this node helps bootstrap a network;
 *     at most {@link #MAX_MEMBER_DATA} bytes.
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
  /** The maximum length of {@code memberData}, in bytes. */
  public static final int MAX_MEMBER_DATA = CdnWireFormat.MAX_MEMBER_DATA;

  /** Validates the member data and the chain id, which must match the genesis. */
  public CdnClientOptions {
    if (memberData.length() > MAX_MEMBER_DATA) {
      throw new IllegalArgumentException(
          "member data may have at most " + MAX_MEMBER_DATA + " bytes, not " + memberData.length());
    }
    if (chainId < 0) {
      throw new IllegalArgumentException("chain id " + chainId + " is negative");
    }
    if (genesis.isPresent() && genesis.get().chainId() != chainId) {
      throw new IllegalArgumentException(
          "the genesis has chain id %s, but this node is configured with chain id %s"
              .formatted(genesis.get().chainId(), chainId));
    }
  }

  /** Returns options with no genesis, default timeouts, and queues of 16 MiB and 32 MiB. */
  public static CdnClientOptions of(CdnAddress address, Signer signer, long chainId) {
    return new CdnClientOptions(
        address,
        signer,
        chainId,
        Optional.empty(),
        false,
        CdnTimeouts.defaults(),
        new CdnQueues(16 << 20, 32 << 20),
        Bytes.EMPTY);
  }

  /** Returns a copy for a node that has already run in the network with this genesis. */
  public CdnClientOptions withStoredGenesis(Genesis stored) {
    return new CdnClientOptions(
        address, signer, chainId, Optional.of(stored), true, timeouts, queues, memberData);
  }

  /** Returns a copy for a node that was configured with this genesis and has no state yet. */
  public CdnClientOptions withConfiguredGenesis(Genesis configured) {
    return new CdnClientOptions(
        address, signer, chainId, Optional.of(configured), false, timeouts, queues, memberData);
  }

  /**
   * Returns a copy for a stateless node that has no genesis and must never become a member. Without
   * this, such a node could bootstrap a second network if it connected first after a full restart.
   */
  public CdnClientOptions asObserver() {
    return new CdnClientOptions(
        address, signer, chainId, Optional.empty(), true, timeouts, queues, memberData);
  }

  /** Returns a copy with these timeouts. */
  public CdnClientOptions withTimeouts(CdnTimeouts other) {
    return new CdnClientOptions(
        address, signer, chainId, genesis, hasRun, other, queues, memberData);
  }

  /** Returns a copy with these queue sizes. */
  public CdnClientOptions withQueues(CdnQueues other) {
    return new CdnClientOptions(
        address, signer, chainId, genesis, hasRun, timeouts, other, memberData);
  }

  /** Returns a copy with this input to the application's part of the genesis. */
  public CdnClientOptions withMemberData(Bytes data) {
    return new CdnClientOptions(address, signer, chainId, genesis, hasRun, timeouts, queues, data);
  }

  ClientSettings settings() {
    return new ClientSettings(
        address.host(),
        address.port(),
        address.serverKey(),
        signer,
        chainId,
        genesis,
        hasRun,
        memberData,
        queues.with(timeouts));
  }
}
