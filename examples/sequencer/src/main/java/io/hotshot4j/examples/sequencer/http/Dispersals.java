package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.PayloadShare;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.program.internal.http.Parameters;
import io.hotshot4j.program.internal.http.Throttle;
import io.hotshot4j.query.ArchivedBlock;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.vid.Dispersal;
import io.hotshot4j.vid.NamespaceRanges;
import io.hotshot4j.vid.VidCommon;
import io.hotshot4j.vid.VidScheme;
import io.hotshot4j.vid.VidShare;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP routes for the erasure-coded shares of a payload (verifiable information dispersal,
 * VID). They serve this node's stored share, or recompute it from the payload.
 */
final class Dispersals {
  private final Chain chain;
  private final NodeGateway node;
  private final Throttle large;

  /**
   * The erasure coding scheme of the most recently requested epoch, cached because it is costly to
   * build. Guarded by this.
   */
  private @Nullable Scheme scheme;

  private record Scheme(Epoch epoch, VidScheme vid) {}

  /**
   * Creates the routes.
   *
   * @param large limits concurrent responses that read a whole payload
   */
  Dispersals(Chain chain, NodeGateway node, Throttle large) {
    this.chain = chain;
    this.node = node;
    this.large = large;
  }

  void register(RoutesConfig routes, String base) {
    routes.get(base + "/availability/vid/common/{height}", large.around(this::common));
    routes.get(base + "/node/vid/share/{height}", large.around(this::share));
  }

  /**
   * The JSON form of {@code VidCommon}, the data that all erasure-coded shares of a payload have in
   * common.
   */
  record CommonBody(int payloadLength, String sharesRoot, List<RangeBody> nsTable) {
    static CommonBody of(VidCommon common) {
      return new CommonBody(
          common.payloadLength(),
          common.sharesRoot().toString(),
          common.namespaces().ranges().stream().map(RangeBody::of).toList());
    }
  }

  /** The range of bytes that a namespace occupies in a payload. */
  record RangeBody(BigInteger namespace, String namespaceText, int offset, int length) {
    static RangeBody of(NamespaceRanges.Range range) {
      return new RangeBody(
          Shapes.unsigned(range.namespace()),
          Long.toUnsignedString(range.namespace()),
          range.offset(),
          range.length());
    }
  }

  /** The JSON form of one member's erasure-coded shares of a payload, with their Merkle path. */
  record ShareBody(int member, byte[] data, List<String> path) {
    static ShareBody of(VidShare share) {
      return new ShareBody(
          share.member(),
          share.data().toByteArray(),
          share.path().stream().map(Hash::toString).toList());
    }
  }

  record CommonAnswer(CommonBody common, Shapes.LeafAnswer block) {}

  record ShareAnswer(ShareBody share, CommonBody common, Shapes.LeafAnswer block) {}

  private void common(Context context) throws IOException {
    ArchivedBlock block = chain.block(Parameters.height(context));
    VidCommon common = kept(block).map(Kept::common).orElseGet(() -> disperse(block).common());
    if (Binary.isWanted(context)) {
      CanonicalWriter writer = Binary.leaf(new CanonicalWriter(4096), block);
      common.write(writer);
      Binary.write(context, writer.toBytes());
    } else {
      Json.write(
          context,
          new CommonAnswer(CommonBody.of(common), Shapes.LeafAnswer.of(block, chain.epochs())));
    }
  }

  private void share(Context context) throws IOException {
    ArchivedBlock block = chain.block(Parameters.height(context));
    int member = member(block);
    Kept kept = kept(block).orElseGet(() -> Kept.of(disperse(block), member));
    if (Binary.isWanted(context)) {
      CanonicalWriter writer = Binary.leaf(new CanonicalWriter(4096), block);
      kept.common().write(writer);
      kept.share().write(writer);
      Binary.write(context, writer.toBytes());
    } else {
      Json.write(
          context,
          new ShareAnswer(
              ShareBody.of(kept.share()),
              CommonBody.of(kept.common()),
              Shapes.LeafAnswer.of(block, chain.epochs())));
    }
  }

  /** This node's erasure-coded share of a payload, and the data common to all shares. */
  private record Kept(VidCommon common, VidShare share) {
    static Kept of(Dispersal dispersal, int member) {
      return new Kept(dispersal.common(), dispersal.share(member));
    }
  }

  private Optional<Kept> kept(ArchivedBlock block) {
    return node.share(block.height()).map(share -> decode(block, share));
  }

  private static Kept decode(ArchivedBlock block, PayloadShare share) {
    try {
      return new Kept(VidCommon.decode(share.common()), VidShare.decode(share.share()));
    } catch (DecodeException e) {
      throw new QueryException("the share of block " + block.height() + " is damaged", e);
    }
  }

  /** Returns this node's index in the committee of the block's epoch, or throws an API error. */
  private int member(ArchivedBlock block) {
    Membership membership = membership(block);
    return node.key()
        .map(membership.committee()::indexOf)
        .orElse(OptionalInt.empty())
        .orElseThrow(() ->
            ApiError.notFound(
                "no_share",
                "this node is not a member in epoch %s, so it has no shares of its blocks"
                    .formatted(membership.epoch())));
  }

  private Membership membership(ArchivedBlock block) {
    Genesis genesis = node.genesis().orElseThrow(node::notStarted);
    if (!genesis.availability().isDispersed()) {
      throw ApiError.notFound(
          "not_dispersed",
          "this network does not disperse payloads: every member stores them in full");
    }
    return chain.epochs().membership(block.block().leaf().epoch()).orElseThrow(node::notStarted);
  }

  private Dispersal disperse(ArchivedBlock block) {
    VidScheme shared = scheme(membership(block));
    Payload payload = chain.provable(block).payload();
    if (payload.transactions().isEmpty()) {
      throw ApiError.notFound(
          "not_dispersed", "block " + block.height() + " has no transactions, so it has no shares");
    }
    Dispersal dispersal = shared.disperse(payload.encoded(), NamespaceRanges.NONE);
    if (!dispersal.commitment().equals(block.block().header().vidCommitment())) {
      throw new IllegalStateException(
          "the payload of block " + block.height() + " does not match its VID commitment");
    }
    return dispersal;
  }

  private synchronized VidScheme scheme(Membership membership) {
    if (scheme == null || !scheme.epoch().equals(membership.epoch())) {
      scheme = new Scheme(membership.epoch(), VidScheme.of(membership.committee()));
    }
    return scheme.vid();
  }
}
