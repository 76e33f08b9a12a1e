package io.hotshot4j.transport.tcp.internal.address;

import io.hotshot4j.support.internal.text.SettingName;

/**
 * The names of the configuration options that the mesh's log and error messages tell the operator
 * to check or change.
 */
public final class MeshAdviceNames {
  public static final SettingName GENESIS = new SettingName("GENESIS", "the genesis");
  public static final SettingName KEY = new SettingName("KEY", "the key");
  public static final SettingName PEERS = new SettingName("PEERS", "MeshOptions.withPeers");
  public static final SettingName PEER_HOST = new SettingName("PEER_HOST", "MeshOptions.withHost");
  public static final SettingName PEER_PORT = new SettingName("PEER_PORT", "MeshOptions.withPort");
  public static final SettingName PEER_ADDRESS =
      new SettingName("PEER_ADDRESS", "MeshOptions.withAdvertised");

  private MeshAdviceNames() {}
}
