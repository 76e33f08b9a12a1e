package io.hotshot4j.light;

import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The transaction count and Merkle root of each namespace in a payload that is sorted by namespace.
 * The table is enough to create namespace proofs and small enough to store alongside the payload.
 *
 * @param entries the entries in ascending order of namespace
 */
public record NamespaceTable(List<NamespaceEntry> entries) {
  /** Makes an immutable copy of the list. */
  public NamespaceTable {
    entries = List.copyOf(entries);
  }

  /** Returns a proof of a namespace's complete content, or of its absence if it has no entry. */
  public NamespaceProof prove(long namespace) {
    List<Hash> leaves = entries.stream().map(NamespaceEntry::leafHash).toList();
    List<NamespaceProof.Located> located = new ArrayList<>();
    int index = position(namespace);
    if (index >= 0) {
      located.add(locate(leaves, index));
    } else {
      int above = -index - 1;
      for (int neighbour = above - 1; neighbour <= above; neighbour++) {
        if (neighbour >= 0 && neighbour < entries.size()) {
          located.add(locate(leaves, neighbour));
        }
      }
    }
    return new NamespaceProof(namespace, entries.size(), located);
  }

  NamespaceProof.Located locate(List<Hash> leaves, int index) {
    return new NamespaceProof.Located(entries.get(index), index, MerklePath.of(leaves, index));
  }

  /** Returns the range of a namespace's transactions in the payload, or empty if it has none. */
  public Optional<Run> run(long namespace) {
    int index = position(namespace);
    if (index < 0) {
      return Optional.empty();
    }
    int first = entries.subList(0, index).stream().mapToInt(NamespaceEntry::count).sum();
    return Optional.of(new Run(first, entries.get(index).count()));
  }

  /**
   * A range of consecutive transactions.
   *
   * @param first the index of the first transaction in the payload
   * @param count the number of transactions
   */
  public record Run(int first, int count) {}

  /** Index of a namespace's entry, or {@code -(index it would have) - 1}. */
  int position(long namespace) {
    int low = 0;
    int high = entries.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      int order = Long.compareUnsigned(entries.get(middle).namespace(), namespace);
      if (order == 0) {
        return middle;
      }
      low = order < 0 ? middle + 1 : low;
      high = order < 0 ? high : middle;
    }
    return -low - 1;
  }

  /** Writes the canonical encoding: a count, then the entries. */
  public CanonicalWriter write(CanonicalWriter writer) {
    writer.i32(entries.size());
    entries.forEach(entry -> entry.write(writer));
    return writer;
  }

  /** Reads a value written by {@link #write}. */
  public static NamespaceTable read(CanonicalReader reader) throws DecodeException {
    int count =
        reader.count(reader.remaining() / NamespaceEntry.ENCODED_LENGTH, "number of namespaces");
    List<NamespaceEntry> entries = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      entries.add(NamespaceEntry.read(reader));
    }
    return new NamespaceTable(entries);
  }
}
