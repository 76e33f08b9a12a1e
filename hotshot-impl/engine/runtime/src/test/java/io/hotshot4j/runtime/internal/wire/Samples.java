package io.hotshot4j.runtime.internal.wire;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.DaCertificate;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.CommitVote;
import io.hotshot4j.core.message.DaCertified;
import io.hotshot4j.core.message.DaProposal;
import io.hotshot4j.core.message.DaVote;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.message.Report;
import io.hotshot4j.core.message.ReportRequest;
import io.hotshot4j.core.message.ShareRequest;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.TransactionForward;
import io.hotshot4j.core.message.VidShare;
import io.hotshot4j.core.message.Vote;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One well-formed message of each kind, valid nowhere. */
public final class Samples {
  public static final Payload PAYLOAD =
      Payload.of(List.of(Transaction.ofUtf8("one"), Transaction.ofUtf8("two")));
  public static final Block BLOCK = block(7, PAYLOAD);
  public static final QuorumCertificate QC =
      new QuorumCertificate(
          hash(1), new View(6), Epoch.FIRST, SignerSet.of(0, 1, 3), Bytes.ofUtf8("proof"));
  public static final TimeoutCertificate TC =
      new TimeoutCertificate(
          new View(6),
          Epoch.FIRST,
          List.of(
              new TimeoutCertificate.Group(new View(3), SignerSet.of(0), Bytes.ofUtf8("a")),
              new TimeoutCertificate.Group(new View(5), SignerSet.of(1, 2), Bytes.ofUtf8("b"))),
          QC);
  public static final Signature SIGNATURE = new Signature(Bytes.ofUtf8("signature"));
  public static final CommitProof PROOF =
      new CommitProof(List.of(BLOCK.leaf()), block(8, Payload.EMPTY).leaf(), QC);
  private static final Vote VOTE = new Vote(new View(7), Epoch.FIRST, hash(2), 3, SIGNATURE);

  private Samples() {}

  /** By a name that is also the file name of the golden bytes. */
  public static Map<String, Message> messages() {
    Map<String, Message> all = new LinkedHashMap<>();
    all.put("proposal", new Proposal(new View(7), BLOCK, QC, Optional.of(TC), SIGNATURE));
    all.put("proposal-direct", new Proposal(new View(7), BLOCK, QC, Optional.empty(), SIGNATURE));
    all.put("da-proposal", new DaProposal(new View(7), PAYLOAD.encoded()));
    all.put("vote", VOTE);
    all.put("commit-vote", new CommitVote(new View(7), Epoch.FIRST, hash(2), 3, SIGNATURE));
    all.put(
        "timeout",
        new Timeout(
            new View(7), Epoch.FIRST, 3, QC, Optional.of(TC), Optional.of(VOTE), SIGNATURE));
    all.put("certificates", new Certificates(QC, Optional.of(TC)));
    all.put("block-request", new BlockRequest(hash(3), true));
    all.put("block-request-header", new BlockRequest(hash(3), false));
    all.put("da-vote", new DaVote(new View(7), Epoch.FIRST, hash(2), hash(4), 3, SIGNATURE));
    all.put(
        "da-certified",
        new DaCertified(
            new DaCertificate(
                hash(2),
                hash(4),
                new View(7),
                Epoch.FIRST,
                SignerSet.of(0, 2),
                Bytes.ofUtf8("proof"))));
    all.put(
        "vid-share",
        new VidShare(new View(7), hash(4), 3, Bytes.ofUtf8("common"), Bytes.ofUtf8("share")));
    all.put("share-request", new ShareRequest(hash(3), 3));
    all.put("block-response", new BlockResponse(BLOCK, QC, PAYLOAD.encoded()));
    all.put("range-request", new RangeRequest(new BlockHeight(5)));
    all.put(
        "range-response",
        new RangeResponse(
            new BlockHeight(9),
            List.of(
                new RangeResponse.Entry(BLOCK, PAYLOAD.encoded()),
                new RangeResponse.Entry(block(8, Payload.EMPTY), Bytes.EMPTY)),
            Optional.of(PROOF)));
    all.put(
        "range-response-empty",
        new RangeResponse(BlockHeight.GENESIS, List.of(), Optional.empty()));
    all.put("transaction-forward", new TransactionForward(PAYLOAD.encoded(), Optional.empty()));
    all.put(
        "transaction-forward-checked",
        new TransactionForward(PAYLOAD.encoded(), Optional.of(new BlockHeight(300))));
    all.put("snapshot-request", new SnapshotRequest(hash(6), 2));
    all.put(
        "snapshot-response",
        new SnapshotResponse(
            Optional.of(new SnapshotResponse.Offer(BLOCK, PROOF, 300_000, hash(6))),
            2,
            Bytes.ofUtf8("chunk")));
    all.put("snapshot-response-none", SnapshotResponse.NONE);
    all.put("report-request", new ReportRequest(hash(5)));
    all.put(
        "report",
        new Report(
            Epoch.FIRST,
            hash(5),
            2,
            3,
            new View(7),
            new View(6),
            QC,
            Optional.of(TC),
            SIGNATURE,
            false));
    all.put(
        "blank-report",
        new Report(
            Epoch.FIRST,
            hash(5),
            2,
            3,
            View.GENESIS,
            new View(1),
            QC,
            Optional.empty(),
            SIGNATURE,
            true));
    return all;
  }

  public static Block block(long view, Payload payload) {
    BlockHeader header =
        new BlockHeader(
            payload.merkleRoot(),
            payload.encoded().length(),
            payload.transactions().size(),
            Hash.ZERO,
            1_700_000_000_000L,
            hash(9),
            Bytes.ofUtf8("app"));
    return new Block(
        new Leaf(
            new View(view), Epoch.FIRST, new BlockHeight(view - 2), hash(1), header.commitment()),
        header);
  }

  public static Hash hash(int seed) {
    byte[] bytes = new byte[Hash.LENGTH];
    java.util.Arrays.fill(bytes, (byte) seed);
    return Hash.of(bytes);
  }

  /** One of each kind of message about epochs. */
  public static Map<String, EpochChangeMessage> epochMessages() {
    Epoch next = new Epoch(2);
    var announcement =
        new EpochChangeMessage.Announcement(
            new PublicKey(Bytes.ofUtf8("key")), hash(1), 3, SIGNATURE);
    var part = new EpochChangeMessage.Piece(QC, List.of(BLOCK.leaf()), Optional.empty());
    var whole = new EpochChangeMessage.Piece(QC, List.of(BLOCK.leaf()), Optional.of(BLOCK));
    return Map.of(
        "ready", new EpochChangeMessage.Ready(next, List.of(announcement)),
        "ends-request", new EpochChangeMessage.EndsRequest(next, new BlockHeight(5)),
        "ends", new EpochChangeMessage.Ends(next, List.of(whole, part)));
  }
}
