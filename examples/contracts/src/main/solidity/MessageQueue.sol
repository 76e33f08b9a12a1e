// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {LightClient} from "./LightClient.sol";

/// A queue of messages for one HotShot network, whose members read it and deliver the messages in order. It has no
/// owner, and never changes or removes a message. A subclass proves what has been delivered. See doc/spec/bridges.md.
abstract contract MessageQueue {
    /// `step` must be 1 to 1,024 blocks, and `window` 1 second to 30 days.
    error InvalidSetting(uint64 given);
    /// The light client follows the network with another genesis.
    error WrongGenesis(bytes32 given, bytes32 ofLightClient);
    /// A message has 1 to 4,096 bytes.
    error InvalidDataLength(uint256 given);
    /// The provider does not have this block yet.
    error BlockNotReached(uint64 until, uint256 head);
    /// The inbox did not exist in this block.
    error BeforeDeployment(uint64 until, uint64 deployedIn);
    /// This needs a light client, and the address given for it is zero.
    error NoLightClient();
    /// The header or state has no L1 position.
    error NoPosition();
    /// The network follows another inbox.
    error OtherInbox(address followed);
    /// The network claims more messages than have been sent.
    error NeverSent(uint64 next, uint64 count);

    /// A message has been added.
    event Sent(uint64 indexed index, address indexed sender, uint64 namespace, uint64 amountGwei);
    /// The network has delivered all messages below `next`, at or below this HotShot height.
    event Confirmed(uint64 next, uint64 height);

    struct Message {
        address sender;
        uint48 blockNumber;
        uint48 time;
        uint64 namespace;
        uint64 amountGwei;
        bytes data;
    }

    uint256 internal constant MAX_DATA = 4096;
    uint256 private constant MAX_READ = 16;

    // Without these limits, a deployer could make messages wait for years and never be overdue.
    uint256 private constant MAX_STEP = 1024;
    uint256 private constant MAX_WINDOW = 30 days;

    /// Hash of the network's genesis.
    bytes32 public immutable genesis;
    /// The network's light client, or zero if nothing is ever confirmed.
    LightClient public immutable lightClient;
    /// Members read up to L1 blocks whose numbers are multiples of this.
    uint64 public immutable step;
    /// The seconds after which an unconfirmed message is overdue.
    uint64 public immutable window;
    /// The number of the L1 block that created this contract.
    uint64 public immutable deployedIn;

    /// The index of the first message whose delivery has not been confirmed.
    uint64 public next;

    Message[] internal _messages;

    constructor(bytes32 genesis_, LightClient lightClient_, uint64 step_, uint64 window_) {
        if (step_ == 0 || step_ > MAX_STEP) revert InvalidSetting(step_);
        if (window_ == 0 || window_ > MAX_WINDOW) revert InvalidSetting(window_);
        if (address(lightClient_) != address(0) && lightClient_.genesis() != genesis_) {
            revert WrongGenesis(genesis_, lightClient_.genesis());
        }
        genesis = genesis_;
        lightClient = lightClient_;
        step = step_;
        window = window_;
        deployedIn = uint64(block.number);
    }

    /// Adds a message from the caller, and returns its index.
    function send(uint64 namespace, bytes calldata data) external returns (uint64 index) {
        if (data.length == 0 || data.length > MAX_DATA) revert InvalidDataLength(data.length);
        return _add(msg.sender, namespace, 0, data);
    }

    /// Returns up to 16 messages from index `first` that were sent in L1 blocks up to `until`, as
    /// `count u8 | count * (sender (20) | namespace u64 | gwei u64 | length u32 | data)`.
    function read(uint64 first, uint64 until) external view returns (bytes memory encoded) {
        if (block.number < until) revert BlockNotReached(until, block.number);
        if (until < deployedIn) revert BeforeDeployment(until, deployedIn);
        encoded = new bytes(1);
        uint256 found = 0;
        for (; found < MAX_READ && first + found < _messages.length; found++) {
            Message storage message = _messages[first + found];
            if (message.blockNumber > until) break;
            bytes memory data = message.data;
            encoded = abi.encodePacked(
                encoded, message.sender, message.namespace, message.amountGwei, uint32(data.length), data
            );
        }
        encoded[0] = bytes1(uint8(found));
    }

    /// The number of messages that have been sent.
    function count() public view returns (uint64) {
        return uint64(_messages.length);
    }

    /// The L1 block and time of a message. Reverts if it has not been sent.
    function sentAt(uint64 index) external view returns (uint64 blockNumber, uint64 time) {
        Message storage message = _messages[index];
        return (message.blockNumber, message.time);
    }

    /// The age of the oldest unconfirmed message in seconds, or 0 if all are confirmed.
    function age() public view returns (uint64) {
        return next < _messages.length ? uint64(block.timestamp - _messages[next].time) : 0;
    }

    /// Whether the oldest unconfirmed message is older than `window`.
    function overdue() public view returns (bool) {
        return age() > window;
    }

    /// Zero unless this is a bridge. For an EVM chain, the address on that chain to which withdrawals are sent.
    function exit() public view virtual returns (address) {
        return address(0);
    }

    function _add(address sender, uint64 namespace, uint64 amountGwei, bytes memory data)
        internal
        virtual
        returns (uint64 index)
    {
        index = count();
        _messages.push(Message(sender, uint48(block.number), uint48(block.timestamp), namespace, amountGwei, data));
        emit Sent(index, sender, namespace, amountGwei);
    }

    /// Records the proven fact that the messages below `delivered` were delivered at or below a height.
    function _confirm(uint64 delivered, uint64 height) internal virtual {
        if (delivered > count()) revert NeverSent(delivered, count());
        if (delivered > next) {
            next = delivered;
            emit Confirmed(delivered, height);
        }
    }
}
