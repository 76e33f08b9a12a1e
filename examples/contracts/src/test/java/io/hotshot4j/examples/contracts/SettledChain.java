package io.hotshot4j.examples.contracts;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.View;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.l1.L1Block;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.light.BlockProof;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.light.MerklePath;
import io.hotshot4j.light.NamespaceTree;
import io.hotshot4j.settlement.internal.l1.Confirmations;
import io.hotshot4j.settlement.internal.l1.ContractCode;
import io.hotshot4j.settlement.internal.l1.LightClientContract;
import io.hotshot4j.settlement.internal.l1.SettledBlock;
import io.hotshot4j.settlement.internal.signing.StateCertificate;
import io.hotshot4j.settlement.types.FinalizedState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The blocks of an EVM chain with one member, and its light client on anvil. */
final class SettledChain implements Confirmations.Chain {
  /**
   * The time of its blocks, in 2096. A bridge would refuse deposits after a state from the past.
   */
  static final long MILLIS = 4_000_000_000_000L;

  static final Hash GENESIS = new CanonicalWriter(8).i64(1).sha256();

  private static final EthereumKey MEMBER = EthereumKey.of(Bytes.ofHex("11".repeat(32)));
  private static final EthereumCommittee COMMITTEE =
      new EthereumCommittee(new TreeMap<>(Map.of(MEMBER.address(), 1L)));

  final EthereumAddress lightClient;
  int reads;

  private final Anvil l1;
  private final List<Block> blocks = new ArrayList<>();
  private BlockTree tree = BlockTree.EMPTY;
  private Hash rootBelowTop = Hash.ZERO;
  private Hash executed = Hash.ZERO;
  private int states;

  SettledChain(Anvil l1) throws IOException {
    this.l1 = l1;
    Bytes arguments = new AbiWriter().word(GENESIS).number(1).word(COMMITTEE.hash()).toBytes();
    Bytes code =
        new CanonicalWriter(64).raw(ContractCode.code("LightClient")).raw(arguments).toBytes();
    lightClient = EthereumAddress.parse(l1.deploy(code));
    idle(1);
  }

  /** Adds empty blocks, which have no position. */
  void idle(int count) {
    for (int i = 0; i < count; i++) {
      add(Payload.EMPTY, Bytes.EMPTY);
    }
  }

  /** Adds an execution block, after which the messages below {@code next} are delivered. */
  Block deliver(EthereumAddress inbox, long next) {
    L1Position position = new L1Position(inbox.bytes(), new L1Block(7, GENESIS, 9), next);
    return execute(Payload.EMPTY, position.headerPrefix());
  }

  Block execute(Payload payload, Bytes part) {
    executed = new CanonicalWriter(32).hash(executed).sha256();
    return add(payload, part);
  }

  private Block add(Payload payload, Bytes part) {
    int height = blocks.size();
    BlockHeader header =
        new BlockHeader(
            NamespaceTree.of(payload).commitment(),
            payload.encoded().length(),
            payload.transactions().size(),
            Hash.ZERO,
            MILLIS + height,
            executed,
            part);
    Hash parent = height == 0 ? Hash.ZERO : blocks.getLast().commitment();
    Leaf leaf =
        new Leaf(
            new View(height), Epoch.FIRST, new BlockHeight(height), parent, header.commitment());
    blocks.add(new Block(leaf, header));
    rootBelowTop = tree.root();
    tree = tree.append(leaf.commitment());
    return blocks.getLast();
  }

  /** Posts the state of the latest block. */
  void settle() throws IOException {
    StateCertificate certificate = new StateCertificate(GENESIS, state(), COMMITTEE);
    certificate.add(MEMBER.sign(state().signingHash(GENESIS)));
    l1.transact(
        lightClient.toString(),
        certificate.arguments().call("update" + LightClientContract.ARGUMENTS));
    states++;
  }

  /** Proves a block below the latest, which must have been settled. */
  SettledBlock prove(Block block) {
    BlockProof proof = new BlockProof(path(block.height().value(), blocks.size() - 1));
    return new SettledBlock(
        state(), states - 1, block, proof.write(new CanonicalWriter(64)).toBytes());
  }

  private FinalizedState state() {
    return FinalizedState.at(blocks.getLast(), rootBelowTop, COMMITTEE.hash());
  }

  @Override
  public Block block(long height) {
    reads++;
    return blocks.get((int) height);
  }

  @Override
  public List<Hash> path(long height, long until) {
    return MerklePath.of(
        blocks.stream().limit(until).map(block -> BlockTree.leafHash(block.commitment())).toList(),
        (int) height);
  }
}
