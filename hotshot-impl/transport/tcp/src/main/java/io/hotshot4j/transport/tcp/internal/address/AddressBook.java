package io.hotshot4j.transport.tcp.internal.address;

import io.hotshot4j.transport.PeerId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Holds each member's latest signed address record, with a revision number to find the records that
 * have changed. Not thread-safe.
 */
public final class AddressBook {
  private record Entry(AddressRecord record, long revision) {}

  private final Map<PeerId, Entry> entries = new HashMap<>();
  private final Predicate<AddressRecord> isSigned;
  private long revision;

  public AddressBook(Predicate<AddressRecord> isSigned) {
    this.isSigned = isSigned;
  }

  /**
   * Stores a record if it is newer than the known one and validly signed, and returns whether it
   * was stored.
   */
  public boolean add(AddressRecord record) {
    if (!isNewer(record) || !isSigned.test(record)) {
      return false;
    }
    entries.put(record.key(), new Entry(record, ++revision));
    return true;
  }

  /** Returns whether a record would replace the known one if its signature is valid. */
  public boolean isNewer(AddressRecord record) {
    return get(record.key()).filter(known -> known.sequence() >= record.sequence()).isEmpty();
  }

  public Optional<AddressRecord> get(PeerId member) {
    return Optional.ofNullable(entries.get(member)).map(Entry::record);
  }

  /** Removes the records of peers that do not match the predicate. */
  public void retain(Predicate<PeerId> isMember) {
    entries.keySet().removeIf(isMember.negate());
  }

  /** Returns a number that rises with every new record. */
  public long revision() {
    return revision;
  }

  /** Returns the records that were added after a revision; all of them for 0. */
  public List<AddressRecord> since(long known) {
    return entries.values().stream()
        .filter(entry -> entry.revision() > known)
        .map(Entry::record)
        .toList();
  }
}
