package io.hotshot4j.examples.sequencer.state;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.KeyFileException;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.examples.sequencer.node.AcceptedDamage;
import io.hotshot4j.examples.sequencer.node.AcceptedLog;
import io.hotshot4j.examples.sequencer.node.SequencerException;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.chain.ChainTools;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import io.hotshot4j.storage.internal.shared.StorageView;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Summarizes a data directory and reports the parts that cannot be read. */
public final class Inspector {
  /**
   * The number of latest blocks that are searched for the transactions in {@code accepted.log}.
   * Older ones are unlikely to contain any.
   */
  private static final int MAX_SEARCHED = 10_000;

  private final NodeHome directory;
  private final List<String> problems = new ArrayList<>();
  private final List<String> repairs = new ArrayList<>();

  private Inspector(NodeHome directory) {
    this.directory = directory;
  }

  /**
   * Inspects a directory without changing it.
   *
   * @throws SequencerException if it does not exist or is not a data directory
   */
  public static Inspection inspect(Path path) {
    NodeHome directory = NodeHome.of(path).requireReadable();
    if (!directory.hasRun()
        && !Files.exists(directory.keyFile())
        && !Files.exists(path.resolve("genesis.json"))) {
      throw new SequencerException(
          path + " is not the data directory of a sequencer: no genesis.json, key or blocks");
    }
    return new Inspector(directory).inspect();
  }

  private Inspection inspect() {
    directory.unfinishedImport().ifPresent(problems::add);
    Optional<Genesis> genesis = genesis();
    Optional<StorageView> storage = storage();
    try {
      Optional<StoredRecords.Signed> signed = storage.flatMap(this::signed);
      Optional<Membership> latest = genesis.map(Membership::of);
      Optional<Hash> bound = signed.flatMap(StoredRecords.Signed::genesis);
      if (bound.isPresent() && genesis.isPresent() && !bound.equals(genesis.map(Genesis::hash))) {
        problems.add("consensus/ belongs to the network with genesis " + bound.get());
      } else if (genesis.isPresent() && storage.isPresent()) {
        latest = latestEpoch();
      }
      return new Inspection(
          directory.path().toString(),
          directory.isInUse(),
          genesis.map(Inspector::network).orElse(null),
          latest.map(Inspector::epoch).orElse(null),
          key(latest, signed),
          storage.map(this::chain).orElse(null),
          signed.map(Inspector::signed).orElse(null),
          storage.flatMap(this::snapshotHeight).orElse(null),
          accepted(storage),
          bytes(),
          problems,
          repairs);
    } finally {
      storage.ifPresent(StorageView::close);
    }
  }

  private Optional<Genesis> genesis() {
    try {
      Optional<Genesis> genesis = directory.genesis();
      if (genesis.isEmpty() && directory.hasRun()) {
        problems.add("genesis.json is missing: copy it from another node of the network");
      }
      return genesis;
    } catch (NodeException e) {
      problems.add(String.valueOf(e.getMessage()));
      return Optional.empty();
    }
  }

