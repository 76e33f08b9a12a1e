package io.hotshot4j.runtime.internal.net;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.PayloadMessage;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.message.ReportRequest;
import io.hotshot4j.core.message.ResponseMessage;
import io.hotshot4j.core.message.ShareRequest;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.core.message.VidShare;
import io.hotshot4j.core.message.ViewMessage;
import io.hotshot4j.runtime.internal.payload.PayloadAssignment;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.record.BlockRecord;
import io.hotshot4j.runtime.internal.snapshot.SnapshotManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Builds the answers to peers' requests from the log. One thread at a time. */
public final class ResponseBuilder {
  /** An upper bound on the size of a leaf and the fixed part of a header. */
  private static final int HEADER_BYTES = 256;

  private final BlockLogReader log;
  private final Function<Epoch, PayloadAssignment> assignment;
  private final Function<Epoch, Optional<QuorumCertificate>> standInRoot;
  private final boolean dispersed;
  private final SnapshotManager snapshots;

  /**
   * An answer.
   *
   * @param message the message to send
   * @param bytes its approximate length
   * @param work bytes that were read or coded for it and are not sent
   * @param evidence shares to send before the message, which prove that no payload matches the
   *     block's header
   */
  record Answer(Message message, long bytes, long work, List<VidShare> evidence) {
    Answer(Message message, long bytes, long work) {
      this(message, bytes, work, List.of());
    }
  }

  /**
   * Creates a builder that answers from this log.
   *
   * @param assignment gives which members store payloads and which store shares in an epoch
   * @param standInRoot gives the certificate from which an epoch starts, if it may be sent in place
   *     of a block's missing parent certificate
   */
  public ResponseBuilder(
      BlockLogReader log,
      Function<Epoch, PayloadAssignment> assignment,
      Function<Epoch, Optional<QuorumCertificate>> standInRoot,
      SnapshotManager snapshots) {
    this.standInRoot = standInRoot;
    this.log = log;
    this.assignment = assignment;
    this.dispersed = assignment.apply(Epoch.FIRST).isDispersed();
    this.snapshots = snapshots;
  }

  /**
   * Returns the answer to a request, if it has one.
   *
   * @param rangeBytes the byte limit for the blocks in a range, unless the first one alone has more
   * @throws java.io.UncheckedIOException if the log cannot be read
   */
  Optional<Answer> answer(Message request, int rangeBytes) {
    return switch (request) {
      case BlockRequest block -> block(block);
      case ShareRequest share -> share(share);
      case RangeRequest range -> Optional.of(range(range, rangeBytes));
      case SnapshotRequest wanted -> {
        SnapshotResponse response = snapshots.answer(wanted, log);
        yield Optional.of(new Answer(response, response.bytes().length(), 0));
      }
      case ViewMessage _, Certificates _, PayloadMessage _, ReportRequest _, ResponseMessage _ ->
          Optional.empty();
    };
  }

  /** Whether a request is for a streamed snapshot of more than this length. Any thread. */
  boolean isForStreamAbove(Message request, long bytes) {
    return request instanceof SnapshotRequest wanted && snapshots.isForStreamAbove(wanted, bytes);
  }

  private Optional<Answer> block(BlockRequest request) {
    Optional<BlockRecord> record = log.block(request.leaf());
    Optional<QuorumCertificate> justify = record.flatMap(this::justify);
    if (justify.isEmpty()) {
      return Optional.empty();
    }
    Bytes payload = request.withPayload() ? record.get().payload() : Bytes.EMPTY;
    return Optional.of(
        new Answer(
            new BlockResponse(record.get().block(), justify.get(), payload),
            HEADER_BYTES + payload.length(),
            0,
            request.withPayload() ? PayloadAssignment.evidence(record.get()) : List.of()));
  }

