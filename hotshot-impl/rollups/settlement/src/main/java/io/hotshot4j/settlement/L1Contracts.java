package io.hotshot4j.settlement;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.ethereum.L1Connection;
import io.hotshot4j.ethereum.PaymentOptions;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.ContractFlag;
import io.hotshot4j.ethereum.internal.l1.CreationGas;
import io.hotshot4j.ethereum.internal.l1.Deposit;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.L1Header;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.ethereum.internal.l1.ParentChain;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.PaymentRunner;
import io.hotshot4j.ethereum.internal.l1.Receipts;
import io.hotshot4j.ethereum.internal.l1.Reverts;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.L1Block;
import io.hotshot4j.l1.L1Bridge;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.settlement.internal.l1.AcceptedState;
import io.hotshot4j.settlement.internal.l1.BridgeCreation;
import io.hotshot4j.settlement.internal.l1.BridgeDeployment;
import io.hotshot4j.settlement.internal.l1.BridgeKind;
import io.hotshot4j.settlement.internal.l1.BridgeOpening;
import io.hotshot4j.settlement.internal.l1.ContractCode;
import io.hotshot4j.settlement.internal.l1.Deposits;
import io.hotshot4j.settlement.internal.l1.EvmDeposits;
import io.hotshot4j.settlement.internal.l1.HttpCertificates;
import io.hotshot4j.settlement.internal.l1.InboxContract;
import io.hotshot4j.settlement.internal.l1.LightClientContract;
import io.hotshot4j.settlement.internal.l1.SealedUrls;
import io.hotshot4j.settlement.internal.l1.SettledBlock;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Deploys and calls a network's contracts on Ethereum (L1) from outside a node: its light client,
 * its inbox (a queue of messages from L1), and the bridge of an EVM chain. Addresses are {@code 0x}
 * and 40 hexadecimal digits.
 *
 * <p>Requests are retried, and fail over among the providers. A method that pays waits until its
 * transactions are mined, or for a deposit or withdrawal until they are final, and names their
 * hashes if it fails after sending. Repeating the failed call on the same object resumes it. It
 * pays at most 500 gwei for gas and writes no file, unless it has other {@link PaymentOptions}.
 * Logs and errors contain neither the payer's secret nor more of a URL than its host and port. Not
 * thread-safe.
 */
public final class L1Contracts implements AutoCloseable {

  private final L1Client l1;
  private final Optional<Sender> sender;
  private final Map<String, SealedUrls> tables = new HashMap<>();
  private final EvmDeposits deposits = new EvmDeposits();

  private L1Contracts(L1Client l1, Optional<Sender> sender) {
    this.l1 = l1;
    this.sender = sender;
  }

  /** Returns a read-only client for the L1 contracts. It sends no request. */
  public static L1Contracts connect(List<URI> providers) {
    return new L1Contracts(L1Client.open(providers), Optional.empty());
  }

  /** Like {@link #connect(List)}, over a shared connection. */
  public static L1Contracts connect(L1Connection l1) {
    return new L1Contracts(L1Client.borrow(l1), Optional.empty());
  }

  /**
   * Returns a client that pays for its L1 transactions from an account. It sends no request.
   *
   * @param payer a private key in hex, or a mnemonic, whose first account is used
   * @param notices receives lines for the user, with each transaction's hash before it is awaited
   */
  public static L1Contracts connect(List<URI> providers, String payer, Consumer<String> notices) {
    return paying(Payer.of(payer), L1Client.open(providers), notices, PaymentOptions.defaults());
  }

  /** Like {@link #connect(List, String, Consumer)}, over a shared connection. */
  public static L1Contracts connect(L1Connection l1, String payer, Consumer<String> notices) {
    return connect(l1, payer, notices, PaymentOptions.defaults());
  }

