package io.hotshot4j.examples.contracts;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.BlockProof;
import io.hotshot4j.light.NamespaceProof;
import io.hotshot4j.light.NamespaceTree;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.light.TransactionProof;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The vectors that the contracts are tested with are what hotshot-light gives, verdicts included:
 * {@code stillRight} has a byte for each byte of a proof, 1 if the proof holds with the lowest bit
 * of that byte changed.
 */
class ProofVectorsTest {
  private static final Path COMMITTED = Path.of("src/test/vectors/proofs.json");
  private static final ObjectMapper JSON = new ObjectMapper();

  private interface Verdict {
    boolean of(CanonicalReader proof) throws DecodeException;
  }

  private final SampleChain chain = new SampleChain();
  private final ObjectNode vectors = JSON.createObjectNode();

  @Test
  void vectorsAreWhatTheLibraryGives() throws IOException {
    ArrayNode blocks = vectors.putArray("blocks");
    addBlock(blocks, 0, 1);
    addBlock(blocks, 3, 8);
    for (int older : new int[] {0, 5, 8, 10}) {
      addBlock(blocks, older, 11);
    }
    ArrayNode namespaces = vectors.putArray("namespaces");
    ArrayNode transactions = vectors.putArray("transactions");
    addPayload(Payload.EMPTY, namespaces, transactions, 4);
    addPayload(payload("5a"), namespaces, transactions, 4, 5, 6);
    addPayload(payload("1a 1b 1c 7d 9e"), namespaces, transactions, 0, 1, 3, 7, 8, 9, -1);

    addAssembled();
    addWhole(7, 11);

    String text = JSON.writerWithDefaultPrettyPrinter().writeValueAsString(vectors) + "\n";
    Path written = Files.createDirectories(Path.of("target/vectors")).resolve("proofs.json");
    Files.writeString(written, text);
    assertTrue(
        Files.exists(COMMITTED) && Files.readString(COMMITTED).equals(text),
        COMMITTED + " is not what hotshot-light gives; copy " + written + " there");
  }

  private void addBlock(ArrayNode list, int height, int until) {
    Block older = chain.block(height);
    Block newer = chain.block(until);
    Bytes proof = chain.prove(height, until).write(new CanonicalWriter(64)).toBytes();
    add(
            list,
            proof,
            reader -> BlockProof.read(reader).verify(older.leaf(), newer) && isRead(reader))
        .put("leaf", hex(older.leaf().write(new CanonicalWriter(64)).toBytes()))
        .put("header", hex(older.header().write(new CanonicalWriter(64)).toBytes()))
        .put("height", height)
        .put("timestampMillis", older.header().timestampMillis())
        .put("payloadLength", older.header().payloadLength())
        .put("transactionCount", older.header().transactionCount())
        .put("payloadCommitment", older.header().payloadCommitment().toString())
        .put("stateCommitment", older.header().stateCommitment().toString())
        .put("until", until)
        .put("blocks", newer.header().stateCommitment().toString());
  }

  /**
   * Proofs that a namespace is absent, put together from true entries with any claims of where they
   * lie. For each namespace asked for there is a byte, 1 if the proof holds.
   */
  private void addAssembled() {
    NamespaceTree tree = NamespaceTree.of(payload("1a 1b 7c 9d"));
    List<NamespaceProof.Located> entries =
        LongStream.of(1, 7, 9).mapToObj(each -> tree.prove(each).entries().getFirst()).toList();
    List<NamespaceProof> proofs = new ArrayList<>();
    for (int size = 0; size <= entries.size(); size++) {
      proofs.add(new NamespaceProof(0, size, List.of()));
      for (NamespaceProof.Located entry : entries) {
        for (int index = 0; index < size; index++) {
          proofs.add(new NamespaceProof(0, size, List.of(at(entry, index))));
        }
        if (size > 0) {
          NamespaceProof.Located other = entries.get(size - 1);
          proofs.add(new NamespaceProof(0, entries.size(), List.of(entry, other)));
        }
      }
    }
    long[] asked = {0, 1, 3, 7, 8, 9, 10};
    ObjectNode assembled = vectors.putObject("assembled");
    assembled.put("payloadCommitment", tree.commitment().toString());
    ArrayNode namespaces = assembled.putArray("asked");
    LongStream.of(asked).forEach(namespaces::add);
    ArrayNode list = assembled.putArray("proofs");
    for (NamespaceProof proof : proofs) {
      byte[] right = new byte[asked.length];
      for (int i = 0; i < right.length; i++) {
        NamespaceProof claim = new NamespaceProof(asked[i], proof.namespaces(), proof.entries());
        right[i] = (byte) (claim.verify(List.of(), tree.commitment()) ? 1 : 0);
      }
      list.addObject()
          .put("proof", hex(proof.write(new CanonicalWriter(64)).toBytes()))
          .put("right", hex(Bytes.wrap(right)));
    }
  }

