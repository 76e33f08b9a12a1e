package io.hotshot4j.examples.sequencer.members;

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
 * The snapshot of a sequencer: the block tree, followed by whatever of the members' state the
 * snapshot's header and the ends of epochs name only by a hash. Usually that is nothing.
 */
public final class MembersSnapshot {
  private MembersSnapshot() {}

  /** Returns the part of a snapshot that holds the block tree. */
  public static Bytes tree(Bytes snapshot) throws DecodeException {
    long size = new CanonicalReader(snapshot).counter("the block count");
    return new CanonicalReader(snapshot).raw(Long.BYTES + Hash.LENGTH * Long.bitCount(size));
  }

  /** Throws unless the members' state in a snapshot is the one that its block commits to. */
  public static void verify(Block at, Bytes snapshot, EpochHistory epochs) throws DecodeException {
    read(at, snapshot, epochs);
  }

  static Bytes of(Bytes tree, MembersState state) {
    CanonicalWriter writer = new CanonicalWriter(tree.length()).raw(tree);
    state.base().unlisted().forEach(roster -> roster.writeAddresses(writer));
    if (!state.isUntouched()) {
      writer.u8(state.latest().isPresent() ? 1 : 0);
      state
          .latest()
          .ifPresent(found -> Seat.writeAll(found.terms().write(writer), found.roster().seats()));
      state.transfer().write(writer);
    }
    return writer.toBytes();
  }

  /** Reads and verifies the state. The caller checks that the block commits to the tree. */
  static MembersState read(Block at, Bytes snapshot, EpochHistory epochs) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(snapshot);
    Bytes tree = reader.raw(tree(snapshot).length());
    try {
      MembersState state = readEpochs(at, reader, epochs);
      if (at.header().end().isEmpty()) {
        state = readChanges(at, reader, state);
      }
      if (!of(tree, state).equals(snapshot)) {
        throw new DecodeException("the snapshot has bytes that its block does not commit to");
      }
      return state;
    } catch (ChangeException e) {
      throw new DecodeException("the members in the snapshot are not valid: " + e.getMessage());
    }
  }

  private static MembersState readEpochs(Block at, CanonicalReader reader, EpochHistory epochs)
      throws DecodeException {
    MembersState state = MembersState.of(epochs.latest().genesis());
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
    HeaderPart.Ending ending = HeaderPart.Ending.of(block);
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
    Optional<HeaderPart.Summary> found = HeaderPart.summary(at, members);
    if (found.isEmpty()) {
      return first;
    }
    HeaderPart.Summary summary = found.get();
    Optional<MembersState.Complete> latest =
        reader.u8() == 0
            ? Optional.empty()
            : Optional.of(
                new MembersState.Complete(Terms.read(reader), new Roster(Seat.readAll(reader))));
    long link = summary.installment().isPresent() ? at.height().value() : summary.link();
    MembersState state =
        new MembersState(
            first.base(), summary.number(), link, latest, Transfer.read(reader, members));
    if (!state.summary(summary.link(), summary.installment()).equals(summary)
        || latest.filter(it -> !it.roster().hash().equals(it.terms().roster())).isPresent()) {
      throw new DecodeException("the change in the snapshot is not the one that its block names");
    }
    return state;
  }
}
