package io.hotshot4j.light;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Proves the complete content of a namespace in consecutive blocks, and that they are final. Each
 * block is the parent of the next, so one certificate covers them all: that of the first leaf at or
 * above the last block that has its own commit proof.
 *
 * @param blocks one or more blocks in ascending order
 * @param above the leaves after the last block, up to the subject of the commit proof; empty if the
 *     subject is the last block itself
 * @param finality the commit proof; empty if the only block is the genesis block
 */
public record RangeProof(List<Content> blocks, List<Leaf> above, Optional<CommitProof> finality) {
  /**
   * The content of the namespace in one block.
   *
   * @param block the leaf and header
   * @param proof the proof that the transactions are the namespace's full content
   * @param transactions the transactions in order
   */
  public record Content(Block block, NamespaceProof proof, List<Transaction> transactions) {
    /** Makes an immutable copy of the list. */
    public Content {
      transactions = List.copyOf(transactions);
    }

    /** Writes the canonical encoding. */
    public CanonicalWriter write(CanonicalWriter writer) {
      proof.write(block.write(writer)).i32(transactions.size());
      transactions.forEach(transaction -> writer.bytes(transaction.bytes()));
      return writer;
    }

    /**
     * Returns whether this claims that the block is void, which means that its shares reconstruct
     * no valid payload. The claim is a proof for the empty payload, although the header commits to
     * another.
     */
    public boolean claimsVoid() {
      return proof.entries().isEmpty()
          && !block.header().payloadCommitment().equals(Payload.EMPTY.merkleRoot());
    }

    private Block settled() {
      return claimsVoid() ? PayloadVerifier.standIn(block) : block;
    }

    /** Returns the length of the encoding in bytes. */
    public int encodedLength() {
      return write(new CanonicalWriter(1024)).toBytes().length();
    }

