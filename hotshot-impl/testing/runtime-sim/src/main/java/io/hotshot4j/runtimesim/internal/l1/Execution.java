package io.hotshot4j.runtimesim.internal.l1;

import static io.hotshot4j.runtimesim.internal.l1.Revert.require;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.settlement.internal.l1.BridgeCreation;
import java.math.BigInteger;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs one message in a block. After a {@link Revert}, its ledger and logs are void. */
final class Execution {
  /** An event, whose first arguments are indexed. */
  record Log(EthereumAddress address, String event, int indexed, List<Object> arguments) {}

  private static final EthereumAddress SHA_256 = EthereumAddress.parse("0x%040x".formatted(2));

  // The precompiles from BLAKE2 to the last of BLS12-381 refuse an empty input.
  private static final EthereumAddress FIRST_STRICT = EthereumAddress.parse("0x%040x".formatted(9));
  private static final EthereumAddress LAST_STRICT = EthereumAddress.parse("0x%040x".formatted(17));

  final Evm evm;
  final long block;
  final long time;
  final List<Log> logs = new ArrayList<>();
  Ledger ledger;
  EthereumAddress self = EthereumAddress.ZERO;

  private final Message message;

  Execution(Evm evm, Ledger ledger, long block, long time, Message message) {
    this.evm = evm;
    this.ledger = ledger;
    this.block = block;
    this.time = time;
    this.message = message;
  }

  EthereumAddress sender() {
    return message.from();
  }

  BigInteger wei() {
    return message.wei();
  }

  /** Returns the output. */
  Bytes run() {
    require(ledger.balance(sender()).compareTo(wei()) >= 0);
    if (message.to().isEmpty()) {
      return create(sender().created(ledger.nonce(sender())), message.data());
    }
    self = message.to().get();
    if (self.equals(BridgeCreation.PROXY)) {
      return createByProxy();
    }
    ledger = ledger.transfer(sender(), self, wei());
    ModelContract found = ledger.contract(self);
    if (found == null) {
      require(self.compareTo(FIRST_STRICT) < 0 || self.compareTo(LAST_STRICT) > 0);
      return Bytes.EMPTY;
    }
    String function = found.functions().getOrDefault(message.selector(), "");
    require(!function.isEmpty() && (wei().signum() == 0 || found.isPayable(function)));
    ModelContract contract = found.copy();
    ledger = ledger.with(self, contract);
    return contract.run(
        function, new Abi(Abi.from(message.data(), message.selector().length())), this);
  }

  private Bytes createByProxy() {
    Hash salt = new Abi(message.data()).hash();
    Bytes code = Abi.from(message.data(), Abi.WORD);
    CanonicalWriter preimage = new CanonicalWriter(128).u8(0xff).raw(self.bytes()).hash(salt);
    Hash hash = Keccak.hash(preimage.hash(Keccak.hash(code)).toBytes());
    try {
      create(Contract.addressAt(Abi.encode(hash), 0), code);
    } catch (Revert _) {
      throw new Revert(); // The proxy drops the reason.
    }
    return self.bytes();
  }

  private Bytes create(EthereumAddress address, Bytes code) {
    require(ledger.contract(address) == null && wei().signum() == 0);
    self = address;
    ModelContract contract = evm.construct(code, this);
    ledger = ledger.with(address, contract);
    return contract.code();
  }

  /** Calls a view function of another contract. */
  Abi view(EthereumAddress contract, Bytes data) {
    if (contract.equals(SHA_256)) {
      try {
        return new Abi(Bytes.wrap(MessageDigest.getInstance("SHA-256").digest(data.toByteArray())));
      } catch (NoSuchAlgorithmException e) {
        throw new IllegalStateException(e);
      }
    }
    require(ledger.contract(contract) != null);
    return new Abi(inner(contract, data, BigInteger.ZERO).run());
  }

  /** Sends the contract's ether, and returns whether that succeeded. */
  boolean pay(EthereumAddress to, BigInteger wei) {
    Execution payment = inner(to, Bytes.EMPTY, wei);
    try {
      payment.run();
    } catch (Revert _) {
      return false;
    }
    ledger = payment.ledger;
    return true;
  }

  private Execution inner(EthereumAddress to, Bytes data, BigInteger wei) {
    return new Execution(evm, ledger, block, time, new Message(self, Optional.of(to), data, wei));
  }

  void emit(String event, int indexed, Object... arguments) {
    logs.add(new Log(self, event, indexed, List.of(arguments)));
  }
}
