package io.hotshot4j.runtime.internal.context;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.core.Input;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The peers that the transport reports as present, up to a fixed number. Any thread. */
public final class ConnectedPeerSet {
  private static final int MAX_PEERS = 8192;

  private final QuorumConnectivity connectivity;

  // Guarded by this.
  private final Set<PeerId> present = new LinkedHashSet<>();
  private final Map<PeerId, Boolean> changes = new LinkedHashMap<>();
  private volatile boolean changed;

  ConnectedPeerSet(QuorumConnectivity connectivity) {
    this.connectivity = connectivity;
  }

  /** Records a peer's presence, replacing any earlier report. */
  public synchronized void note(PeerId peer, boolean isPresent) {
    if (isPresent ? present.size() < MAX_PEERS && present.add(peer) : present.remove(peer)) {
      connectivity.onPeer(peer, isPresent);
    }
    changes.remove(peer);
    if (changes.size() < MAX_PEERS) {
      changes.put(peer, isPresent);
      changed = true;
    }
  }

  /** Returns the changes since the last call. */
  public List<Input.PeerChanged> takeChanges() {
    if (!changed) {
      return List.of();
    }
    synchronized (this) {
      List<Input.PeerChanged> taken = new ArrayList<>();
      changes.forEach((peer, isPresent) -> taken.add(new Input.PeerChanged(peer, isPresent)));
      changes.clear();
      changed = false;
      return taken;
    }
  }

  public boolean hasChanges() {
    return changed;
  }

  public synchronized boolean isPresent(PeerId peer) {
    return present.contains(peer);
  }

  public synchronized Set<PeerId> present() {
    return new LinkedHashSet<>(present);
  }

  /** Sets the committee against which the connection's quorum is measured. */
  public synchronized void setCommittee(Committee committee) {
    connectivity.setCommittee(committee, present);
  }

  public synchronized int count() {
    return present.size();
  }
}
