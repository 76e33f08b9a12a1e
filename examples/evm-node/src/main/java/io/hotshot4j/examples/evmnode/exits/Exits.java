package io.hotshot4j.examples.evmnode.exits;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.engine.ExecutionBlock;
import io.hotshot4j.ethereum.internal.types.RlpReader;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.light.BlockProof;
import io.hotshot4j.light.NamespaceTree;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.query.ArchivedBlock;
import io.hotshot4j.query.ChainReader;
import io.hotshot4j.query.Pruner;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.time.LongWaitLogger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The transfers to a bridge's exit address, with their proofs. It copies them from the blocks that
 * are about to be pruned into a directory, and never deletes them. An {@link ExitFetch} adds those
 * of skipped blocks. Thread-safe.
 */
public final class Exits implements Pruner.Guard {
  private static final Logger LOG = LoggerFactory.getLogger(Exits.class);
  private static final Pattern BLOCK_FILE = Pattern.compile("block-(\\d{1,18})");

  /**
   * A transfer in its HotShot block.
   *
   * @param entry the payload's entry, with its namespace
   * @param proof its encoded {@code TransactionProof}
   */
  record Transfer(Block block, Bytes entry, Bytes proof) {
    static Transfer read(Block block, CanonicalReader in) throws DecodeException {
      int most = in.remaining();
      return new Transfer(block, in.bytes(most, "entry"), in.bytes(most, "proof"));
    }

    long length() {
      return (long) entry.length() + proof.length();
    }
  }

  private final Path directory;
  private final KeptPaths paths;
  private final Supplier<ChainReader> stored;
  private final Supplier<Optional<Bytes>> named;
  private final LongWaitLogger waits =
      new LongWaitLogger(
          System::nanoTime,
          cause -> LOG.info("pruning waits: {}", cause),
          cause ->
              LOG.warn(
                  "pruning waits, because the proofs of withdrawals cannot be copied: {}."
                      + " The node tries again; check its L1 provider, free disk space and file"
                      + " permissions, and see doc/rollups/bridges.md#withdrawals-and-pruning",
                  cause));

  /**
   * Creates the store. Its directory exists only once a chain that follows L1 is pruned.
   *
   * @param named gives the exit address according to L1, or no bytes for a plain inbox, to a node
   *     that has never had message 0
   */
  public Exits(Path home, Supplier<ChainReader> stored, Supplier<Optional<Bytes>> named) {
    this.directory = home.resolve("exits");
    this.paths = new KeptPaths(directory);
    this.stored = stored;
    this.named = named;
  }

  @Override
  public boolean allows(long until, long latest) {
    try {
      copy(stored.get(), until);
      waits.end();
      return true;
    } catch (IOException | DecodeException | QueryException e) {
      waits.warn(FailureText.text(e));
      return false;
    }
  }

  /** Reads no block twice, because a node with a full disk prunes its payloads first. */
  private synchronized void copy(ChainReader chain, long until)
      throws IOException, DecodeException {
    long oldest = chain.oldest();
    long copied = number("copied");
    long complete = copied > 0 ? copied : number("fetched");
    if (complete > 0 && complete < oldest) {
      write("skipped", oldest);
      write("copied", oldest);
      LOG.warn(
          "this node has skipped blocks, and fetches the proofs of withdrawals below block"
              + " {} from the members; keep a member that has those proofs running",
          oldest);
    }
    long from = Math.max(oldest, copied);
    for (long height = from; height < until; height++) {
      Optional<ArchivedBlock> block = chain.blockAt(height);
      if (block.isPresent() && followsL1(block.get())) {
        Bytes exit = exit(block.get());
        if (!exit.isEmpty()) {
          copy(block.get(), exit);
        }
        if (height >= chain.provableFrom()) {
          paths.add(chain, height, at -> Files.exists(mark(at)));
        }
      }
    }
    if (from < until && Files.isDirectory(directory)) {
      write("copied", until);
    }
  }

  /** Not every header shows the position, so the directory records that one did. */
  private boolean followsL1(ArchivedBlock block) throws IOException, DecodeException {
    if (!Files.isDirectory(directory)
        && L1Position.ofHeader(block.block().header().application()).isPresent()) {
      DurableFiles.createDirectories(directory);
    }
    return Files.isDirectory(directory);
  }

