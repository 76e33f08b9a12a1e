package io.hotshot4j.adaptor;

import io.hotshot4j.adaptor.internal.EnvelopeSubmitter;
import io.hotshot4j.adaptor.internal.InFlightEnvelopes;
import io.hotshot4j.adaptor.internal.OutboxLog;
import io.hotshot4j.adaptor.internal.SubmitApi;
import io.hotshot4j.adaptor.internal.SubmitBatch;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.ClientException;
import io.hotshot4j.client.NamespaceBlocks;
import io.hotshot4j.light.NamespacedTransaction;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a rollup's transactions, whatever their format, and submits them to HotShot until they are
 * decided. Thread-safe.
 */
final class OpaqueOutbox implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(OpaqueOutbox.class);
  private static final int MAX_TRANSACTIONS = 20_000;
  private static final long MAX_BYTES = 64L << 20;

  private final long namespace;
  private final SubmitApi hotshot;
  private final EnvelopeSubmitter<Entry> submitter;

  /**
   * The genesis hash and namespace, with which each transaction's record in the outbox file starts,
   * so that one rollup's transactions are never submitted to another.
   */
  private final Bytes prefix;

  private final OutboxLog<Entry> log;
  private final InFlightEnvelopes<Entry> inFlight;
  private final Map<Hash, Entry> waiting = new LinkedHashMap<>();
  private final Set<Entry> ready = new LinkedHashSet<>();

  /**
   * The pending transactions that were loaded from disk at the start. They are resubmitted only
   * once the {@link NodeFeed} has caught up with HotShot, since they may be in blocks that it has
   * not read yet.
   */
  private final List<Entry> recovered;

  private long bytes;
  private boolean closed;

  /**
   * Opens an outbox, with the transactions that are stored in an existing directory.
   *
   * @throws IllegalArgumentException if those belong to another rollup
   */
  OpaqueOutbox(
      SubmitApi hotshot,
      Hash genesis,
      long namespace,
      Optional<Path> directory,
      Executor sender,
      LongSupplier nanoClock) {
    this.namespace = namespace;
    this.hotshot = hotshot;
    prefix = new CanonicalWriter(64).hash(genesis).i64(namespace).toBytes();
    Packer packer = new Packer();
    submitter = new EnvelopeSubmitter<>(hotshot, packer, sender);
    inFlight = new InFlightEnvelopes<>(packer, submitter, nanoClock);
    log = new OutboxLog<>(directory, new Codec());
    recovered = new ArrayList<>(log.read());
    recovered.forEach(this::put);
  }

  /**
   * Queues a transaction for submission to HotShot, syncs it to disk if there is a storage
   * directory, and returns its hash. It implements {@link Adaptor#submit}.
   */
  Hash add(Bytes payload) throws IOException {
    int maxLength = hotshot.maxEnvelopeBytes();
    if (payload.length() > maxLength) {
      throw new IllegalArgumentException(
          "a transaction may have at most " + maxLength + " bytes, not " + payload.length());
    }
    Entry entry = new Entry(payload);
    synchronized (this) {
      if (closed) {
        throw new IllegalStateException("the adaptor is closed");
      }
      if (!waiting.containsKey(entry.hash)) {
        if (waiting.size() >= MAX_TRANSACTIONS || bytes + payload.length() > MAX_BYTES) {
          throw new IOException(
              "the outbox is full: it holds %d transactions or %d MiB; try again later"
                  .formatted(MAX_TRANSACTIONS, MAX_BYTES >> 20));
        }
        put(entry);
        log.add(entry);
        ready.add(entry);
        inFlight.send();
      }
    }
    if (!log.sync()) {
      throw new IOException("cannot write outbox.log, so a crash would lose the transaction");
    }
    return entry.hash;
  }

  /**
   * Durably removes the transactions of these decided blocks from the outbox. Call it before the
   * rollup node stores a later position: after a crash, nothing else would show that they were
   * decided.
   */
  void decided(NamespaceBlocks blocks) {
    synchronized (this) {
      blocks.transactions().forEach(transaction -> remove(transaction.hash()));
      inFlight.reached(blocks.until());
    }
    log.sync();
  }

  /**
   * Does the outbox's periodic work: compacts its file if that is due, and resubmits the
   * transactions whose submission failed or that are still undecided after a timeout.
   */
  void tick(boolean hasCaughtUp) {
    synchronized (this) {
      if (hasCaughtUp) {
        recovered.stream().filter(Entry::isWaiting).forEach(ready::add);
        recovered.clear();
      }
      if (log.needsRewrite(bytes + (long) prefix.length() * waiting.size())) {
        log.rewrite(List.copyOf(waiting.values()));
      }
      inFlight.tidy();
    }
    try {
      if (hasCaughtUp) {
        submitter.check();
      }
    } catch (ClientException e) {
      LOG.debug("cannot check pending transactions: {}", e.getMessage());
    }
  }

  /** Returns the number of transactions that are not known to be decided. */
  synchronized int size() {
    return waiting.size();
  }

  /** Returns why HotShot does not take the transactions, or an empty string. */
  synchronized String problem() {
    return waiting.isEmpty() ? "" : inFlight.problem();
  }

  private void put(Entry entry) {
    waiting.put(entry.hash, entry);
    bytes += entry.payload.length();
  }

  private void remove(Hash hash) {
    Entry entry = waiting.remove(hash);
    if (entry != null) {
      bytes -= entry.payload.length();
      ready.remove(entry);
      log.drop(hash);
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    log.close();
  }

  private final class Entry implements InFlightEnvelopes.PendingEnvelope {
    private final Bytes payload;
    private final Hash hash;

    Entry(Bytes payload) {
      this.payload = payload;
      this.hash = new NamespacedTransaction(namespace, payload).toTransaction().hash();
    }

    boolean isWaiting() {
      return equals(waiting.get(hash));
    }

    @Override
    public Bytes envelope() {
      return payload;
    }

    @Override
    public List<Hash> pending() {
      return isWaiting() ? List.of(hash) : List.of();
    }
  }

  private final class Packer
      implements InFlightEnvelopes.Source<Entry>, EnvelopeSubmitter.Steps<Entry> {
    @Override
    public boolean mayHaveMore() {
      return !ready.isEmpty();
    }

    @Override
    public SubmitBatch<Entry> nextBatch() {
      synchronized (OpaqueOutbox.this) {
        return inFlight.nextBatch(this::takeReady);
      }
    }

    private Optional<Entry> takeReady() {
      while (!ready.isEmpty()) {
        Entry first = ready.iterator().next();
        ready.remove(first);
        if (first.payload.length() <= hotshot.maxEnvelopeBytes()) {
          return Optional.of(first);
        }
        // It was accepted before the block size was known, and would delay the others for ever.
        LOG.error(
            "dropped transaction {}: it has {} bytes, and this network allows {}",
            first.hash,
            first.payload.length(),
            hotshot.maxEnvelopeBytes());
        remove(first.hash);
      }
      return Optional.empty();
    }

    @Override
    public void update(Consumer<InFlightEnvelopes<Entry>> step) {
      synchronized (OpaqueOutbox.this) {
        step.accept(inFlight);
      }
    }

    @Override
    public void recall(Entry entry, boolean wasDecided) {
      if (wasDecided) {
        remove(entry.hash);
      } else if (entry.isWaiting()) {
        ready.add(entry);
      }
    }
  }

  private final class Codec implements OutboxLog.Codec<Entry> {
    @Override
    public Bytes encode(Entry entry) {
      return new CanonicalWriter(prefix.length() + entry.payload.length())
          .raw(prefix)
          .raw(entry.payload)
          .toBytes();
    }

    @Override
    public Entry decode(Bytes record) {
      int length = record.length() - prefix.length();
      if (length < 0 || !record.slice(0, prefix.length()).equals(prefix)) {
        throw new IllegalArgumentException(
            "outbox.log has transactions of another network or namespace: use another directory");
      }
      return new Entry(record.slice(prefix.length(), length));
    }

    @Override
    public Hash hash(Entry entry) {
      return entry.hash;
    }
  }
}
