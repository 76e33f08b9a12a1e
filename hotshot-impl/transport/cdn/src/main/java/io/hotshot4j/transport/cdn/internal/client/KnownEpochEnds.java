package io.hotshot4j.transport.cdn.internal.client;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.transport.cdn.internal.protocol.EpochMessages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the epoch ends (each epoch's last block with its commit proof) that the node has given to
 * its transport, for the CDN server to request. Event loop only.
 */
final class KnownEpochEnds {
  /**
   * The size up to which further epoch ends are added to one answer to the CDN server. It is small
   * because verifying an answer blocks the server's event loop.
   */
  private static final int BATCH_BYTES = 64 << 10;

  private final List<Bytes> encoded = new ArrayList<>();
  private @Nullable EpochEnd last;

  /** Stores an epoch end if it is the next in sequence, and returns whether it was. */
  boolean add(EpochEnd end, Bytes bytes) {
    if (end.epoch().value() != Epoch.FIRST.value() + encoded.size()) {
      return false;
    }
    encoded.add(bytes);
    last = end;
    return true;
  }

  /** Returns the latest committee, or empty in the first epoch. */
  Optional<Committee> committee() {
    return Optional.ofNullable(last).map(end -> end.next().committee());
  }

  /** Returns the announcement of the latest epoch for the server, or empty in the first epoch. */
  Optional<EpochMessages.Latest> latest() {
    return Optional.ofNullable(last)
        .map(end ->
            new EpochMessages.Latest(
                end.epoch().next(), end.block().commitment(), end.next().committee().size()));
  }

  EpochMessages.Ends answer(EpochMessages.EndsRequest request) throws DecodeException {
    long first = request.from().value() - Epoch.FIRST.value();
    if (first >= encoded.size() || request.offset() >= encoded.get((int) first).length()) {
      throw new DecodeException("a request for an end that this node has not announced");
    }
    Bytes end = encoded.get((int) first);
    int rest = end.length() - request.offset();
    if (rest > EpochMessages.MAX_PIECE_BYTES) {
      return new EpochMessages.Ends(
          List.of(end.slice(request.offset(), EpochMessages.MAX_PIECE_BYTES)), true);
    }
    List<Bytes> pieces = new ArrayList<>(List.of(end.slice(request.offset(), rest)));
    long bytes = rest;
    for (Bytes next : encoded.subList((int) first + 1, encoded.size())) {
      bytes += next.length();
      if (bytes > BATCH_BYTES || pieces.size() == EpochMessages.MAX_PIECES) {
        break;
      }
      pieces.add(next);
    }
    return new EpochMessages.Ends(pieces, false);
  }
}
