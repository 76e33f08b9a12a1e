package io.hotshot4j.runtimesim.committee;

import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.MerkleTree;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.MerklePath;
import io.hotshot4j.light.NamespaceTree;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.vid.Dispersal;
import io.hotshot4j.vid.NamespaceRanges;
import io.hotshot4j.vid.VidCommon;
import io.hotshot4j.vid.VidScheme;
import io.hotshot4j.vid.VidShare;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** How a faulty leader makes a block void. Each share still has a valid proof. */
enum Defect {
  NONE,
  INCONSISTENT_SHARES,
  /** The shares encode other transactions than those of the payload commitment. */
  UNKNOWN_TRANSACTIONS,
  MALFORMED_PAYLOAD,
  UNORDERED_PAYLOAD,
  WRONG_LENGTH,
  WRONG_COUNT;

  /** A header, the payload that it commits to, and the shares by member. */
  record Dispersed(BlockHeader header, Payload claimed, VidCommon common, List<VidShare> shares) {}

  /** Replaces the payload and the application's part of a header. */
  Dispersed apply(BlockHeader original, BlockDraft draft, Committee committee, Dice dice) {
    List<Transaction> all = new ArrayList<>(draft.payload().transactions());
    if (this == UNORDERED_PAYLOAD || all.isEmpty()) {
      all.add(World.transaction(9, "first"));
      all.add(World.transaction(this == UNORDERED_PAYLOAD ? 8 : 9, "second"));
    }
    Payload claimed = Payload.of(all);
    Bytes bytes = claimed.encoded();
    Bytes encoded =
        switch (this) {
          case UNKNOWN_TRANSACTIONS -> flipped(bytes, bytes.length() - 1);
          case MALFORMED_PAYLOAD -> flipped(bytes, 0);
          default -> bytes;
        };
    VidScheme scheme = VidScheme.of(committee);
    Dispersal honest = scheme.disperse(encoded, NamespaceRanges.NONE);
    int altered = this == INCONSISTENT_SHARES ? dice.below(committee.size()) : -1;
    List<Bytes> data = new ArrayList<>();
    List<Hash> leaves = new ArrayList<>();
    for (int i = 0; i < committee.size(); i++) {
      Bytes share = honest.share(i).data();
      data.add(i == altered ? flipped(share, dice.below(share.length())) : share);
      leaves.add(new CanonicalWriter(64).u8(0).i32(i).raw(data.get(i)).sha256());
    }
    var common = new VidCommon(bytes.length(), NamespaceRanges.NONE, MerkleTree.root(leaves));
    var header =
        new BlockHeader(
            NamespaceTree.of(claimed).commitment(),
            bytes.length() + (this == WRONG_LENGTH ? dice.pick(List.of(-1, 1, 1000)) : 0),
            all.size() + (this == WRONG_COUNT ? 1 : 0),
            common.commitment(scheme.shape()),
            original.timestampMillis(),
            draft.stateCommitment(),
            draft.header());
    return new Dispersed(
        original.end().map(header::ending).orElse(header),
        claimed,
        common,
        IntStream.range(0, data.size())
            .mapToObj(i -> new VidShare(i, data.get(i), MerklePath.of(leaves, i)))
            .toList());
  }

  static Bytes flipped(Bytes bytes, int index) {
    byte[] copy = bytes.toByteArray();
    copy[index] ^= 1;
    return Bytes.wrap(copy);
  }
}
