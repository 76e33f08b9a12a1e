package io.hotshot4j.runtimesim.internal.l1;

import static io.hotshot4j.runtimesim.internal.l1.Revert.require;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.L1Message;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/** MessageQueue.sol. */
abstract class ModelQueue extends ModelContract {
  static final String SIGNATURES =
      "genesis() lightClient() step() window() deployedIn() next() count() age() overdue() exit()"
          + " send(uint64,bytes) read(uint64,uint64) sentAt(uint64)";

  private static final int MAX_DATA = 4096;
  private static final int MAX_READ = 16;
  private static final int MAX_STEP = 1024;
  private static final long MAX_WINDOW = Duration.ofDays(30).toSeconds();
  private static final int INDEX_OUT_OF_BOUNDS = 0x32;

  private record Sent(L1Message message, long block, long time) {}

  final EthereumAddress lightClient;
  final long window;
  long next;

  private final Hash genesis;
  private final long step;
  private final long deployedIn;
  private List<Sent> sent = List.of();

  ModelQueue(Abi in, Execution call) {
    genesis = in.hash();
    lightClient = in.address();
    step = in.uint64();
    window = in.uint64();
    deployedIn = call.block;
    require(step > 0 && step <= MAX_STEP, "InvalidSetting(uint64)", step);
    require(window > 0 && window <= MAX_WINDOW, "InvalidSetting(uint64)", window);
    if (!lightClient.equals(EthereumAddress.ZERO)) {
      Hash followed = call.view(lightClient, Abi.call("genesis()")).hash();
      require(followed.equals(genesis), "WrongGenesis(bytes32,bytes32)", genesis, followed);
    }
  }

  @Override
  Bytes run(String function, Abi in, Execution call) {
    return switch (function) {
      case "genesis" -> Abi.encode(genesis);
      case "lightClient" -> Abi.encode(lightClient);
      case "step" -> Abi.encode(step);
      case "window" -> Abi.encode(window);
      case "deployedIn" -> Abi.encode(deployedIn);
      case "next" -> Abi.encode(next);
      case "count" -> Abi.encode(sent.size());
      case "age" -> Abi.encode(age(call));
      case "overdue" -> Abi.encode(isOverdue(call));
      case "send" -> add(call, call.sender(), in.uint64(), 0, requireData(in.bytes()));
      case "read" -> Abi.encode(read(call, in.uint64(), in.uint64()));
      case "sentAt" -> sentAt(in.uint64());
      default -> throw new AssertionError(function);
    };
  }

  final List<L1Message> messages() {
    return sent.stream().map(Sent::message).toList();
  }

  private Bytes read(Execution call, long first, long until) {
    require(!Abi.isBelow(call.block, until), "BlockNotReached(uint64,uint256)", until, call.block);
    require(until >= deployedIn, "BeforeDeployment(uint64,uint64)", until, deployedIn);
    List<L1Message> found =
        sent.stream()
            .skip(first < 0 ? sent.size() : first)
            .limit(MAX_READ)
            .filter(it -> it.block() <= until)
            .map(Sent::message)
            .toList();
    CanonicalWriter out = new CanonicalWriter(128).u8(found.size());
    found.forEach(it -> out.raw(it.sender()).i64(it.namespace()).i64(it.gwei()).bytes(it.data()));
    return out.toBytes();
  }

  private Bytes sentAt(long index) {
    require(Abi.isBelow(index, sent.size()), "Panic(uint256)", INDEX_OUT_OF_BOUNDS);
    return Abi.encode(sent.get((int) index).block(), sent.get((int) index).time());
  }

  private long age(Execution call) {
    return call.time - oldestUnconfirmedTime().orElse(call.time);
  }

  final OptionalLong oldestUnconfirmedTime() {
    return sent.stream().skip(next).mapToLong(Sent::time).findFirst();
  }

  /** Reverts if the contract has been frozen, which only a bridge with an exit can be. */
  void requireNotFrozen() {}

  final boolean isOverdue(Execution call) {
    return age(call) > window;
  }

  static Bytes requireData(Bytes data) {
    require(
        !data.isEmpty() && data.length() <= MAX_DATA, "InvalidDataLength(uint256)", data.length());
    return data;
  }

  final Bytes add(Execution call, EthereumAddress sender, long namespace, long gwei, Bytes data) {
    requireNotFrozen();
    int index = sent.size();
    L1Message message = new L1Message(index, sender.bytes(), namespace, gwei, data);
    sent = plus(sent, new Sent(message, call.block, call.time));
    call.emit("Sent(uint64,address,uint64,uint64)", 2, index, sender, namespace, gwei);
    return Abi.encode(index);
  }

  /** Reads a position, which starts with its inbox and ends with its next message. */
  static long delivered(Execution call, Bytes position) {
    EthereumAddress followed = Abi.addressAt(position, 0);
    require(followed.equals(call.self), "OtherInbox(address)", followed);
    return Abi.from(position, position.length() - Long.BYTES).toLong();
  }

  /** Records a proven position. */
  final void confirmPosition(Execution call, Bytes position, long height) {
    long delivered = delivered(call, position);
    require(
        !Abi.isBelow(sent.size(), delivered), "NeverSent(uint64,uint64)", delivered, sent.size());
    if (delivered > next) {
      next = delivered;
      call.emit("Confirmed(uint64,uint64)", 0, delivered, height);
    }
  }
}
