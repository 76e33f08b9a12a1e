package io.hotshot4j.runtime.internal.handover;

import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.core.Recipients;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.history.HistoryBackfill;
import io.hotshot4j.runtime.internal.lane.CompletionStages;
import io.hotshot4j.runtime.internal.loop.ReplicaLoop;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.retrieval.StoredPayloadScanner;
import io.hotshot4j.runtime.internal.signing.AttestationSender;
import io.hotshot4j.runtime.internal.wire.PayloadStorageReceipt;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.time.Backoff;
import io.hotshot4j.transport.PeerId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Takes over the retained blocks and payloads of past epochs for former members that want to leave,
 * and gives them signed receipts for what this node stores. This is the counterpart of {@link
 * DataHandoverAckCollector}. On the replica thread.
 */
public final class PastPayloadTakeover {
  /**
   * The pause after a request, per byte read. Requests are served one at a time, so this limits log
   * reads to about 64 MB/s.
   */
  private static final long NANOS_PER_BYTE = 16;

  private static final long MIN_PAUSE_NANOS = 10_000_000L;
  private static final long EXPIRY_NANOS = 60_000_000_000L;

  /**
   * The backoff for repeated requests that make no progress. It is half the backoff that {@link
   * DataHandoverAckCollector} uses between such requests.
   */
  private static final long FIRST_REPEAT_NANOS = 50_000_000L;

  private static final long MAX_REPEAT_NANOS = 64 * FIRST_REPEAT_NANOS;

  private static final WriteBatch NOTHING = new WriteBatch(Optional.empty(), List.of(), List.of());

  private final NodeContext node;
  private final ReplicaLoop loop;
  private final BlockLogReader log;
  private final HistoryBackfill history;
  private final Optional<StoredPayloadScanner> scanner;
  private final AttestationSender attestationSender;

  /** The latest request of each former member, in the order in which they are served. */
  private final SequencedMap<PeerId, PayloadStorageReceipt> requests = new LinkedHashMap<>();

  private final Map<PeerId, Throttle> throttles = new HashMap<>();
  private boolean busy;
  private boolean expiring;

  /**
   * Limits the rate of one former member's requests, each of which costs reads, a sync and a
   * signature. A request that makes progress is served at once, and repeated ones with backoff.
   */
  private static final class Throttle {
    /**
     * The lowest start height at which a request counts as progress. {@code Long.MAX_VALUE} while
     * this node is still fetching blocks.
     */
    long next;

    long repeatNanos;
    final Backoff pauses = new Backoff(FIRST_REPEAT_NANOS, MAX_REPEAT_NANOS);

    boolean admits(long from, long now) {
      if (from < next && now < repeatNanos) {
        return false;
      }
      if (from >= next) {
        pauses.reset();
      }
      repeatNanos = now + pauses.next();
      next = Math.max(next, from + 1);
      return true;
    }
  }

  /** Creates the takeover. {@code scanner} is present if payloads are dispersed. */
  public PastPayloadTakeover(
      NodeContext node,
      ReplicaLoop loop,
      BlockLogReader log,
      HistoryBackfill history,
      Optional<StoredPayloadScanner> scanner,
      AttestationSender attestationSender) {
    this.node = node;
    this.log = log;
    this.history = history;
    this.loop = loop;
    this.scanner = scanner;
    this.attestationSender = attestationSender;
  }

  /** Begins to end the admission of former members on time, once an epoch has ended. */
  public void onEpochBegun() {
    if (!expiring && !node.epochs().latest().equals(Epoch.FIRST)) {
      expiring = true;
      expireLeavers();
    }
  }

  private void expireLeavers() {
    node.leavers().expire(log.lastDecided().value());
    loop.after(EXPIRY_NANOS, this::expireLeavers);
  }

