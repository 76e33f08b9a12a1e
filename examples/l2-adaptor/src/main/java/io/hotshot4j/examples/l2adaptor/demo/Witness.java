package io.hotshot4j.examples.l2adaptor.demo;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.PaymentRunner;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.examples.contracts.Contracts;
import io.hotshot4j.light.BlockProof;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.light.TransactionProof;
import io.hotshot4j.settlement.L1Contracts;
import io.hotshot4j.settlement.types.FinalizedState;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;

/**
 * Proves transactions to the example contract {@code Witness}, which trusts only a light client.
 */
record Witness(Contract contract, Contract lightClient, HotShotClient hotshot) {
  private static final Hash FINALIZED =
      Keccak.hash(Bytes.ofUtf8("Finalized(uint64,bytes32,uint256)"));
  private static final String SHOW =
      "show(((uint64,uint64,bytes32,bytes32,uint64,uint64,bytes32),uint256,bytes,bytes,bytes,bytes,bytes))";

  /** Deploys the contract. */
  static Witness deploy(L1Contracts contracts, Contract lightClient, HotShotClient hotshot)
      throws IOException, InterruptedException {
    String address =
        contracts.deploy(
            PaymentRunner.creation(
                Contracts.witness(), new AbiWriter().address(lightClient.address())));
    return new Witness(
        new Contract(lightClient.provider(), EthereumAddress.parse(address)), lightClient, hotshot);
  }

  /**
   * Returns whether the contract accepts a payload, with a node's proof for the transaction of this
   * hash. That one must be below the light client's newest state.
   */
  boolean accepts(Http http, URI node, Hash hash, Bytes payload) throws IOException {
    HttpRequest.Builder request =
        Http.request(node, "/v0/availability/transaction/hash/" + hash)
            .header("Accept", "application/octet-stream");
    Http.Response response = http.send(request, Duration.ofSeconds(30));
    if (response.status() != Http.OK) {
      throw new IOException(node + " returned no proof: " + Bytes.wrap(response.body()).utf8());
    }
    CanonicalReader reader = new CanonicalReader(Bytes.wrap(response.body()));
    AbiWriter evidence;
    try {
      evidence = settled(Block.read(reader));
      reader.bytes(reader.remaining(), "length of a commit proof");
      reader.bytes(reader.remaining(), "length of a transaction");
      evidence.bytes(TransactionProof.read(reader).write(new CanonicalWriter(256)).toBytes());
    } catch (DecodeException e) {
      throw new IOException(node + " returned a malformed proof: " + e.getMessage(), e);
    }
    evidence.bytes(new NamespacedTransaction(TallyNode.NAMESPACE, payload).toTransaction().bytes());
    try {
      contract.call("latest", SHOW, new AbiWriter().structure(evidence));
      return true;
    } catch (RpcErrorException _) {
      return false;
    }
  }

  /** Returns the light client's newest state, and a block's path to it in the settlement tree. */
  private AbiWriter settled(Block block) throws IOException {
    long head = lightClient.provider().call("eth_blockNumber").counter();
    List<Json> events = lightClient.logs(FINALIZED, 0, head);
    Json newest = events.getLast();
    Block top = hotshot.block(Contract.number(newest.field("topics").byteArrays().get(1), 0));
    Bytes committee = lightClient.read(Json.quantity(head), "committee()", new AbiWriter(), 1);
    AbiWriter evidence = new AbiWriter();
    FinalizedState.at(
            hotshot.settled(top), hotshot.rootBelow(top), Hash.of(committee.toByteArray()))
        .words()
        .forEach(evidence::word);
    return evidence
        .number(Contract.number(newest.field("data").bytes(), 1))
        .bytes(block.leaf().write(new CanonicalWriter(128)).toBytes())
        .bytes(
            new BlockProof(hotshot.auditPath(block, top)).write(new CanonicalWriter(512)).toBytes())
        .bytes(block.header().write(new CanonicalWriter(256)).toBytes());
  }
}