  /**
   * Like {@link #connect(List, String, Consumer)}, with options such as a file that records
   * payments across crashes, or another limit on the gas price.
   */
  public static L1Contracts connect(
      List<URI> providers, String payer, Consumer<String> notices, PaymentOptions options) {
    return paying(Payer.of(payer), L1Client.open(providers), notices, options);
  }

  /** Like {@link #connect(List, String, Consumer, PaymentOptions)}, over a shared connection. */
  public static L1Contracts connect(
      L1Connection l1, String payer, Consumer<String> notices, PaymentOptions options) {
    return paying(Payer.of(payer), L1Client.borrow(l1), notices, options);
  }

  private static L1Contracts paying(
      Payer account, L1Client l1, Consumer<String> notices, PaymentOptions options) {
    return new L1Contracts(l1, Optional.of(Sender.wallet(l1, account, notices, options)));
  }

  /**
   * Returns the connection to L1, which other objects can share until the object that opened it is
   * closed.
   */
  public L1Connection connection() {
    return l1;
  }

  /** Returns the address of the account that pays. */
  public String payer() throws IOException {
    return sender().address().toString();
  }

  /** Deploys a contract from its creation code and arguments, and returns its address. */
  public String deploy(Bytes creation) throws IOException, InterruptedException {
    return deploy("the contract", creation);
  }

  private String deploy(String contract, Bytes creation) throws IOException, InterruptedException {
    ParentChain.requireEvm(l1);
    return sender()
        .pay(payment -> {
          try {
            return payment.create(creation, BigInteger.ZERO).toString();
          } catch (IOException e) {
            throw CreationGas.explain(contract, e);
          }
        });
  }

  /**
   * Deploys a light client contract that starts with the committee {@code first}, and so trusts no
   * earlier one. Returns its address.
   *
   * @param nodes API URLs of nodes, which are asked for the committee of an epoch after the first
   * @throws IllegalArgumentException if too few of the members have Ethereum addresses
   */
  public String deployLightClient(Membership first, List<URI> nodes)
      throws IOException, InterruptedException {
    try (HttpCertificates network = new HttpCertificates(first.genesis(), () -> nodes)) {
      return deployLightClient(first, network.committee(first));
    }
  }

  String deployLightClient(Membership first, Hash committee)
      throws IOException, InterruptedException {
    ParentChain.requireNamedBy(l1, first.genesis());
    return deploy(
        "LightClient", ContractCode.lightClient(first.genesis().hash(), first.epoch(), committee));
  }

  /**
   * Deploys an inbox contract, which queues messages from L1 to the chain, and returns its address.
   *
   * @param lightClient the light client against which the delivery of messages can be confirmed on
   *     L1, if any
   * @param step members read up to L1 blocks whose numbers are multiples of this, 1 to 1,024
   */
  public String deployInbox(Hash genesis, Optional<String> lightClient, long step)
      throws IOException, InterruptedException {
    MessageQueue.requireStep(step);
    EthereumAddress confirming =
        lightClient.map(EthereumAddress::parse).orElse(EthereumAddress.ZERO);
    ParentChain.requireFollowable(l1);
    return deploy("Inbox", InboxContract.inbox(genesis, confirming, step, MessageQueue.WINDOW));
  }

  /**
   * Computes the addresses and settings of an EVM chain's bridge, which may exist already, and
   * checks that the members would accept it. It pays nothing. The caller must check that the chain
   * reads no inbox contract yet, and has no code at the bridge's exit address, to which withdrawals
   * are sent.
   *
   * @param epochs the chain's members, from the first epoch to the current one
   * @param height gives the height of the chain's latest block
   * @param nodes as for {@link #deployLightClient}
   * @param first the light client's first epoch; empty for the current one, which is refused if the
   *     bridge of an earlier one has funds
   * @param step as for {@link #deployInbox}
   * @param window how long a message may be unconfirmed before deposits are refused, 1 s to 30 days
   * @param funding as for {@link #deployBridge}; an earlier version of the bridge that already
   *     holds all of it is used instead of a new one
   * @param warnings is told of an earlier version that holds ether
   */
  public L1Bridge planBridge(
      List<Membership> epochs,
      LongSupplier height,
      List<URI> nodes,
      Optional<Epoch> first,
      long step,
      Duration window,
      BigInteger funding,
      Consumer<String> warnings)
      throws IOException {
    MessageQueue.requireStep(step);
    MessageQueue.requireWindow(window);
    ParentChain.requireNamedBy(l1, epochs.getFirst().genesis());
    BridgeCreation contracts =
        BridgeDeployment.plan(l1, epochs, height, nodes, first, step, window, funding, warnings);
    EthereumAddress bridge = contracts.bridge();
    EthereumAddress exit = InboxContract.exitOf(l1.call("eth_chainId").counter(), bridge);
    return new L1Bridge(
        bridge.bytes(), exit.bytes(), contracts.lightClient().bytes(), step, window, false);
  }