  /**
   * Returns the certificate of a block's parent, to send with the block. A block that was received
   * in a range has none. With dispersed payloads the certificate from which the epoch starts is
   * then used as a placeholder, so that the block can still be sent, because this node may be the
   * only holder of the payload.
   */
  private Optional<QuorumCertificate> justify(BlockRecord record) {
    return record.justify().isPresent() || !dispersed
        ? record.justify()
        : standInRoot.apply(record.block().leaf().epoch());
  }

  /** Returns this node's stored share, or computes any member's from the payload. */
  private Optional<Answer> share(ShareRequest request) {
    Optional<BlockRecord> record = log.block(request.leaf());
    if (record.isEmpty()) {
      return Optional.empty();
    }
    // Charged as twice the payload length, because computing the shares costs more than sending the
    // payload.
    long work = record.get().hasPayload() ? 2L * record.get().block().header().payloadLength() : 0;
    return assignment
        .apply(record.get().block().leaf().epoch())
        .share(record.get(), request.member())
        .map(share -> new Answer(share, share.share().length(), work));
  }

  /** Returns the payload to include in a range, which is empty if payloads are dispersed. */
  private Bytes payloadOf(BlockRecord record) {
    return dispersed ? Bytes.EMPTY : record.payload();
  }

  /**
   * Builds the answer with a range of decided blocks. It has no commit proof if none of the blocks
   * has one of its own. The receiver derives each block's proof from the last one's, so the range
   * ends before a block that only a far higher certificate decides. Otherwise proofs would grow
   * each time they are passed to another node.
   */
  private Answer range(RangeRequest request, int rangeBytes) {
    BlockHeight decided = log.lastDecided();
    List<RangeResponse.Entry> entries = new ArrayList<>();
    Optional<CommitProof> proof = Optional.empty();
    int proven = 0;
    long reach = 0;
    long bytes = 0;
    long read = 0;
    BlockHeight height = request.from();
    while (!height.isAfter(decided) && entries.size() < RangeResponse.MAX_BLOCKS) {
      // An unreadable block ends the range; the peer may need only those before it.
      Optional<BlockLogReader.Decided> next =
          entries.isEmpty() ? log.decided(height) : log.readable(height);
      if (next.isEmpty()) {
        break;
      }
      BlockRecord record = next.get().record();
      int length =
          HEADER_BYTES
              + record.block().header().application().length()
              + record.block().header().end().map(NextEpoch::encodedLength).orElse(0)
              + payloadOf(record).length();
      if (!entries.isEmpty() && bytes + length > rangeBytes) {
        break;
      }
      bytes += length;
      read += HEADER_BYTES + (record.hasPayload() ? record.block().header().payloadLength() : 0);
      Block block = dispersed ? detached(record.block()) : record.block();
      entries.add(new RangeResponse.Entry(block, payloadOf(record)));
      CommitProof own = next.get().proof();
      if (own.isAbout(record.block().commitment())) {
        long certified = own.directlyDecided().height().value();
        if (proof.isEmpty()) {
          reach = Math.max(certified, request.from().value() + RangeResponse.MAX_BLOCKS - 1);
        }
        if (certified > reach) {
          break;
        }
        proof = Optional.of(own);
        proven = entries.size();
      }
      if (record.block().header().end().isPresent()) {
        break; // A range ends with its epoch, so that a single committee verifies it.
      }
      height = height.next();
    }
    return new Answer(
        new RangeResponse(decided, proof.isPresent() ? entries.subList(0, proven) : entries, proof),
        bytes,
        Math.max(0, read - bytes));
  }

  /**
   * Copies a block out of its record. Otherwise each of an answer's many blocks would keep its
   * payload in memory, although that is not sent.
   */
  private static Block detached(Block block) {
    try {
      return Block.read(
          new CanonicalReader(block.write(new CanonicalWriter(HEADER_BYTES)).toBytes()));
    } catch (DecodeException e) {
      throw new IllegalStateException("cannot decode a block that was just encoded", e);
    }
  }
}
