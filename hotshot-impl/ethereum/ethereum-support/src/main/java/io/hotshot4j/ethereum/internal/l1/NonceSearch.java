package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the transaction that has used a nonce of an account, as its own or in an EIP-7702
 * authorization. JSON-RPC has no method for that. doc/design/payments.md has the rules.
 */
record NonceSearch(L1Client l1, long chainId, EthereumAddress account, long nonce) {
  private static final int RECENT_BLOCKS = 16;

  /**
   * How many blocks to search below the block in which the nonce was last seen unused. A
   * reorganization can move the transaction there.
   */
  private static final int MAX_REORGANIZED = 128;

  /** How a transaction has used the nonce. */
  enum Way {
    /** The account sent the transaction itself, with that nonce. */
    OWN,
    /**
     * The nonce was used in another way, such as by an EIP-7702 authorization. Unless the payment
     * is a deposit, that transaction is known not to have made it.
     */
    OTHER,
    /**
     * The transaction used the nonce as its own or in an EIP-7702 authorization, and the account's
     * delegated code may have made the payment's call.
     */
    MAY_HAVE_CALLED
  }

  /** A block by which the nonce was used, and the transaction that used it, if that is known. */
  record Use(long block, Optional<Json> transaction, Way way) {
    Optional<Hash> hash() throws JsonException {
      return transaction.isEmpty()
          ? Optional.empty()
          : Optional.of(transaction.get().field("hash").hash());
    }
  }

  /** The blocks, inclusive, of which one has used the nonce. */
  private record Range(long first, long last) {}

  /** Returns the transactions that an account has sent in a block. */
  static List<Json> sentBy(L1Client l1, EthereumAddress account, long block) throws IOException {
    List<Json> own = new ArrayList<>();
    for (Json mined : transactions(l1, block).orElse(List.of())) {
      if (mined.field("from").bytes().equals(account.bytes())) {
        own.add(mined);
      }
    }
    return own;
  }

  /** Returns a block's transactions, or empty if the provider lacks the block. */
  private static Optional<List<Json>> transactions(L1Client l1, long number) throws IOException {
    Json block = l1.call("eth_getBlockByNumber", Json.quantity(number), true);
    return block.isNull() ? Optional.empty() : Optional.of(block.field("transactions").items());
  }

  /** Searches the latest 16 blocks for a transaction that the account sent with the nonce. */
  Optional<Use> recent() throws IOException {
    long head = l1.head();
    return read(head, Math.max(1, head - RECENT_BLOCKS + 1), new Authorizations(this));
  }

  /**
   * Returns how the nonce of a deposit was used; empty if it is unused. Only a few blocks are read,
   * because the bridge's queue, not the transaction, tells whether the deposit has been made.
   *
   * @param unused a block in which the nonce was unused
   * @param candidates the blocks in which the account has made an equal deposit
   */
  Optional<Use> ofDeposit(long unused, List<Long> candidates) throws IOException {
    Optional<Range> range = locate(unused);
    if (range.isEmpty()) {
      return Optional.empty();
    }
    long last = range.get().last();
    for (long block : Stream.concat(Stream.of(last), candidates.stream()).distinct().toList()) {
      for (Json mined : sentBy(l1, account, block)) {
        if (isOwn(mined)) {
          return Optional.of(new Use(block, Optional.of(mined), Way.OWN));
        }
      }
    }
    return Optional.of(new Use(last, Optional.empty(), Way.OTHER));
  }

  /**
   * Searches all blocks that can contain the transaction that used the nonce. Empty if the provider
   * does not show it.
   *
   * @param unused a block in which the nonce was unused
   */
  Optional<Use> after(long unused) throws IOException {
    Optional<Range> range = locate(unused);
    if (range.isEmpty()) {
      return Optional.empty();
    }
    long first = range.get().first();
    long last = range.get().last();
    Authorizations seen = new Authorizations(this);
    Optional<Use> own = read(last, last, seen);
    // A replacement usually follows soon after the original.
    long start = Math.clamp(unused + 1, first, last);
    if (own.isEmpty() && start < last) {
      own = read(start, last - 1, seen);
    }
    if (own.isEmpty() && start > first) {
      own = read(start - 1, first, seen);
    }
    if (own.isPresent()) {
      // A delegated account makes calls by sending them to itself.
      Json mined = own.get().transaction().orElseThrow();
      Call made = Call.of(mined);
      return made.to().equals(Optional.of(account))
              && !made.data().isEmpty()
              && mayHaveCalled(mined, seen, own.get().block())
          ? Optional.of(new Use(own.get().block(), Optional.of(mined), Way.MAY_HAVE_CALLED))
          : own;
    }
    if (seen.sponsors.isEmpty() || seen.hasGap) {
      return Optional.empty();
    }
    // Only the first sponsor has used the nonce, but L1 runs the calls of all of them.
    for (Json sponsor : seen.sponsors) {
      if (mayHaveCalled(sponsor, seen, last)) {
        return Optional.of(new Use(last, Optional.of(sponsor), Way.MAY_HAVE_CALLED));
      }
    }
    return Optional.of(new Use(last, Optional.of(seen.sponsors.getFirst()), Way.OTHER));
  }