  public void onRequest(PeerId from, PayloadStorageReceipt request) {
    if (isLatestMember()
        && request.signer().toPeerId().equals(from)
        && request.ended().compareTo(node.epochs().latest()) < 0
        && membership(request.ended()).committee().indexOf(request.signer()).isPresent()
        && node.epochs().current().membership().committee().indexOf(request.signer()).isEmpty()
        && request.from() <= lastHeight(request)
        && throttle(from).admits(request.from(), node.nanoTime())) {
      requests.put(from, request);
      if (!busy) {
        serveNext();
      }
    }
  }

  /**
   * Returns whether this node is a member of the latest epoch, and may therefore confirm to former
   * members that it stores their blocks. A node that has left may already have been told that it
   * can stop.
   */
  private boolean isLatestMember() {
    return node.isMember() && node.epochs().current().epoch().equals(node.epochs().latest());
  }

  private Throttle throttle(PeerId formerMember) {
    return throttles.computeIfAbsent(formerMember, _ -> new Throttle());
  }

  private long lastHeight(PayloadStorageReceipt request) {
    return membership(request.ended().next()).root().height().value();
  }

  private Membership membership(Epoch epoch) {
    return node.epochs().history().membership(epoch).orElseThrow();
  }

  private void serveNext() {
    busy = !requests.isEmpty();
    if (busy) {
      PeerId peer = requests.firstEntry().getKey();
      PayloadStorageReceipt request = Objects.requireNonNull(requests.remove(peer));
      long lowest = log.keeps(new BlockHeight(request.from())) ? 0 : history.offer(peer).orElse(0);
      if (lowest > request.from()) {
        throttle(peer).next = Long.MAX_VALUE;
        node.leavers().need(peer);
        send(peer, request.stillFetching(node.components().self(), lowest));
        loop.after(MIN_PAUSE_NANOS, this::serveNext);
      } else {
        skipStored(peer, request);
      }
    }
  }

  private void skipStored(PeerId peer, PayloadStorageReceipt request) {
    long last = lastHeight(request);
    if (scanner.isEmpty()) { // The log has every block with its payload.
      long keptFrom = log.firstKept(request.from(), last);
      sync(peer, request, new StoredPayloadScanner.Found(keptFrom, last + 1, 0));
      return;
    }
    // A member of the DA committee fetches missing payloads even if the retrieval option is off,
    // because storing them is its job.
    boolean fetch =
        node.components().options().retrieval()
            || node.epochs().current().assignment().storesPayloads();
    scanner
        .get()
        .skipStored(
            request.from(),
            last,
            peer,
            fetch,
            it -> {
              if (fetch && it.until() <= last) {
                node.leavers().need(peer);
              }
              loop.execute(() -> sync(peer, request, it));
            });
  }

  /**
   * Syncs the storage, sends the receipt, and schedules the next request. The sync is needed
   * because retrieved payloads are written without one, and the receipt must hold after a power
   * loss.
   */
  private void sync(PeerId peer, PayloadStorageReceipt request, StoredPayloadScanner.Found found) {
    long before = throttle(peer).next;
    throttle(peer).next = Math.max(before == Long.MAX_VALUE ? 0 : before, found.until());
    CompletionStages.then(
        node.components().storage().append(NOTHING, Durability.SYNCED),
        loop,
        (_, failure) -> {
          if (failure != null) {
            node.fail(failure);
            return;
          }
          if (isLatestMember()) {
            send(peer, request.answer(node.components().self(), found.keptFrom(), found.until()));
          }
          long pause = Math.max(MIN_PAUSE_NANOS, found.bytes() * NANOS_PER_BYTE);
          loop.after(pause, this::serveNext);
        });
  }

  private void send(PeerId peer, PayloadStorageReceipt receipt) {
    attestationSender
        .lane()
        .signReady(
            receipt.statement(membership(receipt.ended()).domain()),
            signature ->
                node.net()
                    .outbound()
                    .send(Recipients.only(peer), receipt.signed(signature).message()),
            failure ->
                node.reporter()
                    .trouble(
                        "the signer failed to sign a receipt for payloads: "
                            + FailureText.describe(failure)
                            + ". The node tries again; check the device that holds the key"));
  }
}
