package io.hotshot4j.light;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.crypto.Ed25519;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Blocks and certificates of committees that have one member, who is named by a key's index. */
final class SampleEpochs {
  static final Genesis GENESIS = Genesis.of(committee(0));
  static final BlockHeader PLAIN =
      new BlockHeader(Hash.ZERO, 0, 0, Hash.ZERO, 1, Hash.ZERO, Bytes.EMPTY);

  private SampleEpochs() {}

  static Committee committee(int key) {
    return Committee.ofEqualStake(List.of(SampleBlocks.KEYS.get(key).publicKey()));
  }

  static Block child(Block parent, long epoch, BlockHeader header) {
    return Block.extending(parent.leaf(), parent.view().next(), new Epoch(epoch), header);
  }

  static Block ending(Block parent, long epoch, int nextKey) {
    return child(
        parent, epoch, PLAIN.ending(NextEpoch.of(GENESIS.protocolVersion(), committee(nextKey))));
  }

  static EpochEnd end(Block block, int key) {
    return EpochEnd.of(block, proof(block, key)).orElseThrow();
  }

  static CommitProof proof(Block block, int key) {
    Epoch epoch = block.leaf().epoch();
    Leaf child = child(block, epoch.value(), BlockHeader.closing()).leaf();
    Statement vote = Statement.vote(GENESIS.domain(), epoch, child.view(), child.commitment());
    Signature signature =
        Ed25519.signer(SampleBlocks.KEYS.get(key)).sign(vote).toCompletableFuture().join();
    Bytes signed =
        Ed25519.quorumScheme().assemble(committee(key), vote, new TreeMap<>(Map.of(0, signature)));
    return new CommitProof(
        List.of(block.leaf()),
        child,
        new QuorumCertificate(child.commitment(), child.view(), epoch, SignerSet.of(0), signed));
  }
}
