package io.hotshot4j.transport.cdn.internal.server;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import io.hotshot4j.transport.cdn.internal.protocol.CdnWireFormat;
import io.hotshot4j.transport.cdn.internal.protocol.EpochMessages;
import io.hotshot4j.transport.netty.internal.PartialFrameLimiter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Downloads from one client the epoch ends (proofs of each epoch's last block) that the server
 * lacks, one request at a time, and passes the verified chain to {@code SharedServerState}. A
 * client whose ends are not valid keeps its connection: it may run a later release. Confined to the
 * connection's event loop, except for {@link #letGo}.
 */
final class EpochEndsDownload implements PartialFrameLimiter.Holder {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(EpochEndsDownload.class);

  /**
   * A download of up to this size does not count against the shared memory limit, so a small
   * network's chain is never refused.
   */
  private static final int FREE_BYTES = 16 << 10;

  private static final long NO_ROOM_MILLIS = 100;

  private final SharedServerState hub;
  private final ClientJoinRequest client;
  private final AcceptedClientConnection connection;

  private EpochMessages.@Nullable Latest claimed;

  /** The highest epoch already handled; the client's claims up to this epoch are ignored. */
  private long settled = Epoch.FIRST.value();

  /** Whether the client's chain is known not to continue the server's. */
  private boolean diverged;

  private boolean asked;
  private boolean paused;

  /**
   * The client's chain of epochs as far as it is verified, or null while no download is in
   * progress.
   */
  private @Nullable EpochChainSummary chain;

  private final List<Bytes> pieces = new ArrayList<>();
  private int held;

  EpochEndsDownload(
      SharedServerState hub, ClientJoinRequest client, AcceptedClientConnection connection) {
    this.hub = hub;
    this.client = client;
    this.connection = connection;
  }

  /** Returns whether the server is waiting for ends from this client. */
  boolean isAsking() {
    return asked;
  }

  void onLatest(EpochMessages.Latest latest) {
    claimed = latest;
    ask();
  }

  private void ask() {
    if (asked || paused) {
      return;
    }
    EpochChainSummary from = startingPoint();
    if (from == null) {
      diverged = false;
      forget();
      return;
    }
    if (from != chain) {
      forget();
      chain = from;
    }
    if (!hold(from)) {
      pause();
      return;
    }
    asked = true;
    connection.post(
        CdnWireFormat.ENDS_REQUEST,
        new EpochMessages.EndsRequest(from.epoch(), offset()).encoded());
  }

  /**
   * Returns the verified chain of epochs that the next request to the client should extend, or null
   * if there is nothing to download.
   */
  private @Nullable EpochChainSummary startingPoint() {
    EpochMessages.Latest latest = claimed;
    // Read the server's chain before hub.knows checks the client's claimed epoch. Another thread
    // may extend the chain to that epoch in between, which in the other order would look like a
    // fork.
    EpochChainSummary servers = hub.chain();
    if (latest == null || latest.epoch().value() <= settled || hub.knows(latest)) {
      return null;
    }
    if (servers == null) {
      return chain != null ? chain : client.presented().map(hub::firstEpoch).orElse(null);
    }
    if (!client.presented().map(servers.genesis()::equals).orElse(true)) {
      return null;
    }
    diverged |= servers.epoch().compareTo(latest.epoch()) >= 0;
    if (chain == null) {
      return diverged ? hub.firstEpoch(servers.genesis()) : servers;
    }
    // Skip to the server's chain if another client has extended it further meanwhile.
    return !diverged && servers.epoch().compareTo(chain.epoch()) > 0 ? servers : chain;
  }

  private int offset() {
    return pieces.stream().mapToInt(Bytes::length).sum();
  }

  /**
   * Reserves memory for this download from the limit that all downloads share, and returns whether
   * it fits. {@code from} counts unless it is the server's own chain.
   */
  private boolean hold(EpochChainSummary from) {
    int bytes = offset() + (from == hub.chain() ? 0 : from.weight());
    if (bytes <= Math.max(FREE_BYTES, held)) {
      return true;
    }
    boolean hasRoom = hub.handovers().hold(this, bytes - held, System.nanoTime());
    held = hasRoom ? bytes : held;
    return hasRoom;
  }

  private void pause() {
    forget();
    paused = true;
    connection.later(
        NO_ROOM_MILLIS,
        () -> {
          paused = false;
          ask();
        });
  }

  /**
   * Discards the download, because others have waited too long for its memory. The download starts
   * again later.
   */
  @Override
  public void letGo() {
    connection.later(0, this::forget);
  }

  /**
   * Discards the download's progress and frees its memory. The client's answer to a pending request
   * will be ignored.
   */
  void forget() {
    chain = null;
    pieces.clear();
    held = 0;
    hub.handovers().release(this);
  }

  void onEnds(EpochMessages.Ends ends) throws DecodeException {
    if (!asked) {
      throw new DecodeException("ends of epochs that the server has not asked for");
    }
    asked = false;
    EpochChainSummary before = chain;
    if (before == null) {
      pause();
      return;
    }
    try {
      follow(before, ends);
    } catch (DecodeException e) {
      reject(before, String.valueOf(e.getMessage()));
    }
    ask();
  }

  private void follow(EpochChainSummary before, EpochMessages.Ends ends) throws DecodeException {
    EpochChainSummary reached = before;
    try {
      for (int i = 0; i < ends.pieces().size(); i++) {
        pieces.add(ends.pieces().get(i));
        if (offset() > EpochMessages.MAX_END_BYTES) {
          throw new DecodeException("it has more than " + EpochMessages.MAX_END_BYTES + " bytes");
        }
        if (!ends.cut() || i + 1 < ends.pieces().size()) {
          reached = reached.next(assemble(), hub.chain());
        } else if (ends.pieces().size() > 1
            || ends.pieces().get(i).length() < EpochMessages.MAX_PIECE_BYTES) {
          throw new DecodeException("it was cut before the message was full");
        }
      }
    } finally {
      // Give the server the epochs verified so far even if a later proof fails: that one may just
      // use a protocol version that this release cannot read.
      if (reached != before) {
        offer(reached);
      }
    }
  }

  private EpochEnd assemble() throws DecodeException {
    CanonicalWriter whole = new CanonicalWriter(offset());
    pieces.forEach(whole::raw);
    pieces.clear();
    return EpochEnd.decode(whole.toBytes());
  }

  private void offer(EpochChainSummary reached) {
    chain = reached;
    // A long chain may take longer than a handshake. Without a genesis, anyone can make one up.
    if (hub.chain() != null) {
      connection.extendHandshake();
    }
    boolean isComplete = claimed != null && reached.epoch().compareTo(claimed.epoch()) >= 0;
    if (isComplete) {
      settled = reached.epoch().value();
    }
    hub.offer(reached, isComplete, client.key());
  }

  private void reject(EpochChainSummary before, String why) {
    EpochChainSummary reached = chain == null ? before : chain;
    forget();
    if (!diverged && hub.chain() != null && before.epoch().compareTo(Epoch.FIRST) > 0) {
      diverged = true; // The end may be valid on another chain, so start again from the genesis.
      return;
    }
    settled = Long.MAX_VALUE;
    if (reached.isSupported() && hub.strangers().allowsLine()) {
      LOG.get()
          .warn(
              "ignoring the end of epoch {} from {}: {}. If that client is one of your"
                  + " nodes, verify its stored chain; see doc/network/recovery.md#damaged-files",
              reached.epoch(),
              client.key(),
              why);
    }
  }
}
