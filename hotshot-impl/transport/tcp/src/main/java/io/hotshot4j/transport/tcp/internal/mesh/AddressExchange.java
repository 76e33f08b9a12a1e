package io.hotshot4j.transport.tcp.internal.mesh;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.tcp.internal.address.AddressBook;
import io.hotshot4j.transport.tcp.internal.address.AddressFile;
import io.hotshot4j.transport.tcp.internal.address.AddressRecord;
import io.hotshot4j.transport.tcp.internal.address.Endpoint;
import io.hotshot4j.transport.tcp.internal.wire.MeshTrafficLane;
import io.hotshot4j.transport.tcp.internal.wire.MeshWireFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Learns, passes on and stores the members' addresses. Event loop only, unless stated otherwise.
 */
final class AddressExchange {
  /**
   * The minimum interval between writes of the address file, so that no member can keep the disk
   * busy.
   */
  private static final long STORE_NANOS = 500_000_000L;

  private final MeshTransportSettings settings;
  private final KeyAndAddressSignerVerifier meshAuthenticator;
  private final SocketListener listener;
  private final Executor loop;
  private final Executor disk;
  private final AddressBook book;

  /**
   * The unverified records from another transport, in order of arrival so that no member is
   * starved. Guarded by itself.
   */
  private final Map<PeerId, AddressRecord> offered = new LinkedHashMap<>();

  private volatile @Nullable AddressRecord own;
  private boolean isSigning;
  private long storedRevision;
  private long storedNanos = System.nanoTime() - STORE_NANOS;

  AddressExchange(
      MeshTransportSettings settings,
      KeyAndAddressSignerVerifier meshAuthenticator,
      SocketListener listener,
      List<AddressRecord> remembered,
      Executor loop,
      Executor disk) {
    this.settings = settings;
    this.meshAuthenticator = meshAuthenticator;
    this.listener = listener;
    this.loop = loop;
    this.disk = disk;
    this.book = new AddressBook(meshAuthenticator::isSigned);
    remembered.forEach(book::add);
  }

  /** Signs a new record for this node, unless the latest known one is still right. */
  CompletionStage<Void> announce() {
    List<Endpoint> advertised = listener.advertised();
    boolean admitsObservers = settings.observers() > 0;
    Optional<AddressRecord> known = book.get(meshAuthenticator.self);
    if (known
        .filter(last ->
            last.endpoints().equals(advertised) && last.admitsObservers() == admitsObservers)
        .isPresent()) {
      own = known.get();
      return CompletableFuture.completedStage(null);
    }
    // Use the clock so that a node that has lost its file supersedes its old record without first
    // learning it from a peer. Correctness does not depend on the clock.
    long sequence =
        Math.max(System.currentTimeMillis(), known.map(last -> last.sequence() + 1).orElse(0L));
    isSigning = true;
    return meshAuthenticator
        .record(sequence, admitsObservers, advertised)
        .whenCompleteAsync((_, _) -> isSigning = false, loop)
        .thenAccept(record -> {
          book.add(record);
          own = record;
        });
  }

  /** Returns this node's record once it is signed. Any thread. */
  Optional<AddressRecord> own() {
    return Optional.ofNullable(own);
  }

  /**
   * Returns whether a record is worth verifying: it is newer than the known one, and belongs to a
   * member or to this node.
   */
  boolean isNews(AddressRecord record, MeshMembership meshMembers) {
    boolean isWanted =
        record.key().equals(meshAuthenticator.self)
            ? !isSigning
            : meshMembers.isMember(record.key());
    return isWanted && book.isNewer(record);
  }

  /**
   * Verifies and stores a record. If it is an outdated record of this node, signs a new one to
   * replace it.
   */
  void learn(AddressRecord record) {
    if (book.add(record) && record.key().equals(meshAuthenticator.self)) {
      var _ = announce();
    }
  }

  /**
   * Keeps a member's latest record from another transport for {@link #learnOffered}. Any thread.
   */
  void offer(AddressRecord record) {
    synchronized (offered) {
      offered.put(record.key(), record);
    }
  }

  void learnOffered(MeshMembership meshMembers) {
    List<AddressRecord> next;
    synchronized (offered) {
      next = offered.values().stream().limit(AddressGossipLimiter.MAX_VERIFIED).toList();
      next.forEach(record -> offered.remove(record.key()));
    }
    for (AddressRecord record : next) {
      if (isNews(record, meshMembers)) {
        learn(record);
      }
    }
  }

  void forgetAllBut(MeshMembership meshMembers) {
    book.retain(key -> key.equals(meshAuthenticator.self) || meshMembers.isMember(key));
  }

  long revision() {
    return book.revision();
  }

  /** Returns the records of the other members that would admit this node. */
  List<AddressRecord> toDial(MeshMembership meshMembers) {
    return book.since(0).stream()
        .filter(record -> !record.key().equals(meshAuthenticator.self))
        .filter(record -> record.admitsObservers() || meshMembers.isKnown(meshAuthenticator.self))
        .toList();
  }

  /** Sends a peer the records that it has not been sent, unless it is slow to read. */
  void tell(Peer peer, long now) {
    MeshLink link = peer.link(MeshTrafficLane.CONTROL);
    if (link == null || !link.isWritable()) {
      return;
    }
    AddressGossipLimiter gossip = peer.gossip;
    if (gossip.tick(now)) {
      link.write(MeshWireFormat.ADDRESS_REQUEST, Bytes.EMPTY);
    }
    if (gossip.toldRevision < book.revision()) {
      link.write(
          MeshWireFormat.ADDRESS,
          book.since(gossip.toldRevision).stream().map(AddressRecord::encoded).toList());
      gossip.toldRevision = book.revision();
    }
  }

  void storeIfDue(long now) {
    if (now - storedNanos >= STORE_NANOS) {
      storedNanos = now;
      store();
    }
  }

  void store() {
    if (storedRevision < book.revision()) {
      storedRevision = book.revision();
      AddressFile.Content content = new AddressFile.Content(listener.endpoint(), book.since(0));
      settings
          .addressFile()
          .ifPresent(file -> disk.execute(() -> AddressFile.write(file, content)));
    }
  }
}
