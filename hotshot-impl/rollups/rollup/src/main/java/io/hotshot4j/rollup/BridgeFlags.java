package io.hotshot4j.rollup;

import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.ContractFlag;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.Claim;

/** The records with which a {@code StateBridge} keeps from doing something twice. */
record BridgeFlags(Contract bridge) {
  ContractFlag paid(Claim claim) {
    AbiWriter index = new AbiWriter().number(claim.withdrawal().index());
    return new ContractFlag(bridge, "paid(uint64)", index, "Claimed(uint64,address,uint64)");
  }

  ContractFlag frozen() {
    return new ContractFlag(bridge, "isFrozen()", new AbiWriter(), "Froze(uint64)");
  }

  ContractFlag refunded(long message) {
    AbiWriter index = new AbiWriter().number(message);
    return new ContractFlag(bridge, "refunded(uint64)", index, "Refunded(uint64,address,uint64)");
  }

  ContractFlag escaped(EthereumAddress owner) {
    AbiWriter address = new AbiWriter().address(owner);
    return new ContractFlag(bridge, "escaped(address)", address, "Escaped(address,address,uint64)");
  }
}
