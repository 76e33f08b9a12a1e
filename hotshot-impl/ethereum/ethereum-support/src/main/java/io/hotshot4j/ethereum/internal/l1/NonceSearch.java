package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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

  /**
   * The number of blocks to scan above which the called contract's logs are searched first, as a
   * shortcut. If the logs show nothing, the blocks are still scanned.
   */
  private static final int MAX_READ_BLOCKS = 256;

  /**
   * How many blocks after the nonce's use to search for more transactions that carry the same
   * EIP-7702 authorization. Anybody can copy an authorization, so the transaction that it was meant
   * for may follow some blocks later.
   */
  private static final int SPONSOR_BLOCKS = 64;

  /** How a transaction has used the nonce. */
  enum Way {
    /** The account sent the transaction itself, with that nonce. */
    OWN,
    /**
     * The transaction carries the account's EIP-7702 authorization with that nonce, and has not
     * made the payment.
     */
    AUTHORIZATION,
    /**
     * The transaction used the nonce as its own or in an EIP-7702 authorization, and the account's
     * delegated code may have made the payment's call.
     */
    MAY_HAVE_CALLED
  }

  /** The transaction that has used the nonce, and a block by which the nonce was used. */
  record Use(long block, Json transaction, Way way) {}

  /** Searches the latest 16 blocks for a transaction that the account sent with the nonce. */
  Optional<Use> recent() throws IOException {
    long head = l1.head();
    return read(head, Math.max(1, head - RECENT_BLOCKS + 1), new Authorizations(this));
  }

  /**
   * Searches all blocks that can contain the transaction that used the nonce. Empty if the provider
   * does not show it.
   *
   * @param unused a block in which the nonce was unused
   * @param event the signature hash of an event that the call emits, with the account as its second
   *     indexed argument
   */
  Optional<Use> after(long unused, Call call, Optional<Hash> event) throws IOException {
    long first = Math.max(1, unused - MAX_REORGANIZED);
    long head = l1.head();
    long last = head;
    if (count(last).orElse(0L) <= nonce) {
      return Optional.empty();
    }
    // Binary search for the block that used the nonce. If the provider lacks old states, it ends at
    // the oldest one that the provider has.
    for (long low = first; low < last; ) {
      long middle = (low + last) >>> 1;
      Optional<Long> count = count(middle);
      if (count.orElse(0L) > nonce) {
        last = middle;
      } else {
        low = middle + 1;
        first = count.isPresent() ? low : first;
      }
    }
    if (last - unused > MAX_READ_BLOCKS && first < last && event.isPresent()) {
      Optional<Use> use = inLogs(call.to().orElseThrow(), event.get(), first, last);
      if (use.isPresent()) {
        return use;
      }
    }
    // A replacement usually follows soon after the original.
    long start = Math.min(last, Math.max(first, unused + 1));
    Authorizations seen = new Authorizations(this);
    Optional<Use> own = read(start, last, seen);
    if (own.isEmpty() && start != first) {
      own = read(start - 1, first, seen);
    }
    if (own.isPresent()) {
      // A delegated account makes calls by sending them to itself, or through a contract that
      // calls it. Only an event tells the latter from an ordinary transaction.
      Json mined = own.get().transaction();
      Call made = Call.of(mined);
      boolean isIndirect =
          event.isPresent() ? !made.to().equals(call.to()) : made.to().equals(Optional.of(account));
      return isIndirect
              && !made.data().isEmpty()
              && mayHaveCalled(mined, call, event, seen, own.get().block())
          ? Optional.of(new Use(own.get().block(), mined, Way.MAY_HAVE_CALLED))
          : own;
    }
    if (seen.sponsors.isEmpty()) {
      return Optional.empty();
    }
    long end = Math.min(head, last + SPONSOR_BLOCKS);
    if ((end > last && read(last + 1, end, seen).isPresent()) || seen.hasGap) {
      return Optional.empty();
    }
    // Only the first sponsor has used the nonce, but L1 runs the calls of all of them.
    for (Json sponsor : seen.sponsors) {
      if (mayHaveCalled(sponsor, call, event, seen, end)) {
        return Optional.of(new Use(last, sponsor, Way.MAY_HAVE_CALLED));
      }
    }
    return Optional.of(new Use(last, seen.sponsors.getFirst(), Way.AUTHORIZATION));
  }

  /**
   * Returns whether the account's EIP-7702 code may have made {@code call} within the transaction
   * {@code mined}. Returns false only with proof that it did not.
   */
  private boolean mayHaveCalled(
      Json mined, Call call, Optional<Hash> event, Authorizations seen, long block)
      throws IOException {
    String hash = mined.field("hash").hash().toString();
    Json receipt = l1.call("eth_getTransactionReceipt", hash);
    if (receipt.isNull()) {
      throw new RpcException("%s has no receipt for %s yet".formatted(l1.server(), hash));
    }
    if (receipt.field("status").counter() == 0) {
      return false;
    }
    if (event.isPresent()) {
      for (Json log : receipt.field("logs").items()) {
        if (log.field("address").bytes().equals(call.to().orElseThrow().bytes())
            && isOfAccount(log, event.get())) {
          return true;
        }
      }
      return false;
    }
    // A call without an event leaves no trace in a receipt, so the only proof is that the
    // transaction ran no code at all.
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

  private boolean isOfAccount(Json log, Hash event) throws IOException {
    List<Json> topics = log.field("topics").items();
    return topics.size() > 2
        && topics.get(0).hash().equals(event)
        && Contract.addressAt(topics.get(2).bytes(32), 0).equals(account);
  }

  private Optional<Long> count(long block) throws IOException {
    Optional<Json> count = state("eth_getTransactionCount", account, block);
    return count.isEmpty() ? Optional.empty() : Optional.of(count.get().counter());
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
      Json block = l1.call("eth_getBlockByNumber", Json.quantity(number), true);
      seen.hasGap |= block.isNull();
      List<Json> all = block.isNull() ? List.of() : block.field("transactions").items();
      for (Json mined : all) {
        try {
          seen.add(mined);
        } catch (JsonException _) {
          seen.hasGap = true;
        }
      }
      for (Json mined : all) {
        if (isOwn(mined)) {
          return Optional.of(new Use(number, mined, Way.OWN));
        }
      }
    }
    return Optional.empty();
  }

  private boolean isOwn(Json mined) throws IOException {
    return mined.field("from").bytes().equals(account.bytes())
        && mined.field("nonce").counter() == nonce;
  }

  private Optional<Use> inLogs(EthereumAddress contract, Hash event, long from, long to)
      throws IOException {
    for (Json log : new Contract(l1, contract).logs(event, from, to)) {
      if (isOfAccount(log, event)) {
        Json mined = l1.call("eth_getTransactionByHash", log.field("transactionHash").text());
        // If the account's code has made the call, the nonce may be a sponsor's.
        if (isOwn(mined) && Call.of(mined).to().equals(Optional.of(contract))) {
          return Optional.of(new Use(log.field("blockNumber").counter(), mined, Way.OWN));
        }
      }
    }
    return Optional.empty();
  }
}
