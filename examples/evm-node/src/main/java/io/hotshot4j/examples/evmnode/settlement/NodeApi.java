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
import io.hotshot4j.light.BlockProof;
import io.hotshot4j.light.TransactionProof;
import io.hotshot4j.support.internal.http.Http;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/** Fetches the parts of a proof from a node, which is not trusted. */
final class NodeApi {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int MAX_ANSWER = 4 << 20;

  private final Http http = new Http("proof-client", MAX_ANSWER);
  private final URI node;

  NodeApi(URI node) {
    this.node = node;
  }

  Hash genesis() throws IOException {
    return http.getJson(node, "/v0/config/genesis", TIMEOUT).field("hash").hash();
  }

  /**
   * Returns a HotShot block that carries the execution block with this number. The contract proves
   * only a hash, so the number is checked here, against that block's payload commitment.
   */
  Block carrier(long number) throws IOException, DecodeException {
    Block block =
        block(http.getJson(node, "/v0/evm/block/" + number, TIMEOUT).field("height").integer());
    CanonicalReader answer =
        binary("/v0/availability/transaction/" + block.height().value() + "/0");
    skipDecidedBlock(answer);
    Transaction fields = Transaction.of(answer.bytes(MAX_ANSWER, "fields"));
    if (!TransactionProof.read(answer).verify(fields.hash(), block.header().payloadCommitment())) {
      throw new IOException("the returned fields are not in HotShot block " + block.height());
    }
    long carried = ExecutionBlock.of(Payload.of(List.of(fields))).orElseThrow().number();
    if (carried != number) {
      throw new IOException(
          "HotShot block %s carries execution block %d, not %d"
              .formatted(block.height(), carried, number));
    }
    return block;
  }

  Block block(long height) throws IOException, DecodeException {
    return Block.read(binary("/v0/availability/leaf/" + height));
  }

  /** Returns the encoded proof that a block is below the one at {@code until}. */
  Bytes blockProof(long height, long until) throws IOException, DecodeException {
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