  private static NamespaceProof.Located at(NamespaceProof.Located entry, int index) {
    return new NamespaceProof.Located(entry.entry(), index, entry.path());
  }

  /** All that shows a transaction to a contract which knows a finalized state. */
  private void addWhole(int height, int until) {
    Block block = chain.block(height);
    NamespaceTree tree = NamespaceTree.of(SampleChain.payload(height));
    vectors
        .putObject("whole")
        .put("height", height)
        .put("leaf", hex(block.leaf().write(new CanonicalWriter(64)).toBytes()))
        .put("header", hex(block.header().write(new CanonicalWriter(64)).toBytes()))
        .put("blockProof", hex(chain.prove(height, until).write(new CanonicalWriter(64)).toBytes()))
        .put(
            "transactionProof",
            hex(tree.proveTransaction(1).write(new CanonicalWriter(64)).toBytes()))
        .put("transaction", hex(tree.payload().transactions().get(1).bytes()))
        .put("until", until)
        .put("blocks", chain.block(until).header().stateCommitment().toString());
  }

  private void addPayload(
      Payload payload, ArrayNode namespaces, ArrayNode transactions, long... proven) {
    NamespaceTree tree = NamespaceTree.of(payload);
    Hash commitment = tree.commitment();
    for (long namespace : proven) {
      List<Transaction> content = tree.transactions(namespace);
      Bytes proof = tree.prove(namespace).write(new CanonicalWriter(64)).toBytes();
      ObjectNode vector =
          add(
                  namespaces,
                  proof,
                  reader ->
                      NamespaceProof.read(reader).verify(content, commitment) && isRead(reader))
              .put("namespace", Long.toUnsignedString(namespace))
              .put("payloadCommitment", commitment.toString());
      ArrayNode all = vector.putArray("transactions");
      content.forEach(transaction -> all.add(hex(transaction.bytes())));
    }
    for (int i = 0; i < payload.transactions().size(); i++) {
      Transaction transaction = payload.transactions().get(i);
      TransactionProof proof = tree.proveTransaction(i);
      add(
              transactions,
              proof.write(new CanonicalWriter(64)).toBytes(),
              reader ->
                  TransactionProof.read(reader).verify(transaction.hash(), commitment)
                      && isRead(reader))
          .put("namespace", Long.toUnsignedString(proof.namespace()))
          .put("position", proof.position())
          .put("transaction", hex(transaction.bytes()))
          .put("payloadCommitment", commitment.toString());
    }
  }

  private static ObjectNode add(ArrayNode list, Bytes proof, Verdict verdict) {
    assertTrue(isRight(proof.toByteArray(), verdict), "a proof of its own");
    byte[] stillRight = new byte[proof.length()];
    for (int i = 0; i < stillRight.length; i++) {
      byte[] changed = proof.toByteArray();
      changed[i] ^= 1;
      stillRight[i] = (byte) (isRight(changed, verdict) ? 1 : 0);
    }
    return list.addObject().put("proof", hex(proof)).put("stillRight", hex(Bytes.wrap(stillRight)));
  }

  private static boolean isRight(byte[] proof, Verdict verdict) {
    try {
      return verdict.of(new CanonicalReader(Bytes.wrap(proof)));
    } catch (DecodeException _) {
      return false;
    }
  }

  private static boolean isRead(CanonicalReader reader) {
    return reader.remaining() == 0;
  }

  /** Transactions of one letter, each behind the digit of its namespace. */
  static Payload payload(String transactions) {
    return Payload.of(
        List.of(transactions.split(" ")).stream()
            .map(each ->
                new NamespacedTransaction(each.charAt(0) - '0', Bytes.ofUtf8(each.substring(1)))
                    .toTransaction())
            .toList());
  }

  private static String hex(Bytes bytes) {
    return "0x" + bytes.toHex();
  }
}
