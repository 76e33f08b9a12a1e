// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {FinalizedState} from "./FinalizedState.sol";
import {LightClient} from "./LightClient.sol";
import {MerklePaths} from "./MerklePaths.sol";
import {MessageQueue} from "./MessageQueue.sol";
import {StateProofs} from "./StateProofs.sol";

/// Holds the ether of a replicated state machine: queues its deposits, and pays the withdrawals in its settled states.
/// It has no owner. It never reads a header, because a leader chooses the first bytes of a state machine's header.
/// See doc/spec/bridges.md#the-bridge-of-a-state-machine.
contract StateBridge is MessageQueue {
    /// The bridge was meant for an L1 with another chain id.
    error WrongChain(uint256 given, uint256 actual);
    /// A deposit is a positive number of whole gwei, and must keep the balance below 2^63 gwei.
    error InvalidAmount(uint256 amountWei);
    /// Nothing has been confirmed, so the chain is not known to follow this bridge.
    error NotOpen();
    /// A message is overdue: the chain has stopped, or nobody calls `confirm`.
    error Overdue();
    /// The library's entry in this key space has a format that this contract does not know.
    error UnknownFormat(uint8 space);
    /// No state with exactly this many withdrawals has been confirmed.
    error UnknownRoot(uint64 count);
    /// The path does not lead from the withdrawal to the root.
    error NotWithdrawn();
    /// The withdrawal has been paid.
    error AlreadyClaimed(uint64 index);
    /// The recipient's code refused the ether, or the bridge has too little. The claim can be tried again.
    error PaymentFailed(address to, uint256 amountWei);

    /// The chain follows this bridge from this HotShot height or an earlier one, so deposits are accepted.
    event Opened(uint64 height);
    /// The withdrawals below `count` can be claimed with a path to this root.
    event RootStored(uint64 indexed count, bytes32 root);
    /// A withdrawal has been paid.
    event Claimed(uint64 indexed index, address indexed to, uint64 amountGwei);

    uint64 private constant DEPOSITS = 0;

    // inbox (20) | L1 number i64 | L1 hash | L1 time i64 | next i64
    uint8 private constant POSITION_SPACE = 5;
    uint256 private constant POSITION = 76;

    // held i64 | count i64 | root
    uint8 private constant ACCOUNT_SPACE = 7;
    uint256 private constant ACCOUNT = 48;

    // index i64 | recipient (20) | gwei i64 | message i64
    uint256 private constant WITHDRAWAL = 44;

    /// The chain id of the L1 on which this bridge was created. As an argument, it makes the address unique among L1s.
    uint256 public immutable chainId;

    /// Whether a settled state has shown that the chain follows this bridge.
    bool public isOpen;
    /// The highest number of withdrawals that has been confirmed.
    uint64 public withdrawals;
    /// The root over the first `count` withdrawals, or zero unless a state with that many has been confirmed.
    mapping(uint64 count => bytes32) public roots;

    /// A bit for each withdrawal, so that most claims need no new storage slot.
    mapping(uint64 word => uint256) private _paid;

    constructor(bytes32 genesis_, LightClient lightClient_, uint64 step_, uint64 window_, uint256 chainId_)
        MessageQueue(genesis_, lightClient_, step_, window_)
    {
        if (address(lightClient_) == address(0)) revert NoLightClient();
        if (chainId_ != block.chainid) revert WrongChain(chainId_, block.chainid);
        chainId = chainId_;
    }

    /// Locks the ether sent along, and adds a message from the caller with that amount. Returns the message's index.
    /// If the machine fails to handle the message, the caller can claim the ether back.
    function deposit(bytes calldata data) external payable returns (uint64 index) {
        // The balance includes this deposit, so the amount fits into 63 bits too.
        if (msg.value == 0 || msg.value % 1 gwei != 0 || address(this).balance / 1 gwei >> 63 != 0) {
            revert InvalidAmount(msg.value);
        }
        if (data.length == 0 || data.length > MAX_DATA) revert InvalidDataLength(data.length);
        if (!isOpen) revert NotOpen();
        if (overdue()) revert Overdue();
        return _add(msg.sender, DEPOSITS, uint64(msg.value / 1 gwei), data);
    }

    /// Records what a settled state has delivered and withdrawn. An older state lowers nothing. Anyone may call this.
    /// @param slot of the state in the light client's history, from the event `Finalized`
    /// @param position the encoding of the `StateProof` for the library's key 5
    /// @param account the same for key 7, which is absent before the first deposit
    function confirm(FinalizedState calldata state, uint256 slot, bytes calldata position, bytes calldata account)
        external
    {
        bytes32 commitment = StateProofs.commitmentOf(lightClient, state, slot);
        _confirmPosition(_entry(commitment, POSITION_SPACE, POSITION, position), state.height);
        _confirmAccount(_entry(commitment, ACCOUNT_SPACE, ACCOUNT, account));
    }

    /// Pays a withdrawal or a refund to its recipient, once. Anyone may call this.
    /// @param withdrawal its encoding
    /// @param count a number of withdrawals that is in `roots`
    /// @param path the withdrawal's audit path to that root, 32 bytes for each hash
    function claim(bytes calldata withdrawal, uint64 count, bytes calldata path) external {
        bytes32 root = roots[count];
        if (root == 0) revert UnknownRoot(count);
        if (withdrawal.length != WITHDRAWAL || path.length % 32 != 0) revert NotWithdrawn();
        uint64 index = uint64(bytes8(withdrawal[0:8]));
        bytes32 commitment = sha256(abi.encodePacked("hotshot4j/withdrawal", uint8(0), withdrawal));
        bytes32 leaf = sha256(abi.encodePacked(uint8(0), commitment));
        if (!MerklePaths.leadsTo(root, leaf, index, count, path)) revert NotWithdrawn();
        _pay(index, address(bytes20(withdrawal[8:28])), uint64(bytes8(withdrawal[28:36])));
    }

    /// Whether the withdrawal with this index has been paid.
    function paid(uint64 index) public view returns (bool) {
        return _paid[index / 256] >> (index % 256) & 1 != 0;
    }

    /// The contract's own address, which tells members that it is a bridge.
    function exit() public view override returns (address) {
        return address(this);
    }

    /// Returns the proven value of a one-byte key of the library, or no bytes if it is absent.
    function _entry(bytes32 commitment, uint8 space, uint256 length, bytes calldata proof)
        private
        pure
        returns (bytes memory)
    {
        StateProofs.Entry memory entry = StateProofs.verifyInSpace(commitment, space, "", proof);
        if (entry.present && entry.value.length != length) revert UnknownFormat(space);
        return entry.value;
    }

    function _confirmPosition(bytes memory position, uint64 height) private {
        if (position.length == 0) revert NoPosition();
        address followed = address(bytes20(position));
        if (followed != address(this)) revert OtherInbox(followed);
        if (!isOpen) {
            isOpen = true;
            emit Opened(height);
        }
        _confirm(uint64(_wordBefore(position, POSITION)), height);
    }

    function _confirmAccount(bytes memory account) private {
        if (account.length == 0) return;
        uint64 count = uint64(uint128(bytes16(account)));
        if (count == 0 || roots[count] != 0) return;
        bytes32 root = bytes32(_wordBefore(account, ACCOUNT));
        roots[count] = root;
        if (count > withdrawals) withdrawals = count;
        emit RootStored(count, root);
    }

    /// The recipient may have code and call back, so the record comes first.
    function _pay(uint64 index, address to, uint64 amountGwei) private {
        if (paid(index)) revert AlreadyClaimed(index);
        _paid[index / 256] |= uint256(1) << (index % 256);
        emit Claimed(index, to, amountGwei);
        uint256 amount = uint256(amountGwei) * 1 gwei;
        (bool accepted,) = to.call{value: amount}("");
        if (!accepted) revert PaymentFailed(to, amount);
    }

    /// The 32 bytes before `end`, which must be from 32 to the length.
    function _wordBefore(bytes memory data, uint256 end) private pure returns (uint256 word) {
        assembly ("memory-safe") {
            word := mload(add(data, end))
        }
    }
}
