package io.hotshot4j.node.members;

import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.internal.types.MemberAddress;
import io.hotshot4j.fuzz.Laws;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Changes of members. The input is tried as a change, as a header's part and as a snapshot. */
public final class ChangesFuzz {
  private static final KeyPair MEMBER = Ed25519.insecureKeyPair(0);
  private static final Genesis GENESIS =
      Genesis.of(Committee.ofEqualStake(List.of(MEMBER.publicKey()))).withProtocolVersion(1);
  private static final Epochs EPOCHS = new Epochs(GENESIS, Ed25519.quorumScheme());
  private static final MembersState FIRST = MembersState.of(GENESIS, ChainFormat.BLOCK_TREE);
  private static final Change CHANGE =
      new Change(
              GENESIS.domain(),
              Epoch.FIRST,
              GENESIS.committee(),
              1,
              Instant.ofEpochMilli(1_000),
              new Roster(List.of(seat(0, false), seat(1, true))))
          .approvedBy(Ed25519.signer(MEMBER));
  private static final Genesis RAISING = GENESIS.withProtocolVersion(SigningDomain.LIMITS_VERSION);
  private static final MembersState BEFORE_RAISE = MembersState.of(RAISING, ChainFormat.BLOCK_TREE);
  private static final Change RAISE =
      new Change(
              RAISING.domain(),
              Epoch.FIRST,
              GENESIS.committee(),
              1,
              Instant.ofEpochMilli(1_000),
              new Roster(List.of(seat(0, false))))
          .raisingTo(new BlockLimits(8 << 20, 20_000))
          .approvedBy(Ed25519.signer(MEMBER));
  private static final Block CARRYING = child(GENESIS.block(), FIRST.carrying(CHANGE, 0, 1));
  private static final MembersState DUE = FIRST.apply(CARRYING);
  private static final NextEpoch NEXT = NextEpoch.of(1, CHANGE.next().committee());
  private static final Bytes EMPTY_TREE = Bytes.wrap(new byte[Long.BYTES]);

  private ChangesFuzz() {}

  /** One execution. */
  public static void fuzzerTestOneInput(byte[] data) {
    Laws.canonical(data, 200, Change::decode, Change::encoded);
    Optional<MembersState> restored =
        Laws.canonical(
                data,
                200,
                input ->
                    Map.entry(
                        MembersSnapshotCodec.tree(input),
                        MembersSnapshotCodec.split(ChainFormat.BLOCK_TREE, CARRYING, input, EPOCHS)
                            .state()),
                read -> MembersSnapshotCodec.of(read.getKey(), read.getValue()))
            .map(Map.Entry::getValue);
    Laws.require(
        restored.stream().allMatch(state -> state.due().equals(DUE.due())),
        "a snapshot hides or forges the change");
    if (data.length <= BlockHeader.MAX_APPLICATION_BYTES) {
      raise(child(RAISING.block(), Bytes.wrap(data)));
      Block block = child(GENESIS.block(), Bytes.wrap(data));
      try {
        Optional<MembersState.Complete> due =
            FIRST.validate(block, false, Ed25519.verifier()).due();
        Laws.require(due.isEmpty() || due.equals(DUE.due()), "a change is due without approval");
      } catch (ChangeException e) {
        Laws.requireReason(e);
      }
      Laws.canonical(
          data,
          200,
          _ -> HeaderPart.Ending.of(ChainFormat.BLOCK_TREE, block.header().ending(NEXT)),
          HeaderPart::encoded);
    }
  }

  private static void raise(Block block) {
    try {
      Optional<BlockLimits> due =
          BEFORE_RAISE.validate(block, false, Ed25519.verifier()).dueLimits();
      Laws.require(due.isEmpty() || due.equals(RAISE.limits()), "a raise is due without approval");
    } catch (ChangeException e) {
      Laws.requireReason(e);
    }
  }

  /** Real encodings, by name. */
  public static Map<String, byte[]> seeds() {
    return Map.of(
        "change",
        CHANGE.encoded().toByteArray(),
        "change-other-scheme",
        otherScheme().encoded().toByteArray(),
        "change-raising",
        RAISE.encoded().toByteArray(),
        "header-raising",
        BEFORE_RAISE.carrying(RAISE, 0, 1).toByteArray(),
        "header-installment",
        CARRYING.header().application().toByteArray(),
        "header-repeated",
        DUE.repeated().toByteArray(),
        "header-ending",
        DUE.ending(NEXT).toByteArray(),
        "snapshot",
        MembersSnapshotCodec.of(EMPTY_TREE, DUE).toByteArray());
  }

  private static Change otherScheme() {
    Roster next = new Roster(List.of(Seat.of(new Member(PublicKey.parse("02".repeat(33)), 1))));
    return new Change(GENESIS.domain(), Epoch.FIRST, next.committee(), 1, Instant.EPOCH, next)
        .with(List.of(new ChangeApproval(0, new Signature(Bytes.wrap(new byte[96])))));
  }

  private static Seat seat(int seed, boolean hasAddress) {
    KeyPair pair = Ed25519.insecureKeyPair(seed);
    return new Seat(
        new Member(pair.publicKey(), 1 + seed),
        hasAddress
            ? Optional.of(MemberAddress.of(pair.publicKey(), pair::deriveSecret).encoded())
            : Optional.empty());
  }

  private static Block child(Block parent, Bytes part) {
    return Block.extending(
        parent.leaf(),
        parent.view().next(),
        Epoch.FIRST,
        new BlockHeader(Hash.ZERO, 0, 0, Hash.ZERO, 1, Hash.ZERO, part));
  }
}
