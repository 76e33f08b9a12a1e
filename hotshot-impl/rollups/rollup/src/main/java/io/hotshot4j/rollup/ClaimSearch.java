package io.hotshot4j.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.light.MerklePath;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.state.request.RequestException.Reason;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Collects an account's withdrawal claims from all nodes, and keeps those whose Merkle path leads
 * to a root that the bridge on L1 has stored.
 */
final class ClaimSearch {
  private final NodeRotation nodes;
  private final L1Wallet wallet;
  private final Bytes account;
  private final SortedMap<Long, Claim> confirmed = new TreeMap<>();
  private final List<String> problems = new ArrayList<>();

  ClaimSearch(NodeRotation nodes, L1Wallet wallet) {
    this.nodes = nodes;
    this.wallet = wallet;
    this.account = Bytes.ofHex(wallet.address());
  }

  /** Returns the root to which a claim's Merkle path leads, if it has the right length. */
  static Optional<Hash> rootOf(Claim claim) {
    Hash leaf = BlockTree.leafHash(claim.withdrawal().commitment());
    return MerklePath.root(leaf, claim.withdrawal().index(), claim.count(), claim.path());
  }

  List<Claim> unpaid(long fromIndex) throws IOException, InterruptedException {
    for (URI node : nodes.urls) {
      collect(node, fromIndex);
      nodes.requireActive();
    }
    if (problems.size() == nodes.urls.size()) {
      throw new RequestException(Reason.UNAVAILABLE, false, String.join("; ", problems));
    }
    List<Claim> unpaid = new ArrayList<>();
    for (Claim claim : confirmed.values()) {
      if (!wallet.isPaid(claim)) {
        unpaid.add(claim);
      }
    }
    return unpaid;
  }

  /**
   * Collects one node's claims, page by page. Each page must advance by a withdrawal that L1
   * confirms, so a node cannot keep this going forever.
   */
  private void collect(URI node, long fromIndex) throws IOException {
    long next = fromIndex;
    for (List<Claim> page = page(node, next); !page.isEmpty(); page = page(node, next)) {
      for (Claim claim : page) {
        long index = claim.withdrawal().index();
        if (index < next
            || !claim.withdrawal().to().equals(account)
            || !(confirmed.containsKey(index) || wallet.isConfirmed(claim))) {
          return; // No error: the node's provider may be ahead of this one.
        }
        confirmed.putIfAbsent(index, claim);
        next = index + 1;
      }
    }
  }

  private List<Claim> page(URI node, long from) {
    List<Claim> claims = new ArrayList<>();
    try {
      for (Json each :
          nodes
              .get(node, "/v0/claims?to=0x" + account.toHex() + "&from=" + from)
              .field("claims")
              .items()) {
        claims.add(Claim.decode(each.field("encoded").bytes()));
      }
      return claims;
    } catch (IOException | DecodeException e) {
      problems.add(Http.origin(node) + ": " + e.getMessage());
      return List.of();
    }
  }
}
