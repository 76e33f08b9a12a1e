package io.hotshot4j.node.members;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import java.util.Optional;

/**
 * Encodes and decodes the members' state in a snapshot. Most of that state follows from the
 * snapshot's header and the ends of epochs. Only what those name by a hash alone is stored; this
 * <em>rest</em> is usually empty. The rest comes after the block tree in a snapshot that has one,
 * comes before an application's own bytes, and is attached to a streamed snapshot. Without a rest,
 * a snapshot is exactly the application's.
 */
final class MembersSnapshotCodec {
  /**
   * An empty block tree. It is written before the members' state if the application's snapshot is
   * empty, so that the snapshot still starts with a tree.
   */
  private static final Bytes NO_TREE = Bytes.ofLong(0);

  /** The verified state of the members, and the application's unverified snapshot. */
  record Decoded(MembersState state, Bytes own) {}

  private MembersSnapshotCodec() {}

  /**
   * Returns whether a snapshot can be taken at a block. Except in {@code BLOCK_TREE}, it cannot at
   * a block without a payload or header data: the engine may have built that block in place of the
   * application, so its header does not show whether a membership change is pending.
   */
  static boolean isPossibleAt(ChainFormat format, Block at) {
    return format == ChainFormat.BLOCK_TREE || !ChainFormat.isEmpty(at.header());
  }

  static Bytes tree(Bytes snapshot) throws DecodeException {
    long size = new CanonicalReader(snapshot).counter("the block count");
    return new CanonicalReader(snapshot).raw(Long.BYTES + Hash.LENGTH * Long.bitCount(size));
  }

  static Bytes of(Bytes tree, MembersState state) {
    CanonicalWriter writer = new CanonicalWriter(tree.length()).raw(tree);
    state.base().unlisted().forEach(roster -> roster.writeAddresses(writer));
    if (state.latest().isPresent() || !state.transfer().equals(PartlyReceivedMemberChanges.NONE)) {
      writer.u8(state.latest().isPresent() ? 1 : 0);
      state
          .latest()
          .ifPresent(
              found -> Seat.writeAll(found.descriptor().write(writer), found.roster().seats()));
      state.transfer().write(writer);
    }
    return writer.toBytes();
  }

  /** Adds the members' state to an application's snapshot. */
  static Bytes join(Bytes own, MembersState state) {
    Bytes rest = of(Bytes.EMPTY, state);
    if (rest.isEmpty()) {
      return own;
    }
    return state.base().format() == ChainFormat.GENERAL
        ? new CanonicalWriter(Integer.BYTES + rest.length() + own.length())
            .bytes(rest)
            .raw(own)
            .toBytes()
        : ChainFormat.concat(own.isEmpty() ? NO_TREE : own, rest);
  }

  /** Reverses {@link #join}. */
  static Decoded split(ChainFormat format, Block at, Bytes snapshot, EpochHistory epochs)
      throws DecodeException {
    if (format != ChainFormat.GENERAL) {
      Bytes tree = snapshot.isEmpty() ? snapshot : tree(snapshot);
      Bytes rest = snapshot.slice(tree.length(), snapshot.length() - tree.length());
      return new Decoded(
          readRest(format, at, rest, epochs),
          tree.equals(NO_TREE) && !rest.isEmpty() ? Bytes.EMPTY : tree);
    }
    try {
      return new Decoded(readRest(format, at, Bytes.EMPTY, epochs), snapshot);
    } catch (DecodeException e) {
      if (!isPossibleAt(format, at) || epochs.membership(at.leaf().epoch()).isEmpty()) {
        throw e;
      }
      CanonicalReader reader = new CanonicalReader(snapshot);
      Bytes rest = reader.bytes(snapshot.length(), "length of the members' state");
      return new Decoded(readRest(format, at, rest, epochs), reader.raw(reader.remaining()));
    }
  }

  /**
   * Verifies a snapshot's encoded membership data ({@code rest}) against its block, and returns the
   * members' whole state.
   */
  static MembersState readRest(ChainFormat format, Block at, Bytes rest, EpochHistory epochs)
      throws DecodeException {
    if (!isPossibleAt(format, at)) {
      throw new DecodeException("block " + at.height() + " does not show whether a change is due");
    }
    CanonicalReader reader = new CanonicalReader(rest);
    try {
      MembersState state = readEpochs(format, at, reader, epochs);
      if (at.header().end().isEmpty()) {
        state = readChanges(at, reader, state).at(at);
      }
      if (!of(Bytes.EMPTY, state).equals(rest)) {
        throw new DecodeException("the snapshot has bytes that its block does not commit to");
      }
      return state;
    } catch (ChangeException | IllegalArgumentException e) {
      throw new DecodeException("the members in the snapshot are not valid: " + e.getMessage());
    }
  }

  private static MembersState readEpochs(
      ChainFormat format, Block at, CanonicalReader reader, EpochHistory epochs)
      throws DecodeException {
    MembersState state = MembersState.of(epochs.latest().genesis(), format);
    while (state.membership().epoch().compareTo(at.leaf().epoch()) < 0) {
      Epoch epoch = state.membership().epoch();
      Optional<EpochEnd> end = epochs.end(epoch);
      if (end.isEmpty()) {
        throw new DecodeException("the end of epoch " + epoch + " is not known");
      }
      state = afterEnd(end.get().block(), reader, state);
    }
    return at.header().end().isPresent() ? afterEnd(at, reader, state) : state;
  }

  private static MembersState afterEnd(Block block, CanonicalReader reader, MembersState state)
      throws DecodeException {
    HeaderPart.Ending ending = HeaderPart.Ending.of(state.base().format(), block.header());
    Roster next =
        ending.roster().isPresent()
            ? ending.roster().get()
            : Roster.readAddresses(reader, block.header().end().orElseThrow().committee());
    if (!next.hash().equals(ending.hash())) {
      throw new DecodeException(
          "the addresses in the snapshot are not those that block " + block.height() + " names");
    }
    return state.begin(block, ending.number(), next);
  }

  private static MembersState readChanges(Block at, CanonicalReader reader, MembersState first)
      throws DecodeException {
    int members = first.membership().committee().size();
    Optional<HeaderPart.Summary> found = HeaderPart.summary(first.base().format(), at, members);
    if (found.isEmpty()) {
      return first;
    }
    HeaderPart.Summary summary = found.get();
    boolean isSettled = summary.change().equals(Hash.ZERO) && summary.transfer().equals(Hash.ZERO);
    Optional<MembersState.Complete> latest =
        isSettled || reader.u8() == 0
            ? Optional.empty()
            : Optional.of(
                new MembersState.Complete(
                    ChangeDescriptor.read(reader), new Roster(Seat.readAll(reader))));
    long link = summary.installment().isPresent() ? at.height().value() : summary.link();
    PartlyReceivedMemberChanges assembly =
        isSettled
            ? PartlyReceivedMemberChanges.NONE
            : PartlyReceivedMemberChanges.read(reader, members);
    MembersState state = new MembersState(first.base(), summary.number(), link, latest, assembly);
    if (!state.summary(summary.link(), summary.installment()).equals(summary)
        || latest.filter(it -> !it.roster().hash().equals(it.descriptor().roster())).isPresent()) {
      throw new DecodeException("the change in the snapshot is not the one that its block names");
    }
    return state;
  }
}