  /**
   * Bisects the account's nonce over the blocks; empty if the nonce is unused. The range ends at
   * the block that has used the nonce, or at the oldest one whose state the provider has.
   */
  private Optional<Range> locate(long unused) throws IOException {
    long last = l1.head();
    if (count(last) <= nonce) {
      return Optional.empty();
    }
    long first = Math.clamp(unused - MAX_REORGANIZED, Math.min(1, last), last);
    for (long low = first; low < last; ) {
      long middle = (low + last) >>> 1;
      long count = count(middle);
      if (count > nonce) {
        last = middle;
      } else {
        low = middle + 1;
        first = count > 0 ? low : first;
      }
    }
    return Optional.of(new Range(first, last));
  }

  /**
   * Returns whether the account's EIP-7702 code may have made a call within the transaction {@code
   * mined}. Returns false only with proof that it did not.
   */
  private boolean mayHaveCalled(Json mined, Authorizations seen, long block) throws IOException {
    String hash = mined.field("hash").hash().toString();
    Json receipt = l1.call("eth_getTransactionReceipt", hash);
    if (!Receipts.isCanonical(l1, receipt)) {
      throw new RpcException("%s has no receipt for %s yet".formatted(l1.server(), hash));
    }
    if (receipt.field("status").counter() == 0) {
      return false;
    }
    if (count(block) == 0) {
      return true; // The provider lacks the state, and may show any account without code.
    }
    // A call leaves no trace in a receipt, so the only proof is that no code ran at all.
    EthereumAddress to = Call.of(mined).to().orElse(account);
    boolean runsDelegate = to.equals(account) && seen.sponsors.contains(mined);
    for (EthereumAddress each : runsDelegate ? seen.delegates : Set.of(to)) {
      Optional<Json> code = state("eth_getCode", each, block);
      if (seen.signers.contains(each) || code.isEmpty() || !code.get().bytes().isEmpty()) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the account's nonce after a block. 0 proves nothing: it also stands for a state that
   * the provider lacks, for which Besu answers 0 and other clients an error.
   */
  private long count(long block) throws IOException {
    Optional<Json> count = state("eth_getTransactionCount", account, block);
    return count.isEmpty() ? 0 : count.get().counter();
  }

  /** Reads an account's nonce or code in a block. Empty if the provider lacks the block's state. */
  private Optional<Json> state(String method, EthereumAddress of, long block) throws IOException {
    try {
      return Optional.of(l1.call(method, of.toString(), Json.quantity(block)));
    } catch (RpcErrorException e) {
      if (RpcFailureKind.of("", e) != RpcFailureKind.DECLINED) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /**
   * Searches an inclusive range of blocks, in either direction, for the account's own transaction
   * with the nonce. Adds the EIP-7702 authorizations that it passes to {@code seen}.
   */
  private Optional<Use> read(long from, long to, Authorizations seen) throws IOException {
    long step = from <= to ? 1 : -1;
    for (long number = from; number != to + step; number += step) {
      Optional<List<Json>> block = transactions(l1, number);
      seen.hasGap |= block.isEmpty();
      List<Json> all = block.orElse(List.of());
      for (Json mined : all) {
        try {
          seen.add(mined);
        } catch (JsonException _) {
          seen.hasGap = true;
        }
      }
      for (Json mined : all) {
        if (isOwn(mined)) {
          return Optional.of(new Use(number, Optional.of(mined), Way.OWN));
        }
      }
    }
    return Optional.empty();
  }

  private boolean isOwn(Json mined) throws IOException {
    return mined.field("from").bytes().equals(account.bytes())
        && mined.field("nonce").counter() == nonce;
  }
}