    static Content read(CanonicalReader reader) throws DecodeException {
      Block block = Block.read(reader);
      NamespaceProof proof = NamespaceProof.read(reader);
      int count = reader.count(reader.remaining() / Integer.BYTES, "number of transactions");
      List<Transaction> transactions = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        transactions.add(
            Transaction.of(reader.bytes(reader.remaining(), "length of a transaction")));
      }
      return new Content(block, proof, transactions);
    }
  }

  /** Makes an immutable copy of the lists. */
  public RangeProof {
    blocks = List.copyOf(blocks);
    above = List.copyOf(above);
    if (blocks.isEmpty()) {
      throw new IllegalArgumentException("a range must have at least one block");
    }
  }

  /** Returns the height after the last block. */
  public long until() {
    return last().height().value() + 1;
  }

  /** Returns the leaf of the last block. */
  public Leaf last() {
    return blocks.getLast().block().leaf();
  }

  /**
   * Returns the epoch that a verifier must {@linkplain FinalityVerifier#knows know} to check this
   * proof: the latest epoch of any leaf in it, or the next one if one of its blocks ends that
   * epoch.
   */
  public Epoch epoch() {
    return Stream.concat(
            blocks.stream().map(content -> FinalityVerifier.epochAfter(content.block())),
            above.stream().map(Leaf::epoch))
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  /**
   * Verifies this proof for a namespace, and returns the reason if it is invalid. This does not
   * prove that the committed payloads are available: see {@link PayloadVerifier}.
   *
   * @param from the expected height of the first block
   */
  public Optional<String> objection(long namespace, long from, FinalityVerifier verifier) {
    return objectionToBlocks(from, verifier).or(() -> content(namespace, Content::block));
  }

  /**
   * Verifies this proof without its certificate, by the ancestry of its last block.
   *
   * @param newer a block that is known to be final, such as {@link FinalityVerifier#endAbove}
   */
  public Optional<String> objection(long namespace, long from, BlockProof below, Block newer) {
    return objectionToBlocks(from, below, newer).or(() -> content(namespace, Content::block));
  }

  /** Verifies only that the blocks are consecutive and final, not their content. */
  public Optional<String> objectionToBlocks(long from, FinalityVerifier verifier) {
    return start(from).or(this::linkage).or(() -> finality(verifier));
  }

  /** Verifies only that the blocks are consecutive ancestors of a final one, not their content. */
  public Optional<String> objectionToBlocks(long from, BlockProof below, Block newer) {
    return start(from)
        .or(this::linkage)
        .or(() ->
            below.verify(last(), newer)
                ? Optional.empty()
                : Optional.of(
                    "block %s is not an ancestor of the final block %s"
                        .formatted(last().height(), newer.height())));
  }

  /**
   * Returns the blocks that a {@link SettlementProof} must cover in a network with a DA committee,
   * in order: each block with transactions of the namespace, and the empty stand-in for each block
   * that is claimed to have no valid payload.
   */
  public List<Block> settledForms() {
    return blocks.stream()
        .filter(content -> content.claimsVoid() || !content.transactions().isEmpty())
        .map(Content::settled)
        .toList();
  }

  /**
   * Verifies only the namespace's transactions, not finality, in a network with a DA committee. See
   * also {@link #objectionToBlocks}.
   *
   * @param tree the Merkle tree of blocks by which the members certify which payloads are valid,
   *     from a verified certificate, if the response has one
   * @param paths one audit path in that tree for each of the {@link #settledForms}
   */
  public Optional<String> objectionToContent(
      long namespace, Optional<SettlementProof.Tree> tree, List<BlockProof> paths) {
    List<Block> forms = settledForms();
    for (int i = 0; i < forms.size(); i++) {
      if (tree.isEmpty() || i >= paths.size() || !tree.get().contains(forms.get(i), paths.get(i))) {
        return Optional.of(
            "no certificate shows that block %s is %s"
                .formatted(
                    forms.get(i).height(),
                    forms.get(i).header().payloadLength() == 0 ? "void" : "not void"));
      }
    }
    return content(namespace, Content::settled);
  }

  private Optional<String> start(long from) {
    long first = blocks.getFirst().block().height().value();
    return first == from
        ? Optional.empty()
        : Optional.of("the range starts at block " + first + " instead of block " + from);
  }

  /** Returns why the first block is not linked to the last leaf, if it is not. */
  private Optional<String> linkage() {
    Leaf parent = blocks.getFirst().block().leaf();
    for (Content content : blocks.subList(1, blocks.size())) {
      Leaf leaf = content.block().leaf();
      if (!leaf.isChildOf(parent)) {
        return Optional.of(
            "block %s follows block %s but is not its child"
                .formatted(leaf.height(), parent.height()));
      }
      parent = leaf;
    }
    for (Leaf leaf : above) {
      if (!leaf.isChildOf(parent)) {
        return Optional.of("the leaf above block %s is not its child".formatted(parent.height()));
      }
      parent = leaf;
    }
    return Optional.empty();
  }

  private Optional<String> finality(FinalityVerifier verifier) {
    String unproven = "there is no proof that a quorum decided block " + last().height();
    if (finality.isEmpty()) {
      boolean isGenesis = above.isEmpty() && blocks.size() == 1 && verifier.isGenesis(last());
      return isGenesis ? Optional.empty() : Optional.of(unproven);
    }
    Leaf subject = above.isEmpty() ? last() : above.getLast();
    if (finality.get().commitCertificate().isPresent() && epoch().compareTo(subject.epoch()) > 0) {
      return Optional.of(unproven + ": commit votes cannot decide the end of an epoch");
    }
    // Omits the verifier's detailed reason from the message if it knows only the first epoch, where
    // the detail adds nothing.
    boolean isSingle = verifier.knows(subject.epoch()) && !verifier.knows(Epoch.FIRST.next());
    return verifier
        .objectionTo(subject, finality.get())
        .map(reason -> isSingle ? unproven : unproven + ": " + reason);
  }

  private Optional<String> content(long namespace, Function<Content, Block> form) {
    for (Content content : blocks) {
      boolean holds =
          content.proof().namespace() == namespace
              && content
                  .proof()
                  .verify(content.transactions(), form.apply(content).header().payloadCommitment());
      if (!holds) {
        return Optional.of(
            "the %d transactions of block %s do not match the block's content for namespace %s"
                .formatted(
                    content.transactions().size(),
                    content.block().height(),
                    Long.toUnsignedString(namespace)));
      }
    }
    return Optional.empty();
  }

  /** Writes the canonical encoding. */
  public CanonicalWriter write(CanonicalWriter writer) {
    writer.i32(blocks.size());
    blocks.forEach(content -> content.write(writer));
    writer.i32(above.size());
    above.forEach(leaf -> leaf.write(writer));
    return writer.bytes(
        finality
            .map(proof -> proof.write(new CanonicalWriter(1024)).toBytes())
            .orElse(Bytes.EMPTY));
  }

  /** Reads a value written by {@link #write}, without verifying it. */
  public static RangeProof read(CanonicalReader reader) throws DecodeException {
    int count = reader.count(reader.remaining() / Leaf.ENCODED_LENGTH, "number of blocks");
    if (count == 0) {
      throw new DecodeException("a range must have at least one block");
    }
    List<Content> blocks = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      blocks.add(Content.read(reader));
    }
    int leaves = reader.count(reader.remaining() / Leaf.ENCODED_LENGTH, "number of leaves");
    List<Leaf> above = new ArrayList<>();
    for (int i = 0; i < leaves; i++) {
      above.add(Leaf.read(reader));
    }
    Bytes encoded = reader.bytes(reader.remaining(), "length of a commit proof");
    return new RangeProof(
        blocks, above, encoded.isEmpty() ? Optional.empty() : Optional.of(readProof(encoded)));
  }

  private static CommitProof readProof(Bytes encoded) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(encoded);
    CommitProof proof = CommitProof.read(reader);
    reader.end();
    return proof;
  }
}
