package io.hotshot4j.examples.sequencer.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyFileException;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import io.hotshot4j.storage.internal.shared.StorageView;
import io.hotshot4j.support.internal.file.FileTrees;
import io.hotshot4j.transport.cdn.CdnAddress;
import io.hotshot4j.transport.cdn.CdnClientOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's key and the network that it belongs to.
 *
 * @param genesis the network, if known before the start
 * @param generatedIn the data directory, if this process has generated the key in it
 */
record Identity(KeyPair key, Optional<Genesis> genesis, Optional<NodeHome> generatedIn) {
  private static final Logger LOG = LoggerFactory.getLogger(Identity.class);

  /** The names, in the data directory, of the query database and the {@link AcceptedLog} file. */
  static final String QUERY = "query";

  static final String ACCEPTED = "accepted.log";

  /**
   * Loads or generates the node's key, and loads and checks its genesis if one is stored or
   * configured. {@code executes} is whether the node has an {@link Execution}.
   */
  static Identity of(SequencerSettings settings, Optional<NodeHome> state, boolean executes) {
    Optional<Genesis> given = settings.genesis().map(GenesisFile::read);
    Optional<Genesis> stored = state.flatMap(NodeHome::genesis);
    stored.ifPresent(
        it -> ExecutedChain.require(executes, it, "the data directory " + state.get().path()));
    given.ifPresent(
        it -> ExecutedChain.require(executes, it, "the genesis file " + settings.genesis().get()));
    if (stored.isPresent() && given.isPresent() && !stored.equals(given)) {
      throw new SequencerException(
          ("the data directory %s belongs to the network with genesis %s, but %s"
                  + " describes %s: pass the matching genesis file, omit --genesis, or %s")
              .formatted(
                  state.get().path(),
                  stored.get().hash(),
                  settings.genesis().get(),
                  given.get().hash(),
                  state.get().isUnstarted()
                      ? "delete the directory's genesis.json, since no node has run there"
                      : "use another --storage directory"));
    }
    Optional<Genesis> genesis = stored.or(() -> given);
    boolean hasRun = state.filter(NodeHome::hasRun).isPresent();
    if (hasRun && genesis.isEmpty()) {
      // Without the genesis, the stored votes could be used in another network.
      throw new SequencerException(
          "the data directory "
              + state.get().path()
              + " holds consensus state but no genesis.json: pass the network's genesis file with"
              + " --genesis, or copy genesis.json from another node");
    }
    if (hasRun && stored.isPresent()) {
      requireUnchanged(state.get(), stored.get());
    }
    if (genesis.isEmpty() && executes) {
      throw new SequencerException(
          "a new node of an EVM chain needs the chain's genesis file: pass it with --genesis");
    }
    if (genesis.isEmpty() && settings.network().cdn().isEmpty()) {
      throw new SequencerException(
          "without a CDN server, a new node needs the network's genesis file: pass it with"
              + " --genesis");
    }
    if (genesis.isPresent()
        && settings.chainId().orElse(genesis.get().chainId()) != genesis.get().chainId()) {
      throw new SequencerException(
          "--chain-id is %s, but %s belongs to chain %s"
              .formatted(
                  settings.chainId().getAsLong(),
                  stored.isPresent() ? "the data directory " + state.get().path() : "the genesis",
                  genesis.get().chainId()));
    }
    Optional<NodeHome> generatedIn =
        state.filter(it -> settings.key().isEmpty() && Files.notExists(it.keyFile()));
    KeyPair key = key(settings, state, genesis.isPresent());
    state.filter(NodeHome::isUnstarted).ifPresent(Identity::clearQueryDatabase);
    return new Identity(key, genesis, generatedIn);
  }

  /** Deletes a query database that has no block yet, but may be bound to an earlier genesis. */
  private static void clearQueryDatabase(NodeHome state) {
    Path directory = state.path().resolve(QUERY);
    if (Files.isDirectory(directory)) {
      try (var files = Files.newDirectoryStream(directory, it -> !it.endsWith("lost+found"))) {
        for (Path file : files) {
          FileTrees.delete(file);
        }
      } catch (IOException e) {
        throw new SequencerException("cannot clear " + directory + ": " + e.getMessage(), e);
      }
    }
  }

  /**
   * Returns whether this process has generated the key of a network's only member, and has not run
   * with it. That network cannot have run, so the node need not ask its peers.
   */
  boolean isSoleFounderOf(Genesis network) {
    return generatedIn.filter(it -> it.isNewKey(key.publicKey())).isPresent()
        && network.committee().size() == 1
        && network.committee().indexOf(key.publicKey()).isPresent();
  }