  /**
   * Opens the consensus storage. If a node would refuse it, records the problem and tries again
   * without the safety record (the member's latest votes).
   */
  private Optional<StorageView> storage() {
    if (!directory.hasRun()) {
      return Optional.empty();
    }
    try {
      if (directory.isInUse()) {
        return Optional.of(StorageView.openInUse(directory.consensus()));
      }
      StorageView storage = StorageView.open(directory.consensus());
      repairs.addAll(storage.state().notes());
      return Optional.of(storage);
    } catch (IOException e) {
      problems.add(String.valueOf(e.getMessage()));
    }
    try {
      return Optional.of(StorageView.openInUse(directory.consensus()));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private static Inspection.Network network(Genesis genesis) {
    return new Inspection.Network(
        genesis.chainId(),
        genesis.hash().toString(),
        genesis.committee().size(),
        payloadKeepers(Membership.of(genesis)));
  }

  private static int payloadKeepers(Membership membership) {
    Availability availability = membership.genesis().availability();
    return availability.isDispersed()
        ? availability.committeeSize()
        : membership.committee().size();
  }

  private Optional<Membership> latestEpoch() {
    try {
      Epochs epochs = ChainTools.of(directory).epochs();
      Membership latest = epochs.latest();
      if (!epochs.supports(latest)) {
        problems.add(
            "epoch %s uses protocol version %s, which needs a newer release"
                .formatted(latest.epoch(), latest.protocolVersion()));
      }
      return Optional.of(latest);
    } catch (NodeException e) {
      problems.add(String.valueOf(e.getMessage()));
      return Optional.empty();
    }
  }

  private static Inspection.LatestEpoch epoch(Membership latest) {
    Committee committee = latest.committee();
    Block root = latest.root();
    return new Inspection.LatestEpoch(
        latest.epoch().value(),
        latest.protocolVersion(),
        root.height().next().value(),
        root.header().end().isEmpty()
            ? null
            : new Checkpoint(root.height(), root.commitment()).toString(),
        IntStream.range(0, committee.size())
            .mapToObj(committee::member)
            .map(member -> new Inspection.Seat(member.key().toString(), member.stake()))
            .toList(),
        payloadKeepers(latest));
  }

  private Optional<StoredRecords.Signed> signed(StorageView storage) {
    Optional<Bytes> record = storage.state().safetyRecord();
    try {
      return record.isEmpty() ? Optional.empty() : Optional.of(StoredRecords.signed(record.get()));
    } catch (DecodeException e) {
      problems.add("the safety record cannot be read: " + e.getMessage());
      return Optional.empty();
    }
  }

  private static Inspection.Signed signed(StoredRecords.Signed signed) {
    return signed
        .votes()
        .map(votes ->
            new Inspection.Signed(
                false,
                votes.vote().value(),
                votes.timeout().value(),
                votes.proposal().value(),
                votes.lock().value(),
                votes.floor().value()))
        .orElseGet(() -> new Inspection.Signed(signed.lost(), 0, 0, 0, 0, 0));
  }

  private Inspection.Key key(Optional<Membership> latest, Optional<StoredRecords.Signed> signed) {
    boolean hasFile = Files.exists(directory.keyFile());
    Optional<PublicKey> key = Optional.empty();
    if (hasFile) {
      try {
        key = Optional.of(KeyFiles.read(directory.keyFile(), Optional.empty()).publicKey());
      } catch (KeyFileException _) {
        // The key is encrypted; the safety record may have the public key.
      }
    }
    Optional<PublicKey> known = key.or(() -> signed.flatMap(StoredRecords.Signed::key));
    @Nullable Integer member = null;
    if (known.isPresent() && latest.isPresent()) {
      var index = latest.get().committee().indexOf(known.get());
      member = index.isPresent() ? index.getAsInt() : null;
    }
    return new Inspection.Key(known.map(PublicKey::toString).orElse(null), hasFile, member);
  }

  private Inspection.Chain chain(StorageView storage) {
    long last = storage.state().lastDecided().map(BlockHeight::value).orElse(0L);
    long first = storage.lowestDecided().map(BlockHeight::value).orElse(1L);
    Optional<Block> top =
        last == 0 ? Optional.empty() : block(storage, last).map(StoredRecords.Kept::block);
    return new Inspection.Chain(
        first,
        last,
        top.map(block -> block.view().value()).orElse(null),
        top.map(block -> Instant.ofEpochMilli(block.header().timestampMillis()).toString())
            .orElse(null),
        storage.state().undecided().size());
  }

  private Optional<StoredRecords.Kept> block(StorageView storage, long height) {
    try {
      Optional<StoredBlock> stored = storage.decided(new BlockHeight(height));
      return stored.isPresent()
          ? Optional.of(StoredRecords.block(stored.get().block()))
          : Optional.empty();
    } catch (DecodeException | UncheckedIOException e) {
      problems.add("block " + height + " cannot be read: " + FailureText.message(e));
      return Optional.empty();
    }
  }

  private Optional<Long> snapshotHeight(StorageView storage) {
    try {
      Optional<Bytes> snapshot = storage.snapshot();
      return snapshot.isPresent()
          ? Optional.of(StoredRecords.snapshot(snapshot.get()).block().height().value())
          : Optional.empty();
    } catch (DecodeException | IOException e) {
      problems.add("the snapshot cannot be read: " + e.getMessage());
      return Optional.empty();
    }
  }

  private Inspection.Accepted accepted(Optional<StorageView> storage) {
    Set<Hash> waiting = new HashSet<>();
    try {
      AcceptedDamage damage =
          AcceptedLog.read(
              acceptedLog(), PoolLimits.defaults(), transaction -> waiting.add(transaction.hash()));
      // A running node reports it itself, and its writes could look like damage.
      if (damage.isFound() && !directory.isInUse()) {
        problems.add(
            "accepted.log is damaged, and the next start repairs it: " + damage.describe());
      }
    } catch (IOException e) {
      problems.add("accepted.log cannot be read: " + FailureText.describe(e));
    }
    long searched = storage.map(view -> forgetDecided(waiting, view)).orElse(0L);
    return new Inspection.Accepted(waiting.size(), searched);
  }

  /** Removes the latest blocks' transactions from the set. Returns the number of blocks read. */
  private long forgetDecided(Set<Hash> waiting, StorageView storage) {
    long last = storage.state().lastDecided().map(BlockHeight::value).orElse(0L);
    long first = storage.lowestDecided().map(BlockHeight::value).orElse(1L);
    long height = last;
    while (!waiting.isEmpty() && height >= Math.max(first, last - MAX_SEARCHED + 1)) {
      block(storage, height)
          .flatMap(StoredRecords.Kept::payload)
          .ifPresent(payload -> forget(waiting, payload));
      height--;
    }
    return last - height;
  }

  private static void forget(Set<Hash> waiting, Bytes payload) {
    try {
      Payload.decode(payload, payload.length() / 4)
          .transactions()
          .forEach(transaction -> waiting.remove(transaction.hash()));
    } catch (DecodeException _) {
      // A payload that cannot be decoded counts as empty on every node.
    }
  }

  private SortedMap<String, Long> bytes() {
    SortedMap<String, Long> bytes = new TreeMap<>();
    for (Path place : List.of(directory.path(), directory.consensus(), query())) {
      if (Files.isDirectory(place)) {
        try (Stream<Path> files = Files.list(place)) {
          files
              .filter(Files::isRegularFile)
              .forEach(file -> bytes.merge(kind(place, file), size(file), Long::sum));
        } catch (IOException | UncheckedIOException e) {
          problems.add("the files in " + place + " cannot be listed: " + FailureText.message(e));
        }
      }
    }
    return bytes;
  }

  private Path query() {
    return directory.path().resolve("query");
  }

  private Path acceptedLog() {
    return directory.path().resolve("accepted.log");
  }

  /** Returns a file's size, or 0 if it is gone: a running node removes files at any time. */
  private static long size(Path file) {
    try {
      return Files.size(file);
    } catch (IOException _) {
      return 0;
    }
  }

  private String kind(Path place, Path file) {
    String name = String.valueOf(file.getFileName());
    if (place.equals(query())) {
      return "query";
    }
    if (place.equals(directory.path())) {
      return name.startsWith("accepted") ? "accepted" : "other";
    }
    if (name.startsWith("ends")) {
      return "ends";
    }
    return name.endsWith(".index")
        ? "indexes"
        : name.startsWith("log") ? "blocks" : name.startsWith("snapshot") ? "snapshot" : "votes";
  }
}
