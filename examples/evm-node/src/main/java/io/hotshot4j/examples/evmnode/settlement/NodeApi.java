package io.hotshot4j.examples.evmnode.settlement;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.engine.ExecutionBlock;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.shared.L1PositionSearch;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.light.BlockProof;
import io.hotshot4j.light.TransactionProof;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Fetches the parts of a proof from a node, which is not trusted. */
public final class NodeApi {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int MAX_ANSWER = 4 << 20;
  private static final int MAX_ENDS = 8;
  private static final int HTTP_GONE = 410;

  /**
   * The latest decided execution block.
   *
   * @param position how far the chain has followed L1; empty before its first batch
   */
  public record Tip(long number, Hash hash, Optional<L1Position> position) {}

  /** A block, the light client's newest one, and the encoded path between them. */
  public record Settled(Block top, Block block, Bytes path) {}

  /**
   * A payload's entry in a settled block.
   *
   * @param proof its encoded {@code TransactionProof}
   */
  public record Transfer(Settled settled, Transaction entry, Bytes proof) {}

  /** The node will never have the proof of a transfer. */
  static final class ProofLostException extends IOException {
    private static final long serialVersionUID = 1L;

    ProofLostException(RpcException answer) {
      super(answer.getMessage(), answer);
    }
  }

  private record Proven(Transaction transaction, Bytes proof) {}

  private final Http http = new Http("proof-client", MAX_ANSWER);
  private final URI node;

  NodeApi(URI node) {
    this.node = node;
  }

  /** Returns the hash of the genesis. */
  public Hash genesis() throws IOException {
    return http.getJson(node, "/v0/config/genesis", TIMEOUT).field("hash").hash();
  }

  /**
   * Returns a HotShot block that carries the execution block with this number. The contract proves
   * only a hash, so the number is checked here, against that block's payload commitment.
   */
  Block carrier(long number) throws IOException, DecodeException {
    Block block = block(execution("" + number).field("height").integer());
    Transaction fields = entry(block, 0).transaction();
    long carried = ExecutionBlock.of(Payload.of(List.of(fields))).orElseThrow().number();
    if (carried != number) {
      throw new IOException(
          "HotShot block %s carries execution block %d, not %d"
              .formatted(block.height(), carried, number));
    }
    return block;
  }

  /** Returns what the node reports as its latest block. Nothing proves it. */
  public Tip tip() throws IOException, DecodeException {
    Json latest = execution("latest");
    long number = latest.field("number").integer();
    Block block = block(latest.field("height").integer());
    // The header that ends an epoch has no position, and keeps that of its parent.
    for (int back = 1; !L1PositionSearch.showsPosition(block); back++) {
      if (back > MAX_ENDS) {
        throw new IOException("each of the latest execution blocks ends an epoch; try again");
      }
      block = block(execution("" + (number - back)).field("height").integer());
    }
    return new Tip(
        number, latest.field("hash").hash(), L1Position.ofHeader(block.header().application()));
  }

  /** Returns an entry of a block, after checking its proof. */
  private Proven entry(Block block, long index) throws IOException, DecodeException {
    CanonicalReader answer =
        binary("/v0/availability/transaction/" + block.height().value() + "/" + index);
    skipDecidedBlock(answer);
    Transaction entry = Transaction.of(answer.bytes(MAX_ANSWER, "entry"));
    TransactionProof proof = TransactionProof.read(answer);
    if (!proof.verify(entry.hash(), block.header().payloadCommitment())) {
      throw new IOException("the returned entry is not in HotShot block " + block.height());
    }
    return new Proven(entry, proof.write(new CanonicalWriter(1024)).toBytes());
  }

  /** Proves a transfer to the exit address, which a node keeps also if it prunes the block. */
  public Transfer transfer(long number, long index, long newest)
      throws IOException, DecodeException {
    Block carrier;
    try {
      carrier = carrier(number);
    } catch (IOException missing) {
      if (newest == 0) {
        throw missing;
      }
      Json kept;
      try {
        String route = "/v0/evm/exit/%d/%d/%d".formatted(number, index, newest);
        kept = http.getJson(node, route, TIMEOUT);
      } catch (RpcException e) {
        if (e.status() == HTTP_GONE) {
          throw new ProofLostException(e);
        }
        throw new IOException(FailureText.text(missing) + "; " + FailureText.text(e), e);
      }
      return new Transfer(
          new Settled(
              block(newest),
              Block.read(new CanonicalReader(kept.field("block").bytes())),
              kept.field("path").bytes()),
          Transaction.of(kept.field("entry").bytes()),
          kept.field("proof").bytes());
    }
    Settled settled = settled(carrier, newest);
    // The block's fields come before its transactions.
    Proven entry = entry(carrier, index + 1);
    return new Transfer(settled, entry.transaction(), entry.proof());
  }

  /** Proves a block against the light client's newest height, which is 0 if it has none. */
  Settled settled(Block block, long newest) throws IOException, DecodeException {
    long height = block.height().value();
    if (newest == 0) {
      throw new IOException(
          "the light client has no state yet; start a node with --light-client and --sequencer-mnemonic");
    }
    if (newest < height) {
      throw new IOException(
          ("the block is at HotShot height %d, but the light client has only height %d; it gets a"
                  + " new state in each --batch-interval, or with a bridge when a block needs one")
              .formatted(height, newest));
    }
    Bytes path = height == newest ? Bytes.EMPTY : blockProof(height, newest);
    return new Settled(block(newest), block, path);
  }

  private Json execution(String number) throws IOException {
    return http.getJson(node, "/v0/evm/block/" + number, TIMEOUT);
  }

  private Block block(long height) throws IOException, DecodeException {
    return Block.read(binary("/v0/availability/leaf/" + height));
  }

  /** Returns the encoded proof that a block is below the one at {@code until}. */
  private Bytes blockProof(long height, long until) throws IOException, DecodeException {
    CanonicalReader answer = binary("/v0/block-state/" + until + "/" + height);
    Block.read(answer);
    skipDecidedBlock(answer);
    return BlockProof.read(answer).write(new CanonicalWriter(1024)).toBytes();
  }

  private static void skipDecidedBlock(CanonicalReader answer) throws DecodeException {
    Block.read(answer);
    answer.bytes(MAX_ANSWER, "commit proof");
  }

  private CanonicalReader binary(String path) throws IOException {
    return new CanonicalReader(Bytes.wrap(http.getBinary(node, path, TIMEOUT)));
  }
}