  /**
   * Returns the wei to allow for the fees of {@link #deployBridge}, at twice the current gas price.
   *
   * @param other the creation code of a contract that is deployed with it; may be empty
   */
  public BigInteger estimateFees(L1Bridge plan, Bytes other) throws IOException {
    return l1.call("eth_gasPrice")
        .quantity()
        .multiply(BridgeDeployment.gas(l1, plan, other))
        .shiftLeft(1);
  }

  /**
   * Deploys and funds the bridge that {@link #planBridge} has returned, with its light client. It
   * pays only for what is missing, so it is safe to repeat. It refuses a bridge that {@linkplain
   * #isOpen has opened}.
   *
   * @param first the members of the light client's first epoch
   * @param funding the wei that the bridge must hold to cover the chain's coins
   */
  public void deployBridge(L1Bridge plan, Membership first, BigInteger funding)
      throws IOException, InterruptedException {
    BridgeCreation contracts =
        BridgeKind.EVM
            .startingWith(first, plan.step(), plan.window())
            .versionAt(plan.address())
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "the bridge was not planned for these members of epoch " + first.epoch()));
    ParentChain.requireNamedBy(l1, first.genesis());
    BridgeDeployment.requireUnopened(l1, contracts.bridge());
    sender()
        .pay(payment -> {
          contracts.create(payment);
          BigInteger balance = l1.balance(contracts.bridge().toString());
          if (balance.compareTo(funding) < 0) {
            contracts.fund(payment, balance, funding.subtract(balance));
          }
          return plan;
        });
  }

  /**
   * Returns the API URLs that members have registered in a network's {@link StakeTable} contract.
   * They come from its recent snapshots, the latest first.
   */
  public List<String> memberUrls(String table, Hash genesis) throws IOException {
    return tables
        .computeIfAbsent(
            table + genesis, _ -> new SealedUrls(l1, EthereumAddress.parse(table), genesis))
        .read();
  }

  /**
   * Returns the address on the EVM chain to which users transfer ether to withdraw it through a
   * bridge; empty if the contract is an inbox and not a bridge.
   */
  public Optional<String> exit(String inbox) throws IOException {
    return queue(inbox).exit().map(EthereumAddress::toString);
  }

  /**
   * Sends a message of 1 to 4,096 bytes to the chain through an inbox contract, and returns the
   * transaction's hash.
   */
  public Hash send(String inbox, long namespace, Bytes data)
      throws IOException, InterruptedException {
    return sender().pay(transaction(inbox, InboxContract.send(namespace, data)));
  }

  /**
   * Returns whether the chain's bridge has opened, that is, has received its first proof of a
   * delivered message. Withdrawals need that. Deposits also depend on {@link #whyClosed}.
   *
   * @param position how far the chain has read the bridge, from a node that you trust
   * @param finalized whether the opening must be final, as it should be before a withdrawal
   * @throws IOException also if this L1 lacks the position's block
   */
  public boolean isOpen(L1Position position, boolean finalized) throws IOException {
    // Check that this is the chain's L1: a contract can have the same address on every L1.
    L1Block reached = position.block();
    l1.fromOne(provider -> {
      Hash found = L1Header.read(provider, reached.number()).hash();
      L1Header.requireSame(reached.number(), reached.hash(), found);
      return found;
    });
    Contract bridge = new Contract(l1, new EthereumAddress(position.inbox()));
    return finalized ? BridgeOpening.isFinal(bridge) : BridgeOpening.isOpen(bridge, "latest");
  }

  /**
   * Makes {@link #deposit} and {@link #whyClosed} require that one of these nodes is ready. L1
   * alone shows a halted chain only after the bridge's window. Returns this object.
   *
   * @param nodes API URLs of the chain's nodes
   */
  public L1Contracts checkNodes(List<URI> nodes) {
    deposits.ask(nodes);
    return this;
  }

  /**
   * Allows {@link #deposit} for an address that is a contract on L1. The coins are lost unless the
   * EVM chain has, or will have, your contract at the same address. Returns this object.
   */
  public L1Contracts allowContractRecipient(String address) {
    deposits.allow(EthereumAddress.parse(address));
    return this;
  }

  /**
   * Returns why {@link #deposit} is not possible now, or empty if it is. Either the bridge has not
   * {@linkplain #isOpen opened}, or its time limit (window) has passed for confirming a message or,
   * by L1's clock, since the chain's newest state on L1, or no {@linkplain #checkNodes node} is
   * ready.
   */
  public Optional<String> whyClosed(String bridge) throws IOException {
    InboxContract queue = requireBridge(bridge);
    if (queue.next() == 0) {
      return Optional.of("the bridge has not opened: its first message is not confirmed yet");
    }
    return queue.isOverdue()
        ? Optional.of(
            "the bridge is closed: a message is overdue, so the chain has stopped or nobody confirms")
        : Deposits.whyStale(queue).or(deposits::whyHalted);
  }

  /**
   * Deposits ether into a bridge that {@linkplain #isOpen has opened}, and returns the
   * transaction's hash once L1 has finalized it.
   *
   * @param to the recipient on the EVM chain
   * @param wei a whole number of gwei
   * @throws IOException also if the bridge is {@linkplain #whyClosed closed}, or if the recipient
   *     is reserved, is one of the chain's contracts on L1, or is another {@linkplain
   *     #allowContractRecipient contract} there
   */
  public Hash deposit(String bridge, String to, BigInteger wei)
      throws IOException, InterruptedException {
    return sendDeposit(bridge, to, wei, "");
  }

  /**
   * Like {@link #deposit(String, String, BigInteger)}, but all calls with one id make one deposit,
   * also after a success or a crash.
   *
   * @param id 1 to 256 characters, such as an order's number. It is not sent to L1
   * @throws IllegalArgumentException also if the id has been used with other arguments
   * @throws IllegalStateException if there is no {@linkplain PaymentOptions#withJournal journal}
   */
  public Hash deposit(String bridge, String to, BigInteger wei, String id)
      throws IOException, InterruptedException {
    return sendDeposit(bridge, to, wei, PaymentRunner.requireId(id));
  }

  private Hash sendDeposit(String bridge, String to, BigInteger wei, String id)
      throws IOException, InterruptedException {
    if (wei.signum() <= 0) {
      throw new IllegalArgumentException("a deposit must be at least 1 gwei, not " + wei + " wei");
    }
    EthereumAddress recipient = EthereumAddress.parse(to);
    Bytes call = InboxContract.deposit(recipient);
    return sender()
        .payFinally(
            id,
            payment -> {
              InboxContract queue = requireBridge(bridge);
              Deposit deposit = new Deposit(queue, call, wei, recipient.bytes());
              Deposit.Made made =
                  Deposits.send(payment, deposit, () -> deposits.requireSafe(queue, recipient));
              return made.transaction().isPresent()
                  ? made.transaction().get()
                  : deposit.queue().transactionOf(made.index());
            });
  }

  /**
   * Returns the position in the inbox's queue just after the message or deposit that an L1
   * transaction has sent. The chain has delivered that message once its own {@link L1Position#next}
   * is as high.
   *
   * @param finalized whether its block must be final; until then, a reorganization can change it
   * @throws IOException also if the transaction is not mined yet, or not final although it must be
   * @throws IllegalArgumentException if it has sent nothing to this inbox
   */
  public L1Position positionAfter(String inbox, Hash transaction, boolean finalized)
      throws IOException {
    // Read finality before the receipt, so that a receipt at or below that block is final.
    long reached = finalized ? l1.finalized() : Long.MAX_VALUE;
    Json receipt = l1.call("eth_getTransactionReceipt", transaction.toString());
    if (receipt.isNull() || receipt.field("blockNumber").isNull()) {
      throw new IOException(
          l1.call("eth_getTransactionByHash", transaction.toString()).isNull()
              ? "the provider does not know the transaction. Check the hash; if a reorganization"
                  + " has removed it, the ether is still in the payer's account"
              : "the transaction is pending");
    }
    InboxContract queue = queue(inbox);
    long index;
    try {
      index = queue.indexIn(receipt);
    } catch (JsonException malformed) {
      throw malformed;
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "the transaction has deposited nothing into %s, and sent it no message; check both"
              .formatted(inbox),
          e);
    }
    long number = receipt.field("blockNumber").counter();
    if (reached < number) {
      throw new IOException(
          "the transaction is in block %d, and L1 has finalized block %d"
              .formatted(number, reached));
    }
    if (!Receipts.isCanonical(l1, receipt)) {
      throw new IOException(
          ("the provider's receipt is of a block %d that a reorganization has removed; if that"
                  + " lasts, use another provider")
              .formatted(number));
    }
    L1Header block = L1Header.read(l1, number);
    L1Block mined = new L1Block(number, block.hash(), block.timeSeconds());
    return new L1Position(queue.address().bytes(), mined, index + 1);
  }

  /**
   * Returns the height of the newest state in the light client that a bridge or an {@code
   * ExecutionBlocks} contract uses; 0 if it has none.
   *
   * @param l1Block the number of a recent L1 block, so that all steps of a proof see one state
   */
  public long settledHeight(String contract, Hash genesis, long l1Block) throws IOException {
    LightClientContract lightClient =
        LightClientContract.usedBy(l1, EthereumAddress.parse(contract));
    lightClient.requireGenesis(genesis);
    return lightClient.newest(Json.quantity(l1Block)).map(it -> it.height()).orElse(0L);
  }

  /**
   * Simulates the call with which an {@code ExecutionBlocks} contract verifies that a HotShot
   * block, at or below the light client's height, commits to an EVM block's hash. Returns the call
   * data, and pays nothing.
   *
   * @param top the block at the {@link #settledHeight} in {@code l1Block}
   * @param path the encoded {@code BlockProof} that {@code block} is below it; empty if they are
   *     equal
   */
  public Bytes proveExecution(
      String contract, long l1Block, Block top, Block block, Bytes path, Hash hash)
      throws IOException {
    Bytes call =
        settled(contract, l1Block, top, block, path)
            .write(new AbiWriter().word(hash))
            .call("prove(bytes32," + LightClientContract.STATE + ",uint256,bytes,bytes,bytes)");
    try {
      Bytes height = new AbiWriter().number(block.height().value()).toBytes();
      if (!simulate(contract, call, l1Block).bytes().equals(height)) {
        throw new IOException(contract + " did not return the block's height; check its address");
      }
      return call;
    } catch (RpcErrorException e) {
      if (Reverts.name(e).equals("WrongBlockHash")) {
        throw new IOException(
            "the contract refuses the hash %s: HotShot block %s commits to %s"
                .formatted(hash, block.height(), block.header().stateCommitment()),
            e);
      }
      throw refusal(e);
    }
  }

  /**
   * Simulates a withdrawal from a bridge, like {@link #proveExecution}, and returns the call data
   * for {@link #withdraw}. The call proves a transfer to the bridge's {@link #exit} address.
   *
   * @param entry the transfer in the block's payload
   * @param proof its encoded {@code TransactionProof}
   * @throws IllegalStateException if the bridge refuses to pay although the proof is valid
   */
  public Bytes proveTransfer(
      String bridge,
      long l1Block,
      Block top,
      Block block,
      Bytes path,
      Transaction entry,
      Bytes proof)
      throws IOException {
    Bytes claim = InboxContract.withdraw(settled(bridge, l1Block, top, block, path), proof, entry);
    try {
      simulate(bridge, claim, l1Block);
      return claim;
    } catch (RpcErrorException e) {
      if (Set.of("NotOpen", "BeforeOpening", "PaymentFailed", "UnsupportedType")
          .contains(Reverts.name(e))) {
        throw new IllegalStateException(Reverts.explain(e).orElseThrow(), e);
      }
      throw refusal(e);
    }
  }

  /**
   * Sends a withdrawal claim from {@link #proveTransfer} to a bridge, which pays the transfer's
   * signer. Returns the L1 transaction's hash once that is final.
   */
  public Hash withdraw(String bridge, Bytes claim) throws IOException, InterruptedException {
    return sender().payFinally("", transaction(bridge, claim));
  }

  /**
   * Returns whether a bridge has paid out the withdrawal whose transfer on the EVM chain has this
   * transaction hash, in a block that L1 has finalized.
   */
  public boolean isPaid(String bridge, Hash transfer) throws IOException {
    return isPaid(bridge, transfer, true);
  }

  /**
   * Like {@link #isPaid(String, Hash)}.
   *
   * @param finalized false to count a payment that a reorganization can still remove
   */
  public boolean isPaid(String bridge, Hash transfer, boolean finalized) throws IOException {
    ContractFlag paid = queue(bridge).paid(transfer);
    return finalized ? paid.isSetFinally() : paid.isSet();
  }

  /** Closes the connections. A transaction that has been sent may still be mined. */
  @Override
  public void close() {
    l1.close();
  }

  private SettledBlock settled(String contract, long l1Block, Block top, Block block, Bytes path)
      throws IOException {
    EthereumAddress lightClient =
        LightClientContract.usedBy(l1, EthereumAddress.parse(contract)).address();
    Hash genesis = new Contract(l1, lightClient).hash("genesis()");
    AcceptedState accepted =
        AcceptedState.read(l1, lightClient, genesis, l1Block)
            .orElseThrow(() -> new IOException("the light client has no state yet"));
    return new SettledBlock(accepted.state(top), accepted.slot(), block, path);
  }

  private Json simulate(String contract, Bytes call, long l1Block) throws IOException {
    return l1.call(
        "eth_call",
        Map.of("to", EthereumAddress.parse(contract).toString(), "data", "0x" + call.toHex()),
        Json.quantity(l1Block));
  }

  private static IOException refusal(RpcErrorException error) {
    return Reverts.explain(error)
        .map(why -> new IOException("the contract did not accept the proof: " + why, error))
        .orElse(error);
  }

  private Sender.Job<Hash> transaction(String inbox, Bytes call) throws IOException {
    InboxContract queue = queue(inbox);
    queue.exit(); // Check the contract first: an address without it would accept the call.
    return payment -> payment.send(queue.address(), call).field("transactionHash").hash();
  }

  private InboxContract requireBridge(String address) throws IOException {
    InboxContract queue = queue(address);
    if (queue.exit().isEmpty()) {
      throw new IOException(queue.address() + " is an inbox, not a bridge; check the address");
    }
    return queue;
  }

  private InboxContract queue(String address) {
    return new InboxContract(l1, EthereumAddress.parse(address));
  }

  private Sender sender() {
    return sender.orElseThrow(
        () -> new IllegalStateException("these contracts were connected without a payer"));
  }
}