  /**
   * Returns the exit address, or no bytes if the inbox is not a bridge. Only what message 0 says is
   * stored, because a provider's answer may be false.
   */
  private Bytes exit(ArchivedBlock block) throws IOException, DecodeException {
    Path file = directory.resolve("address");
    Optional<Bytes> exit = read(file);
    if (exit.isPresent()) {
      return exit.get();
    }
    exit =
        execution(block).flatMap(ExecutionBlock::l1Entry).stream()
            .flatMap(entry -> entry.batch().messages().stream())
            .filter(message -> message.index() == 0)
            .map(message -> message.gwei() > 0 ? message.data() : Bytes.EMPTY)
            .findAny();
    if (exit.isPresent()) {
      write(file, exit.get());
    }
    return exit.or(named)
        .orElseThrow(() ->
            new IOException(
                ("the exit address is unknown; start the node with --l1-inbox and a working"
                        + " --l1-provider, or copy %s from a node that has it")
                    .formatted(file)));
  }

  private static Optional<ExecutionBlock> execution(ArchivedBlock block) throws DecodeException {
    return ExecutionBlock.of(block.payload().orElse(Payload.EMPTY));
  }

  private void copy(ArchivedBlock block, Bytes exit) throws IOException, DecodeException {
    SortedMap<Integer, Transfer> found = transfersIn(block, exit);
    if (!found.isEmpty()) {
      store(execution(block).orElseThrow().number(), found);
    }
  }

  /** Returns a stored block's transfers to an address, by their indexes. */
  static SortedMap<Integer, Transfer> transfersIn(ArchivedBlock block, Bytes exit)
      throws DecodeException {
    List<Bytes> all = execution(block).map(ExecutionBlock::transactions).orElse(List.of());
    int[] indexes =
        IntStream.range(0, all.size()).filter(i -> recipient(all.get(i)).equals(exit)).toArray();
    SortedMap<Integer, Transfer> found = new TreeMap<>();
    if (indexes.length > 0) {
      NamespaceTree tree = NamespaceTree.of(block.payload().orElseThrow());
      for (int index : indexes) {
        // The block's fields come before its transactions.
        Bytes entry = tree.payload().transactions().get(index + 1).bytes();
        Bytes proof = tree.proveTransaction(index + 1).write(new CanonicalWriter(512)).toBytes();
        found.put(index, new Transfer(block.block(), entry, proof));
      }
    }
    return found;
  }

  /** The file has the block, and then the index, entry and proof of each transfer. */
  private void store(long number, SortedMap<Integer, Transfer> all) throws IOException {
    CanonicalWriter writer = blockOf(all).write(new CanonicalWriter(4096));
    all.forEach((index, it) -> writer.i32(index).bytes(it.entry()).bytes(it.proof()));
    write(mark(blockOf(all).height().value()), Bytes.EMPTY);
    write(transfers(number), writer.toBytes());
  }

  static Block blockOf(SortedMap<Integer, Transfer> transfers) {
    return transfers.values().iterator().next().block();
  }

  /** Stores a peer's verified transfer, whose path is in the tree of {@code size} blocks. */
  synchronized void adopt(long number, int index, ExitFrame.Item item, long size)
      throws IOException, DecodeException {
    if (size < number("copied")) {
      throw new IOException("pruning has passed the tree of the proof");
    }
    paths.adopt(item.transfer().block(), item.path(), size);
    SortedMap<Integer, Transfer> all = kept(number);
    if (all.putIfAbsent(index, item.transfer()) == null) {
      store(number, all);
    }
  }

  /** A node that has never fetched may have begun with a snapshot. */
  boolean needsFetch() throws IOException, DecodeException {
    return number("fetched") < Math.max(1, skipped()) && base() > 1;
  }

  /** Returns the height below which transfers may be missing. */
  long beginFetch() throws IOException, DecodeException {
    DurableFiles.createDirectories(directory);
    return Math.max(base(), skipped());
  }

  void endFetch(long below) throws IOException {
    write("fetched", below);
  }

  long skipped() throws IOException, DecodeException {
    return number("skipped");
  }

  /** Returns the lowest height whose block and tree are stored. */
  long base() {
    return Math.max(chain().oldest(), chain().provableFrom());
  }

