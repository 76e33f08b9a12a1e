package io.hotshot4j.transport.tcp.internal.address;

import io.hotshot4j.support.internal.text.Setting;

/**
 * The names of the configuration options that the mesh's log and error messages tell the operator
 * to check or change.
 */
public final class MeshSettingNames {
  public static final Setting GENESIS = new Setting("GENESIS", "the genesis");
  public static final Setting KEY = new Setting("KEY", "the key");
  public static final Setting PEERS = new Setting("PEERS", "MeshOptions.withPeers");
  public static final Setting PEER_HOST = new Setting("PEER_HOST", "MeshOptions.withHost");
  public static final Setting PEER_PORT = new Setting("PEER_PORT", "MeshOptions.withPort");
  public static final Setting PEER_ADDRESS =
      new Setting("PEER_ADDRESS", "MeshOptions.withAdvertised");

  private MeshSettingNames() {}
}
