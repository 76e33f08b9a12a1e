package io.hotshot4j.runtimesim.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The transactions that wait for a block. It refuses and replaces them as Geth does. */
final class Pool {
  /** A transaction. One that is not signed has no nonce and pays no fee. */
  record Entry(Hash hash, Message message, Optional<EthereumTransaction> signed) {
    boolean has(EthereumAddress sender, long nonce) {
      return message.from().equals(sender) && signed.filter(it -> it.nonce() == nonce).isPresent();
    }
  }

  final List<Entry> entries = new ArrayList<>();

  Hash add(Bytes raw, Ledger ledger) throws RpcErrorException {
    Hash hash = Keccak.hash(raw);
    refuseIf(find(hash).isPresent(), "already known");
    SignedTransaction signed = decode(raw);
    EthereumTransaction it = signed.transaction();
    EthereumAddress sender = signed.sender();
    refuseIf(it.chainId() != ModelL1.CHAIN_ID, "invalid sender");
    refuseIf(
        it.maxPriorityFee().compareTo(it.maxFee()) > 0,
        "max priority fee per gas higher than max fee per gas");
    refuseIf(it.nonce() < ledger.nonce(sender), "nonce too low");
    refuseIf(it.upfrontCost().compareTo(ledger.balance(sender)) > 0, BackEnd.NO_FUNDS);
    Optional<Entry> rival = find(sender, it.nonce());
    if (rival.isPresent()) {
      EthereumTransaction old = rival.get().signed().orElseThrow();
      refuseIf(
          !outbids(it.maxFee(), old.maxFee())
              || !outbids(it.maxPriorityFee(), old.maxPriorityFee()),
          "replacement transaction underpriced");
      entries.remove(rival.get());
    }
    entries.add(
        new Entry(hash, new Message(sender, it.to(), it.data(), it.value()), Optional.of(it)));
    return hash;
  }

  static SignedTransaction decode(Bytes raw) throws RpcErrorException {
    try {
      return SignedTransaction.decode(raw);
    } catch (DecodeException e) {
      throw BackEnd.error(String.valueOf(e.getMessage()));
    }
  }

  private static boolean outbids(BigInteger fee, BigInteger old) {
    return fee.compareTo(old.add(old.divide(BigInteger.TEN).max(BigInteger.ONE))) >= 0;
  }

  private static void refuseIf(boolean condition, String reason) throws RpcErrorException {
    if (condition) {
      throw BackEnd.error(reason);
    }
  }

  Optional<Entry> find(Hash hash) {
    return entries.stream().filter(it -> it.hash().equals(hash)).findFirst();
  }

  private Optional<Entry> find(EthereumAddress sender, long nonce) {
    return entries.stream().filter(it -> it.has(sender, nonce)).findFirst();
  }

  /** Returns an account's first nonce that is neither mined nor waiting. */
  long nextNonce(EthereumAddress sender, Ledger ledger) {
    long nonce = ledger.nonce(sender);
    while (find(sender, nonce).isPresent()) {
      nonce++;
    }
    return nonce;
  }
}
