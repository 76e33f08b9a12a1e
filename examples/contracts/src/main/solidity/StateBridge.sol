// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {BalanceTable} from "./BalanceTable.sol";
import {FinalizedState} from "./FinalizedState.sol";
import {LightClient} from "./LightClient.sol";
import {MerklePaths} from "./MerklePaths.sol";
import {MessageQueue} from "./MessageQueue.sol";
import {StateProofs} from "./StateProofs.sol";

/// Holds the ether of a replicated state machine: queues its deposits, and pays the withdrawals in its settled states.
/// If the chain halts for `delay`, anyone can freeze it. It then also returns undelivered deposits, and pays the
/// balances in the highest confirmed state, the anchor.
/// It has no owner. It never reads a header, because a leader chooses the first bytes of a state machine's header.
/// See doc/spec/bridges.md#the-bridge-of-a-state-machine.
contract StateBridge is MessageQueue {
    /// The bridge was meant for an L1 with another chain id.
    error WrongChain(uint256 given, uint256 actual);
    /// The delay must be 14 to 180 days with a table of 1 to 214 bytes, or 0 without a table.
    error InvalidExit();
    /// A deposit is a positive number of whole gwei, and must keep the balance below 2^63 gwei.
    error InvalidAmount(uint256 amountWei);
    /// Nothing has been confirmed, so the chain is not known to follow this bridge.
    error NotOpen();
    /// A message is overdue: the chain has stopped, or nobody calls `confirm`.
    error Overdue();
    /// The light client's newest state is older than `window`, or the bridge can be frozen.
    error NotSettling();
    /// The caller has used this id, for the deposit with this index.
    error AlreadyDeposited(uint64 index);
    /// The state and the anchor, which is at this height, cannot be in one chain.
    error ContradictsAnchor(uint64 height);
    /// The library's entry in this key space has a format that this contract does not know.
    error UnknownFormat(uint8 space);
    /// No state with exactly this many withdrawals has been confirmed.
    error UnknownRoot(uint64 count);
    /// The path does not lead from the withdrawal to the root.
    error NotWithdrawn();
    /// The withdrawal has been paid.
    error AlreadyClaimed(uint64 index);
    /// The recipient's code refused the ether, or the bridge has too little. The call can be tried again.
    error PaymentFailed(address to, uint256 amountWei);
    /// Only the account to which the payment is due can direct it to another address.
    error NotPayee(address payee);
    /// A payment cannot be directed to the zero address.
    error NoRecipient();
    /// The bridge is frozen, and takes neither messages nor states.
    error Frozen();
    /// Refunds and escapes need a frozen bridge.
    error NotFrozen();
    /// The bridge can be frozen only after this time.
    error NotFreezable(uint64 time);
    /// The deposit or balance has been paid or has no ether, or the anchor has delivered the deposit.
    error NothingDue();

    /// The chain follows this bridge from this HotShot height or an earlier one, so deposits are accepted.
    event Opened(uint64 height);
    /// The withdrawals below `count` can be claimed with a path to this root.
    event RootStored(uint64 indexed count, bytes32 root);
    /// A withdrawal has been paid.
    event Claimed(uint64 indexed index, address indexed to, uint64 amountGwei);
    /// The chain has ended at this height. Its later blocks are void.
    event Froze(uint64 height);
    /// An undelivered deposit has been returned.
    event Refunded(uint64 indexed index, address indexed to, uint64 amountGwei);
    /// An owner's balance has been paid.
    event Escaped(address indexed owner, address indexed to, uint64 amountGwei);

    uint64 private constant DEPOSITS = 0;

    uint64 private constant MIN_DELAY = 14 days;
    uint64 private constant MAX_DELAY = 180 days;
    uint64 private constant NEVER = type(uint64).max;

    // A queue in which `next` passes a multiple of this is long, but not stuck. Otherwise anyone could freeze a healthy
    // chain, by paying for more messages than it delivers within the delay.
    uint64 private constant PROGRESS = 1024;

    // A key has at most 256 bytes, of which an address takes 42.
    uint256 private constant MAX_TABLE = 214;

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
    /// The seconds without a confirmed state or message after which the bridge can be frozen; 0 if it has no exit.
    uint64 public immutable delay;
    /// What the keys in the machine's table of balances start with: its name and a slash. Empty without an exit.
    bytes public balances;

    /// Whether the bridge has been frozen, which is permanent.
    bool public isFrozen;
    /// The height of the anchor; 0 until the bridge has opened.
    uint64 public anchorHeight;
    /// The time of the anchor in seconds, but not before the opening, and not after the anchor's confirmation.
    uint64 public anchorTime;
    /// The gwei that the machine holds at the anchor, less all escapes.
    uint64 public held;
    /// The number of withdrawals at the anchor.
    uint64 public withdrawals;
    /// The time before which no message counts as waiting: that of the opening, or of the last `PROGRESS`.
    uint64 private _waitingSince;
    /// The state commitment of the highest confirmed state. `next`, `withdrawals` and `held` are those of this state.
    bytes32 public anchor;

    /// The root over the first `count` withdrawals, or zero unless a state with that many has been confirmed.
    mapping(uint64 count => bytes32) public roots;
    /// The index of the deposit that a sender has made with an id, plus one; 0 if there is none.
    mapping(address sender => mapping(bytes32 id => uint64)) public depositOf;
    /// Whether the undelivered deposit with this index has been returned.
    mapping(uint64 index => bool) public refunded;
    /// Whether an owner's balance has been paid.
    mapping(address owner => bool) public escaped;

    /// A bit for each withdrawal, so that most claims need no new storage slot.
    mapping(uint64 word => uint256) private _paid;

    constructor(
        bytes32 genesis_,
        LightClient lightClient_,
        uint64 step_,
        uint64 window_,
        uint256 chainId_,
        uint64 delay_,
        bytes memory balances_
    ) MessageQueue(genesis_, lightClient_, step_, window_) {
        if (address(lightClient_) == address(0)) revert NoLightClient();
        if (chainId_ != block.chainid) revert WrongChain(chainId_, block.chainid);
        if ((delay_ == 0) != (balances_.length == 0) || balances_.length > MAX_TABLE) revert InvalidExit();
        if (delay_ != 0 && (delay_ < MIN_DELAY || delay_ > MAX_DELAY)) revert InvalidExit();
        chainId = chainId_;
        delay = delay_;
        balances = balances_;
    }

    /// Locks the ether sent along, and adds a message from the caller with that amount. Returns the message's index.
    /// If the machine fails to handle the message, the caller can claim the ether back.
    function deposit(bytes calldata data) public payable returns (uint64 index) {
        // The balance includes this deposit, so the amount fits into 63 bits too.
        if (msg.value == 0 || msg.value % 1 gwei != 0 || address(this).balance / 1 gwei >> 63 != 0) {
            revert InvalidAmount(msg.value);
        }
        if (data.length == 0 || data.length > MAX_DATA) revert InvalidDataLength(data.length);
        if (isFrozen) revert Frozen();
        if (!isOpen()) revert NotOpen();
        if (overdue()) revert Overdue();
        if (lightClient.lagOverEscapeHatchThreshold(window) || block.timestamp > freezableAt()) revert NotSettling();
        return _add(msg.sender, DEPOSITS, uint64(msg.value / 1 gwei), data);
    }

    /// Like `deposit`, but reverts if the caller has made a deposit with this id, whatever else has happened since.
    function depositOnce(bytes calldata data, bytes32 id) external payable returns (uint64 index) {
        uint64 known = depositOf[msg.sender][id];
        if (known != 0) revert AlreadyDeposited(known - 1);
        index = deposit(data);
        depositOf[msg.sender][id] = index + 1;
    }

    /// Records what a settled state has delivered and withdrawn, and makes it the anchor if it is the highest. An older
    /// state only adds its root. Anyone may call this.
    /// @param slot of the state in the light client's history, from the event `Finalized`
    /// @param position the encoding of the `StateProof` for the library's key 5
    /// @param account the same for key 7, which is absent before the first deposit
    function confirm(FinalizedState calldata state, uint256 slot, bytes calldata position, bytes calldata account)
        external
    {
        if (isFrozen) revert Frozen();
        // No proof is valid for a state in the middle of a migration, so such a state never becomes the anchor.
        bytes32 commitment = StateProofs.commitmentOf(lightClient, state, slot);
        uint64 delivered = _delivered(_entry(commitment, POSITION_SPACE, POSITION, position));
        _record(state, delivered, _entry(commitment, ACCOUNT_SPACE, ACCOUNT, account));
    }

    /// Pays a withdrawal or a refund to its recipient, once. Anyone may call this, also after a freeze.
    /// @param withdrawal its encoding
    /// @param count a number of withdrawals that is in `roots`
    /// @param path the withdrawal's audit path to that root, 32 bytes for each hash
    function claim(bytes calldata withdrawal, uint64 count, bytes calldata path) external {
        _claim(withdrawal, _recipient(withdrawal, count, path));
    }

    /// Like `claim`, but pays another address. Only the recipient may call this.
    function claimTo(bytes calldata withdrawal, uint64 count, bytes calldata path, address to) external {
        _claim(withdrawal, _directed(_recipient(withdrawal, count, path), to));
    }

    /// Ends the chain at the anchor for good, once `freezableAt` has passed. Anyone may call this.
    function freeze() external {
        if (isFrozen) revert Frozen();
        if (block.timestamp <= freezableAt()) revert NotFreezable(freezableAt());
        isFrozen = true;
        emit Froze(anchorHeight);
    }

    /// Returns a deposit that the anchor has not delivered to its sender, once. Anyone may call this.
    function refund(uint64 index) external {
        _refund(index, _refundable(index).sender);
    }

    /// Like `refund`, but pays another address. Only the sender may call this.
    function refundTo(uint64 index, address to) external {
        _refund(index, _directed(_refundable(index).sender, to));
    }

    /// Pays an owner its entry in the table of balances at the anchor, once. Anyone may call this.
    /// @param proof the encoding of the entry's `StateProof`
    function escape(address owner, bytes calldata proof) external {
        _escape(owner, owner, proof);
    }

    /// Like `escape` for the caller's balance, but pays another address.
    function escapeTo(address to, bytes calldata proof) external {
        _escape(msg.sender, _directed(msg.sender, to), proof);
    }

    /// Whether a settled state has shown that the chain follows this bridge.
    function isOpen() public view returns (bool) {
        return anchorHeight != 0; // The light client takes no state at height 0.
    }

    /// The L1 time after which `freeze` works: `delay` after the anchor's time, or after the oldest unconfirmed message
    /// began to wait, if that is earlier. 2^64 - 1 before the opening, or without an exit.
    function freezableAt() public view returns (uint64) {
        if (delay == 0 || !isOpen()) return NEVER;
        uint64 since = anchorTime;
        if (next < count()) since = _max(_waitingSince, _min(since, _messages[next].time));
        return since + delay;
    }

    /// Whether the withdrawal with this index has been paid.
    function paid(uint64 index) public view returns (bool) {
        return _paid[index / 256] >> (index % 256) & 1 != 0;
    }

    /// The contract's own address, which tells members that it is a bridge.
    function exit() public view override returns (address) {
        return address(this);
    }

    function _add(address sender, uint64 namespace, uint64 amountGwei, bytes memory data)
        internal
        override
        returns (uint64)
    {
        if (isFrozen) revert Frozen();
        return super._add(sender, namespace, amountGwei, data);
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

    /// Returns the number of this bridge's messages that a state with this position has delivered.
    function _delivered(bytes memory position) private view returns (uint64) {
        if (position.length == 0) revert NoPosition();
        address followed = address(bytes20(position));
        if (followed != address(this)) revert OtherInbox(followed);
        return uint64(_wordBefore(position, POSITION));
    }

    /// Both counts only grow along a chain. Requiring that keeps them equal to the anchor's, because a count from
    /// another state would pay a deposit or a withdrawal both by itself and as part of a balance, or not at all.
    /// @param account empty before the first deposit, which reads as zeros
    function _record(FinalizedState calldata state, uint64 delivered, bytes memory account) private {
        uint64 withdrawn = uint64(uint128(bytes16(account)));
        if (state.height > anchorHeight) {
            if (delivered < next || withdrawn < withdrawals) revert ContradictsAnchor(anchorHeight);
            _moveAnchor(state);
            if (delivered / PROGRESS > next / PROGRESS) _waitingSince = anchorTime;
            _confirm(delivered, state.height);
            (held, withdrawals) = (uint64(bytes8(account)), withdrawn);
        } else if (delivered > next || withdrawn > withdrawals) {
            revert ContradictsAnchor(anchorHeight);
        }
        if (withdrawn != 0 && roots[withdrawn] == 0) {
            bytes32 root = bytes32(_wordBefore(account, ACCOUNT));
            roots[withdrawn] = root;
            emit RootStored(withdrawn, root);
        }
    }

    /// The state's own time counts, or old states could postpone the freeze one by one. The opening counts as a fresh
    /// state, or anyone could open the bridge with an old state and freeze it at once.
    function _moveAnchor(FinalizedState calldata state) private {
        uint64 time = uint64(block.timestamp);
        if (isOpen()) {
            time = _max(anchorTime, _min(time, state.timestampMillis / 1000));
        } else {
            _waitingSince = time;
            emit Opened(state.height);
        }
        (anchor, anchorHeight, anchorTime) = (state.blocks, state.height, time);
    }

    /// Returns the recipient of a withdrawal, and reverts unless it is in a confirmed state.
    function _recipient(bytes calldata withdrawal, uint64 count, bytes calldata path) private view returns (address) {
        bytes32 root = roots[count];
        if (root == 0) revert UnknownRoot(count);
        if (withdrawal.length != WITHDRAWAL || path.length % 32 != 0) revert NotWithdrawn();
        bytes32 commitment = sha256(abi.encodePacked("hotshot4j/withdrawal", uint8(0), withdrawal));
        bytes32 leaf = sha256(abi.encodePacked(uint8(0), commitment));
        if (!MerklePaths.leadsTo(root, leaf, uint64(bytes8(withdrawal[0:8])), count, path)) revert NotWithdrawn();
        return address(bytes20(withdrawal[8:28]));
    }

    function _claim(bytes calldata withdrawal, address to) private {
        (uint64 index, uint64 amountGwei) = (uint64(bytes8(withdrawal[0:8])), uint64(bytes8(withdrawal[28:36])));
        if (paid(index)) revert AlreadyClaimed(index);
        _paid[index / 256] |= uint256(1) << (index % 256);
        emit Claimed(index, to, amountGwei);
        _pay(to, amountGwei);
    }

    /// Returns a message, and reverts unless its ether is due to its sender.
    function _refundable(uint64 index) private view returns (Message storage message) {
        if (!isFrozen) revert NotFrozen();
        if (index < next || index >= count() || refunded[index]) revert NothingDue();
        message = _messages[index];
        if (message.amountGwei == 0) revert NothingDue();
    }

    function _refund(uint64 index, address to) private {
        uint64 amountGwei = _messages[index].amountGwei;
        refunded[index] = true;
        emit Refunded(index, to, amountGwei);
        _pay(to, amountGwei);
    }

    function _escape(address owner, address to, bytes calldata proof) private {
        if (!isFrozen) revert NotFrozen();
        if (escaped[owner]) revert NothingDue();
        // A faulty machine may have credited more than it holds. That must not touch a refund or a withdrawal.
        uint64 amountGwei = _min(held, BalanceTable.balanceOf(anchor, balances, owner, proof));
        if (amountGwei == 0) revert NothingDue();
        escaped[owner] = true;
        held -= amountGwei;
        emit Escaped(owner, to, amountGwei);
        _pay(to, amountGwei);
    }

    /// Returns `to`, and reverts unless the caller may direct the payee's ether there.
    function _directed(address payee, address to) private view returns (address) {
        if (msg.sender != payee) revert NotPayee(payee);
        if (to == address(0)) revert NoRecipient();
        return to;
    }

    /// The recipient may have code and call back, so callers record the payment first.
    function _pay(address to, uint64 amountGwei) private {
        uint256 amount = uint256(amountGwei) * 1 gwei;
        (bool accepted,) = to.call{value: amount}("");
        if (!accepted) revert PaymentFailed(to, amount);
    }

    function _min(uint64 one, uint64 other) private pure returns (uint64) {
        return one < other ? one : other;
    }

    function _max(uint64 one, uint64 other) private pure returns (uint64) {
        return one > other ? one : other;
    }

    /// The 32 bytes before `end`, which must be from 32 to the length.
    function _wordBefore(bytes memory data, uint256 end) private pure returns (uint256 word) {
        assembly ("memory-safe") {
            word := mload(add(data, end))
        }
    }
}
