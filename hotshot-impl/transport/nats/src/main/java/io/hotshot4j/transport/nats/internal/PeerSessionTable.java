package io.hotshot4j.transport.nats.internal;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the committee and the session of each present peer. Time is counted in this process's
 * ticks, so a local pause does not make peers time out. Lookups take no lock.
 */
final class PeerSessionTable {
  /** A peer is absent after more than this many ticks of silence. */
  static final int SILENT_TICKS = 6;

  /**
   * The maximum age, in ticks, of a handshake challenge whose echo still proves that a process is
   * running.
   */
  static final int FRESH_TICKS = 10;

  /** The number of non-members for which there is always room. */
  static final int MAX_OBSERVERS = 4_096;

  /**
   * The maximum number of non-members that get MAC tags on a broadcast. With more, one signature is
   * cheaper.
   */
  static final int MAX_TAGGED_OBSERVERS = 16;

  /**
   * The lowest {@code max_payload} accepted from a non-member, since the lowest value limits the
   * messages to all peers.
   */
  static final int OBSERVERS_MIN_MESSAGE = 32 << 10;

  /** For how many ticks a refusal counts. Its sender repeats it at each tick. */
  static final int REFUSAL_TICKS = 3;

  private static final int STAMP_BITS = 24;

  /**
   * The receivers for which a broadcast carries an individual MAC tag, and whether it also needs a
   * signature for the remaining receivers.
   */
  record Audience(List<VerifiedPeer> tagged, boolean signed) {
    boolean isEmpty() {
      return tagged.isEmpty() && !signed;
    }
  }

  /** A change in a peer's presence, to be reported to the inbound handler. */
  record Change(PeerId peer, boolean present) {}

  /**
   * The session state of one peer. The entry outlives its session for as long as the challenge
   * response that opened the session could be replayed.
   */
  private static final class Entry {
    volatile @Nullable PeerSession session;
    @Nullable PeerSession reported;
    @Nullable SessionId replaced;
    long openedAt;
  }

  private final Map<PeerId, Entry> entries = new ConcurrentHashMap<>();
  private final Map<SessionId, PeerSession> sessions = new ConcurrentHashMap<>();
  private final Set<PeerId> changed = new LinkedHashSet<>();
  private final IntSupplier maxFrame;
  private final int maxObservers;
  private final Semaphore observersRoom;
  private final PeerAdmission admission;
  private final Runnable onChange;
  private volatile Set<PeerId> members = Set.of();
  private volatile @Nullable Committee committee;
  private volatile long maxMessage = Long.MAX_VALUE;
  private volatile Audience audience = new Audience(List.of(), false);
  private volatile long tick;
  private long stamp;
  private int observersRoomBytes;

  PeerSessionTable(
      IntSupplier maxFrame, int maxObservers, PeerAdmission admission, Runnable onChange) {
    this.admission = admission;
    this.maxFrame = maxFrame;
    this.maxObservers = maxObservers;
    this.observersRoom = new Semaphore(0);
    this.onChange = onChange;
    fitFrameLimit();
  }

  /** Sizes the memory for the incomplete frames of non-members for the maximum frame length. */
  synchronized void fitFrameLimit() {
    int bytes = 4 * maxFrame.getAsInt();
    observersRoom.release(bytes - observersRoomBytes);
    observersRoomBytes = bytes;
  }

  synchronized void follow(Committee next) {
    committee = next;
    members =
        next.members().stream().map(each -> each.key().toPeerId()).collect(Collectors.toSet());
    admission.change(keys -> keys.current().isEmpty() ? keys.with(next) : keys.followedBy(next));
    review();
    chooseAudience();
  }

  /** Returns the number of the latest epoch. */
  long epoch() {
    return admission.epoch();
  }

  /** Hides or shows the peers whose admission has changed, at either end. */
  synchronized void review() {
    sessions.values().forEach(this::review);
  }

  private void review(PeerSession session) {
    boolean isIgnored = admission.ignores(session.contact.peer());
    boolean isHidden = isIgnored || tick <= session.refusesUntil;
    if (isIgnored != session.isIgnored || isHidden != session.isHidden) {
      session.isIgnored = isIgnored;
      session.isHidden = isHidden;
      limit(session, session.maxMessage);
      note(session.contact.peer());
    }
  }

  /** Records a peer's message that it ignores this node. */
  synchronized void refusedBy(PeerSession session) {
    session.refusesUntil = tick + REFUSAL_TICKS;
    if (sessions.get(session.contact.session()) == session) {
      review(session);
    }
  }

  /** Returns whether this node hears members, and all of them ignore it. */
  synchronized boolean isRefused() {
    List<PeerSession> heard = members.stream().map(this::session).filter(Objects::nonNull).toList();
    return !heard.isEmpty() && heard.stream().allMatch(session -> tick <= session.refusesUntil);
  }

  Committee committee() {
    return Objects.requireNonNull(committee);
  }

  /** Returns the members that have a session. */
  Set<PeerId> present() {
    return members.stream().filter(peer -> session(peer) != null).collect(Collectors.toSet());
  }

  /** Returns the lowest {@code max_payload} among the servers of the present peers. */
  long maxMessage() {
    return maxMessage;
  }

  /** Records the {@code max_payload} that a peer has announced. */
  void limit(PeerSession session, long maxPayload) {
    long min =
        isMember(session.contact.peer()) ? NatsEnvelope.MIN_MAX_PAYLOAD : OBSERVERS_MIN_MESSAGE;
    long limit = Math.max(maxPayload, min);
    session.maxMessage = limit;
    if (limit < maxMessage && !session.isIgnored) {
      findMaxMessage();
    }
  }

