package io.hotshot4j.runtime.internal.payload;

import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.core.verify.PayloadCheck;
import io.hotshot4j.runtime.internal.record.BlockRecord;
import io.hotshot4j.runtime.internal.record.BlockRecord.StoredShare;
import io.hotshot4j.vid.NamespaceRanges;
import io.hotshot4j.vid.Recovery;
import io.hotshot4j.vid.VidCommon;
import io.hotshot4j.vid.VidScheme;
import io.hotshot4j.vid.VidShare;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Collects verified shares of one block until they either reconstruct its payload or prove that no
 * payload matches its header. Not thread-safe.
 */
public final class ShareCollector {
  private final BlockHeader header;
  private final VidScheme scheme;
  private final PayloadCheck check;
  private final Map<Integer, VidShare> shares = new TreeMap<>();
  private @Nullable VidCommon common;
  private int count;

  public ShareCollector(BlockHeader header, VidScheme scheme, PayloadCheck check) {
    this.header = header;
    this.scheme = scheme;
    this.check = check;
  }

  /** Returns whether a record's untrusted evidence proves that no payload matches its header. */
  public static boolean proveVoid(BlockRecord record, VidScheme scheme, PayloadCheck check)
      throws DecodeException {
    BlockHeader header = record.block().header();
    ShareCollector shares = new ShareCollector(header, scheme, check);
    for (StoredShare each : record.evidence()) {
      VidCommon common = VidCommon.decode(each.common());
      VidShare share = VidShare.decode(each.share());
      if (shares.has(share.member()) || !scheme.verify(header.vidCommitment(), common, share)) {
        return false;
      }
      shares.add(new VerifiedPayloadShare(common, share));
    }
    return shares.payload().filter(payload -> payload.encoded().isEmpty()).isPresent();
  }

  /** Adds a member's shares, unless they are there. */
  public void add(VerifiedPayloadShare proven) {
    if (shares.putIfAbsent(proven.share().member(), proven.share()) == null) {
      common = proven.common();
      count += scheme.shape().sharesOf(proven.share().member());
    }
  }

  /** Returns whether a member's shares are there. */
  public boolean has(int member) {
    return shares.containsKey(member);
  }

  /** Returns how many more shares a reconstruction needs. */
  public int missing() {
    return scheme.shape().dataShares() - count;
  }

  /**
   * Returns the payload, once the shares determine it. If no payload matches the header, it is the
   * empty one, whichever shares a node has.
   */
  public Optional<Payload> payload() {
    VidCommon known = common;
    if (known == null) {
      return Optional.empty();
    }
    // A wrong length or namespace table proves that no payload matches. One share is enough,
    // because the commitment covers both. Collecting more could far exceed the size of a block.
    if (known.payloadLength() != header.payloadLength()
        || !known.namespaces().equals(NamespaceRanges.NONE)) {
      return Optional.of(Payload.EMPTY);
    }
    if (missing() > 0) {
      return Optional.empty();
    }
    Recovery recovery = scheme.recover(header.vidCommitment(), known, shares.values());
    return switch (recovery) {
      case Recovery.TooFew few ->
          throw new IllegalStateException("Too few verified shares were accepted: " + few);
      case Recovery.Recovered recovered when check.matches(header, recovered.bytes()) ->
          Optional.of(Payload.parse(recovered.bytes()));
      case Recovery.Recovered _, Recovery.Inconsistent _ -> Optional.of(Payload.EMPTY);
    };
  }

  /** Returns the collected shares in the form in which a {@code BlockRecord} stores them. */
  public List<StoredShare> stored() {
    Bytes encoded = common == null ? Bytes.EMPTY : common.encoded();
    return shares.values().stream().map(each -> new StoredShare(encoded, each.encoded())).toList();
  }
}