  ChainReader chain() {
    return stored.get();
  }

  /** Returns the exit address if it is known, or no bytes if the inbox is not a bridge. */
  Optional<Bytes> address() throws IOException {
    return read(directory.resolve("address")).or(named);
  }

  /** Returns the recipient of a transaction of type 0, 1 or 2, and otherwise no bytes. */
  static Bytes recipient(Bytes raw) {
    int type = Math.max(0, raw.get(0));
    if (type > 2) {
      return Bytes.EMPTY;
    }
    try {
      RlpReader fields =
          new RlpReader(type == 0 ? raw : raw.slice(1, raw.length() - 1)).list("fields");
      for (int i = 0; i < 3 + type; i++) {
        fields.skip("a field");
      }
      return fields.bytes("the recipient");
    } catch (DecodeException _) {
      return Bytes.EMPTY; // The bridge could not read it either.
    }
  }

  /** Returns a copied transfer, by the number of its execution block and its index in that. */
  Optional<Transfer> find(long number, long index) throws IOException, DecodeException {
    return index > Integer.MAX_VALUE
        ? Optional.empty()
        : Optional.ofNullable(kept(number).get((int) index));
  }

  /** Returns the copied transfers of an execution block, by their indexes. */
  SortedMap<Integer, Transfer> kept(long number) throws IOException, DecodeException {
    SortedMap<Integer, Transfer> all = new TreeMap<>();
    Optional<CanonicalReader> file = read(transfers(number)).map(CanonicalReader::new);
    if (file.isPresent()) {
      Block block = Block.read(file.get());
      do {
        all.put(file.get().i32(), Transfer.read(block, file.get()));
      } while (file.get().remaining() > 0);
    }
    return all;
  }

  /** Returns the numbers of the execution blocks with copies, from a HotShot height on. */
  List<Long> numbersFrom(long height) throws IOException, DecodeException {
    List<Long> all;
    try (Stream<Path> files = Files.list(directory)) {
      all =
          files
              .map(it -> BLOCK_FILE.matcher(it.getFileName().toString()))
              .filter(Matcher::matches)
              .map(it -> Long.valueOf(it.group(1)))
              .sorted()
              .toList();
    } catch (NoSuchFileException _) {
      return List.of();
    }
    int low = 0;
    int high = all.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (blockOf(kept(all.get(middle))).height().value() < height) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return all.subList(low, all.size());
  }

  /**
   * Returns the proof that a transfer's block is below a stored one.
   *
   * @throws ApiError if this node has lost it, and no member has supplied it yet
   */
  BlockProof prove(Transfer transfer, long until) throws IOException, DecodeException {
    return path(transfer.block(), until)
        .orElseThrow(() ->
            ApiError.of(
                410,
                "proof_lost",
                "this node has skipped blocks since the transfer, and no member has supplied its proof yet; ask another node"));
  }

  /** Returns a block's path below a stored one, unless that was lost with skipped blocks. */
  Optional<BlockProof> path(Block block, long until) throws IOException, DecodeException {
    long height = block.height().value();
    long base = base();
    try {
      return Optional.of(
          height >= base ? chain().proofOf(height, until) : paths.prove(chain(), height, until));
    } catch (QueryException e) {
      if (e.isTransient() || height >= skipped() || until < base || base != base()) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /** Returns the height in a file, or 0 if there is none. */
  private long number(String name) throws IOException, DecodeException {
    Optional<Bytes> content = read(directory.resolve(name));
    return content.isEmpty() ? 0 : new CanonicalReader(content.get()).i64();
  }

  private void write(String name, long height) throws IOException {
    write(directory.resolve(name), new CanonicalWriter(Long.BYTES).i64(height).toBytes());
  }

  private Path transfers(long number) {
    return directory.resolve("block-" + number);
  }

  private Path mark(long height) {
    return directory.resolve("tree-0-" + height);
  }

  private static Optional<Bytes> read(Path file) throws IOException {
    try {
      return Optional.of(Bytes.wrap(Files.readAllBytes(file)));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
  }

  private static void write(Path file, Bytes content) throws IOException {
    DurableFiles.rewrite(file, out -> out.write(content.toByteArray()));
  }
}
