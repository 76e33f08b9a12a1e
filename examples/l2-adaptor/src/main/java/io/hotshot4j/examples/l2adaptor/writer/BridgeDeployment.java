package io.hotshot4j.examples.l2adaptor.writer;

import io.hotshot4j.api.types.Membership;
import io.hotshot4j.settlement.internal.l1.BridgeCheck;
import io.hotshot4j.settlement.internal.l1.BridgeCreation;
import io.hotshot4j.settlement.internal.l1.HttpCertificates;
import io.hotshot4j.settlement.internal.l1.InboxContract;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.ethereum.EthereumCommittee;
import io.hotshot4j.support.internal.http.JsonRpc;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/** A bridge and its light client as members accept them. They may exist already. */
public final class BridgeDeployment {
  private final BridgeCreation contracts;

  /**
   * Checks that the contracts can be created, and that a chain could still activate them.
   *
   * @param nodes API URLs of nodes, which are asked for the committee of a later epoch
   */
  public BridgeDeployment(JsonRpc l1, Membership first, List<URI> nodes, long step, Duration window)
      throws IOException {
    try (HttpCertificates network = new HttpCertificates(first.genesis(), nodes)) {
      EthereumCommittee committee = network.members(first);
      if (committee.stakes().containsKey(EthereumAddress.ZERO)) {
        throw new IOException(BridgeCheck.NO_ADDRESS);
      }
      contracts =
          new BridgeCreation(first.genesis().hash(), first.epoch(), committee.hash(), step, window);
    }
    if (!BridgeCreation.exists(l1, BridgeCreation.PROXY)) {
      throw new IOException(
          ("L1 lacks the deterministic deployment proxy at %s, without which members cannot verify"
                  + " a bridge; deploy that first")
              .formatted(BridgeCreation.PROXY));
    }
    EthereumAddress bridge = contracts.bridge();
    if (BridgeCreation.exists(l1, bridge) && new InboxContract(l1, bridge).next() > 0) {
      throw new IOException(
          "a chain with this genesis has already opened the bridge %s; never use a genesis twice"
              .formatted(bridge));
    }
  }

  /** Returns the bridge's address. */
  public EthereumAddress bridge() throws IOException {
    return contracts.bridge();
  }

  /** Creates what is missing, pays so many wei into the bridge, and returns the light client. */
  public EthereumAddress deploy(Deployment deployment, BigInteger wei)
      throws IOException, InterruptedException {
    contracts.create(deployment);
    if (wei.signum() > 0) {
      contracts.fund(deployment, wei);
    }
    return contracts.lightClient();
  }
}
