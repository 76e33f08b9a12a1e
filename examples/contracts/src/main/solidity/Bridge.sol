// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {HotShotProofs} from "./HotShotProofs.sol";
import {Inbox} from "./Inbox.sol";
import {LightClient} from "./LightClient.sol";
import {SettledBlock} from "./SettledBlock.sol";
import {SignedTransactions} from "./SignedTransactions.sol";

/// Holds the ether behind the coin of an EVM chain on HotShot. It relies on that chain executing every entry of
/// namespace 2, so it is of no use to other networks. It has no owner. See doc/spec/bridges.md.
contract Bridge is Inbox {
    /// A deposit is a whole number of gwei, from 1 to 2^63 - 1.
    error InvalidAmount(uint256 amountWei);
    /// Nobody could spend coins at the zero address or the exit address.
    error InvalidRecipient(address to);
    /// Message 0 has not been confirmed, so the chain is not known to follow this bridge.
    error NotOpen();
    /// A message is overdue: the chain has stopped, or nobody calls `confirm`.
    error Overdue();
    /// The light client's newest state is older than `window`: the chain has stopped, or nobody posts its states.
    error NotSettling();
    /// The block is not above the lowest one that is known to have delivered message 0.
    error BeforeOpening(uint64 height, uint64 openedAt);
    /// The entry is not in namespace 2.
    error WrongNamespace(uint64 given);
    /// The transaction is not sent to the exit address.
    error NotToExit(address to);
    /// The withdrawal has been paid.
    error AlreadyPaid(bytes32 transactionHash);
    /// The recipient's code refused the ether, or the bridge has too little. The withdrawal can be tried again.
    error PaymentFailed(address to, uint256 amountWei);

    /// Transfers in HotShot blocks above this height can be withdrawn.
    event Opened(uint64 height);
    /// A withdrawal has been paid.
    event Withdrawn(bytes32 indexed transactionHash, address indexed to, uint256 amountWei);

    uint64 private constant DEPOSITS = 0;
    uint64 private constant TRANSACTIONS = 2;

    address private immutable _exit;

    /// The lowest confirmed HotShot height at which message 0 had been delivered; 0 while `next` is 0.
    uint64 public openedAt;

    /// Whether the transaction with this Ethereum hash has been paid.
    mapping(bytes32 => bool) public paid;

    /// The ether sent along covers the coins that the chain has already. It mints nothing.
    constructor(bytes32 genesis_, LightClient lightClient_, uint64 step_, uint64 window_)
        payable
        Inbox(genesis_, lightClient_, step_, window_)
    {
        if (address(lightClient_) == address(0)) revert NoLightClient();
        _exit = address(uint160(uint256(keccak256(abi.encodePacked("hotshot4j/exit", block.chainid, address(this))))));
        // Creates the exit account, because later forks can fail a transfer to an empty one. Nobody can spend this gwei.
        _add(address(this), DEPOSITS, 1, abi.encodePacked(_exit));
    }

    /// Locks the ether sent along, and has the chain mint as much for `to`. Returns the message's index.
    function deposit(address to) external payable returns (uint64 index) {
        uint256 amount = msg.value / 1 gwei;
        if (amount == 0 || amount >> 63 != 0 || msg.value % 1 gwei != 0) revert InvalidAmount(msg.value);
        if (to == address(0) || to == _exit) revert InvalidRecipient(to);
        if (next == 0) revert NotOpen();
        if (overdue()) revert Overdue();
        if (lightClient.lagOverEscapeHatchThreshold(window)) revert NotSettling();
        return _add(msg.sender, DEPOSITS, uint64(amount), abi.encodePacked(to));
    }

    /// Pays the value of a settled transfer to the exit address to its signer. Anyone may call this.
    /// @param proof the encoding of the entry's `TransactionProof`
    /// @param entry as HotShot orders it: 8 bytes of namespace, then the signed transaction
    function withdraw(SettledBlock calldata settled, bytes calldata proof, bytes calldata entry) external {
        (uint64 namespace,) = HotShotProofs.transactionOf(proof, entry, _payloadOf(settled));
        if (namespace != TRANSACTIONS) revert WrongNamespace(namespace);
        bytes calldata transaction = entry[8:];
        SignedTransactions.Transfer memory transfer = SignedTransactions.read(transaction);
        if (transfer.to != _exit) revert NotToExit(transfer.to);
        _pay(keccak256(transaction), transfer.from, transfer.value);
    }

    function exit() public view override returns (address) {
        return _exit;
    }

    /// The lowest height counts, or the first caller could void withdrawals by choosing a late header.
    function _confirm(uint64 delivered, uint64 height) internal override {
        if (delivered > 0 && (next == 0 || height < openedAt)) {
            openedAt = height;
            emit Opened(height);
        }
        super._confirm(delivered, height);
    }

    /// The payload commitment of a settled block in which the exit account existed from the start.
    function _payloadOf(SettledBlock calldata settled) private view returns (bytes32) {
        if (next == 0) revert NotOpen();
        (uint64 height, bytes32 commitment) = _prove(settled);
        if (height <= openedAt) revert BeforeOpening(height, openedAt);
        return HotShotProofs.headerOf(commitment, settled.header).payloadCommitment;
    }

    /// Pays a proven withdrawal once. The recipient may have code and call back, so the record comes first.
    function _pay(bytes32 hash, address to, uint256 amount) private {
        if (paid[hash]) revert AlreadyPaid(hash);
        paid[hash] = true;
        emit Withdrawn(hash, to, amount);
        (bool accepted,) = to.call{value: amount}("");
        if (!accepted) revert PaymentFailed(to, amount);
    }
}