  private synchronized void findMaxMessage() {
    maxMessage =
        sessions.values().stream()
            .filter(each -> !each.isIgnored)
            .mapToLong(each -> each.maxMessage)
            .min()
            .orElse(Long.MAX_VALUE);
  }

  boolean isMember(PeerId peer) {
    return members.contains(peer);
  }

  /**
   * Returns whether every other member's broadcasts carry a MAC tag for this peer: it is a member,
   * and the committee is small enough for one tag each.
   */
  boolean isAlwaysTagged(PeerId peer) {
    return isMember(peer) && members.size() <= NatsEnvelope.MAX_TAGS;
  }

  boolean hasRoomFor(PeerId peer) {
    return isMember(peer)
        || entries.containsKey(peer)
        || entries.size() < maxObservers + members.size()
        || admission.admits(peer) && admittedPeers() < maxObservers + members.size();
  }

  /** Returns the number of peers without the ignored ones, which must not take all places. */
  private long admittedPeers() {
    return entries.keySet().stream().filter(admission::admits).count();
  }

  @Nullable PeerSession session(SessionId id) {
    return sessions.get(id);
  }

  @Nullable PeerSession session(PeerId peer) {
    Entry entry = entries.get(peer);
    return entry == null ? null : entry.session;
  }

  Collection<PeerSession> sessions() {
    return sessions.values();
  }

  Audience audience() {
    return audience;
  }

  long now() {
    return tick;
  }

  /**
   * Returns a new handshake challenge: a number that is higher than all earlier ones and has the
   * tick in its high bits.
   */
  synchronized long stamp() {
    stamp = Math.max(stamp + 1, tick << STAMP_BITS);
    return stamp;
  }

  /**
   * Returns whether this remote process's session was replaced by another process with the same
   * node key, and a session for that key is still open.
   */
  synchronized boolean isReplaced(VerifiedPeer contact) {
    Entry entry = entries.get(contact.peer());
    return entry != null && entry.session != null && contact.session().equals(entry.replaced);
  }

  /**
   * Returns whether {@code echo}, the handshake challenge that a peer has sent back, was issued
   * recently and after the peer's last session opened. Otherwise it may be a replay.
   */
  synchronized boolean isFresh(PeerId peer, long echo) {
    Entry entry = entries.get(peer);
    return echo > (entry == null ? 0 : entry.openedAt) && echo <= stamp && isRecent(echo);
  }

  private boolean isRecent(long someStamp) {
    return tick - (someStamp >> STAMP_BITS) <= FRESH_TICKS;
  }

  /** Opens a session, which replaces any other of the peer. */
  synchronized void open(
      VerifiedPeer contact, HandshakePayload proof, boolean claimsMembership, long maxPayload) {
    Entry entry = entries.computeIfAbsent(contact.peer(), _ -> new Entry());
    PeerSession earlier = entry.session;
    entry.replaced = earlier == null ? null : earlier.contact.session();
    if (earlier != null) {
      close(earlier);
    }
    PeerSession session = new PeerSession(contact, proof, entry, maxFrame, observersRoom);
    session.heardAt = tick;
    session.claimsMembership = claimsMembership;
    session.isIgnored = admission.ignores(contact.peer());
    session.isHidden = session.isIgnored;
    entry.openedAt = stamp();
    entry.session = session;
    sessions.put(contact.session(), session);
    limit(session, maxPayload);
    note(contact.peer());
  }

  synchronized void close(PeerSession session) {
    Entry entry = entries.get(session.contact.peer());
    if (entry != null && sessions.remove(session.contact.session(), session)) {
      entry.session = null;
      session.close();
      note(session.contact.peer());
    }
  }

  private void note(PeerId peer) {
    chooseAudience();
    changed.add(peer);
    onChange.run();
  }

  private void chooseAudience() {
    List<VerifiedPeer> tagged = new ArrayList<>();
    for (PeerId member : members) {
      PeerSession session = session(member);
      if (session != null) {
        tagged.add(session.contact);
      }
    }
    List<VerifiedPeer> others =
        sessions.values().stream()
            .filter(session -> !session.isIgnored && !isMember(session.contact.peer()))
            .map(session -> session.contact)
            .toList();
    int receivers = tagged.size() + others.size();
    if (others.size() <= MAX_TAGGED_OBSERVERS) {
      tagged.addAll(others);
    }
    int count = Math.min(tagged.size(), NatsEnvelope.MAX_TAGS);
    audience = new Audience(List.copyOf(tagged.subList(0, count)), count < receivers);
  }

  synchronized void tick() {
    long now = tick + 1;
    tick = now;
    for (PeerSession session : sessions.values()) {
      session.tick();
      if (now - session.heardAt > SILENT_TICKS) {
        close(session);
      }
    }
    review();
    findMaxMessage();
    entries
        .entrySet()
        .removeIf(each ->
            each.getValue().session == null
                && !changed.contains(each.getKey())
                && !isRecent(each.getValue().openedAt));
  }

  /**
   * Returns and clears the presence changes since the last call. A peer's replaced session is
   * reported as a departure and an arrival.
   */
  synchronized List<Change> changes() {
    List<Change> changes = new ArrayList<>();
    for (PeerId peer : changed) {
      Entry entry = Objects.requireNonNull(entries.get(peer));
      PeerSession now = entry.session;
      if (entry.reported != null) {
        changes.add(new Change(peer, false));
      }
      entry.reported = now == null || now.isHidden ? null : now;
      if (entry.reported != null) {
        changes.add(new Change(peer, true));
      }
    }
    changed.clear();
    return changes;
  }
}