  /**
   * Throws if {@code genesis.json} differs from the genesis recorded with the node's stored votes.
   * A genesis file without a hash can be damaged and still parse, and the error would then blame
   * the database.
   */
  private static void requireUnchanged(NodeHome state, Genesis stored) {
    Optional<Hash> other;
    try {
      if (Files.readString(state.genesisFile(), ISO_8859_1).contains("\"hash\"")) {
        return;
      }
      other =
          signed(state)
              .flatMap(StoredRecords.Signed::genesis)
              .filter(it -> !it.equals(stored.hash()));
    } catch (IOException | SequencerException _) {
      return; // Damage to the storage is for the engine to repair or report.
    }
    if (other.isPresent()) {
      throw new SequencerException(
          ("%s has genesis %s, but this node has run with %s: replace it with a copy from another"
                  + " node of this network")
              .formatted(state.genesisFile(), stored.hash(), other.get()));
    }
  }

  /**
   * Returns the options for connecting to the CDN server, the relay between nodes. Reads the data
   * directory again, because the node may have run since the process started.
   */
  CdnClientOptions clientOptions(
      CdnAddress server, SequencerSettings settings, Optional<NodeHome> state) {
    Optional<Genesis> known = genesis.or(() -> state.flatMap(NodeHome::genesis));
    long chainId = known.map(Genesis::chainId).orElseGet(() -> settings.chainId().orElse(0));
    CdnClientOptions options = CdnClientOptions.of(server, Ed25519.signer(key), chainId);
    if (known.isEmpty()) {
      // A node without storage joins as an observer. Otherwise it would bootstrap the network again
      // if it were the first to connect after a restart.
      return state.isPresent() ? options : options.asObserver();
    }
    return state.filter(NodeHome::hasRun).isPresent()
        ? options.withStoredGenesis(known.get())
        : options.withConfiguredGenesis(known.get());
  }

  private static KeyPair key(
      SequencerSettings settings, Optional<NodeHome> state, boolean knowsMembers) {
    try {
      if (settings.key().isPresent()) {
        return KeyFiles.read(settings.key().get(), settings.keyPassword());
      }
      if (state.isEmpty()) {
        LOG.warn(
            "no --key and no storage: this node's key will be lost when it exits; set --key"
                + " to keep its identity across restarts");
        return Ed25519.generate();
      }
      Path file = state.get().keyFile();
      if (Files.notExists(file)) {
        requireNewNode(state.get());
        settings.keyPassword().map(state.get()::withPassword).orElse(state.get()).generateKey();
        LOG.info("generated a key in {}", file);
        // A directory with an imported chain is evidently the intended one, so it needs no advice
        // to check --storage.
        if (knowsMembers && !state.get().hasRun()) {
          LOG.warn(
              "the new key in {} is not in the genesis, so this node is an observer; if it"
                  + " should be a member, stop it and delete this new key first, then"
                  + " check --key and --storage, and that the disk is mounted. A new observer or"
                  + " a future member needs no action",
              file);
        }
      }
      return KeyFiles.read(file, settings.keyPassword());
    } catch (KeyFileException e) {
      boolean exists =
          settings
              .key()
              .or(() -> state.map(NodeHome::keyFile))
              .filter(Files::isRegularFile)
              .isPresent();
      String remedy = exists ? ". If it is damaged, restore it from your backup of the key" : "";
      throw new SequencerException(e.getMessage() + remedy, e);
    }
  }

  /**
   * Throws if the key file is missing although the node had a key, because a newly generated one
   * would make it a non-voting observer. A directory with only an imported chain counts as new.
   */
  private static void requireNewNode(NodeHome state) {
    Optional<StoredRecords.Signed> signed = signed(state);
    Optional<PublicKey> owner = signed.flatMap(StoredRecords.Signed::key);
    String why;
    if (owner.isPresent()) {
      why = "the directory holds the state of node " + owner.get();
    } else if (Files.exists(state.path().resolve(ACCEPTED))
        || !NodeHome.of(state.path().resolve(QUERY)).isUnused()) {
      why = "a node has already run in the directory";
    } else {
      return;
    }
    // If the directory holds a member's votes, the engine refuses any other key.
    String otherwise =
        signed.flatMap(StoredRecords.Signed::votes).isPresent()
            ? "use an empty directory"
            : "create a key with 'keygen " + state.keyFile() + "'";
    throw new SequencerException(
        ("%s is missing, but %s: copy the node's key there or pass it with --key; to run a new"
                + " observer instead, %s")
            .formatted(state.keyFile(), why, otherwise));
  }

  /** Reads the safety record, which holds the node's key and latest votes, if there is one. */
  private static Optional<StoredRecords.Signed> signed(NodeHome state) {
    if (NodeHome.of(state.consensus()).isUnused()) {
      return Optional.empty();
    }
    try (StorageView storage = StorageView.open(state.consensus())) {
      Optional<Bytes> record = storage.state().safetyRecord();
      return record.isEmpty() ? Optional.empty() : Optional.of(StoredRecords.signed(record.get()));
    } catch (IOException | DecodeException e) {
      throw new SequencerException(
          "%s is missing, and %s cannot be read: %s"
              .formatted(state.keyFile(), state.consensus(), e.getMessage()),
          e);
    }
  }
}
