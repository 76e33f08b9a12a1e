// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {FinalizedState} from "./FinalizedState.sol";
import {LightClient} from "./LightClient.sol";

/// Fixes on this chain what a rollup has to execute: the transactions of its namespace, in the order of HotShot.
///
/// Without an operator (phase II) anybody brings finalized states, and one commitment to all blocks below covers any
/// number of them. With an operator (phase I) that one brings the transactions themselves and is trusted with them.
contract Rollup {
    /// A batch of phase I.
    /// @param height of the HotShot block it is from
    /// @param part 0, 1, 2 ... of the same height
    /// @param transactions this part of the block's data, as doc/spec/rollup.md specifies it
    struct Batch {
        uint64 height;
        uint32 part;
        bytes transactions;
    }

    /// Phase II needs a light client, and there is no contract at this address.
    error NoLightClient(address given);
    /// The light client follows another network than the rollup's.
    error WrongNetwork(bytes32 given, bytes32 followed);
    /// This rollup is in phase I, where an operator brings batches.
    error PhaseOne(address operator);
    /// This rollup is in phase II, where anybody brings states and nobody batches.
    error PhaseTwo();
    /// Only the operator posts batches and proposes its successor.
    error NotOperator(address caller, address operator);
    /// Only the proposed operator can accept the role.
    error NotProposed(address caller, address proposed);
    /// Neither the state nor the light client's newest one is above what stands here.
    error NothingNew(uint64 given, uint64 until);
    /// The caller takes this batch for the next one, and it is that one. Its news of this chain is old or wrong.
    error WrongCursor(uint64 height, uint32 part, uint64 nextHeight, uint32 nextPart);
    /// The batch does not follow: its part is to be the next of its height, or 0 of a higher one.
    error WrongBatch(uint64 height, uint32 part, uint64 nextHeight, uint32 nextPart);
    /// More transactions than a call may bring, in bytes.
    error TooManyBytes(uint256 given, uint256 allowed);

    /// The rollup executes its namespace's transactions of the blocks from `from` until `until`, exclusive. Which
    /// those are follows from the root over all blocks below `until`.
    event Sequenced(uint64 indexed namespace, uint64 from, uint64 until, bytes32 root);
    /// The rollup executes these transactions next.
    event Forced(uint64 indexed namespace, uint64 height, uint32 part, bytes transactions);
    /// This account may take over as the operator. Zero withdraws the proposal.
    event OperatorProposed(address indexed proposed);
    /// Only the new operator posts batches from now on.
    event OperatorChanged(address indexed previous, address indexed operator);

    /// Most bytes of transactions in one call of `forceBatches`.
    uint256 public constant MAX_BYTES = 96 * 1024;

    /// The rollup's namespace.
    uint64 public immutable namespace;
    /// Whom phase II believes.
    LightClient public immutable lightClient;
    /// The genesis hash of the HotShot network.
    bytes32 public immutable genesis;
    /// The first HotShot block that the rollup reads.
    uint64 public immutable firstHeight;
    /// The block of this chain in which the contract was deployed. It has no earlier events.
    uint256 public immutable deployedAt;
    bool private immutable _phaseOne;

    /// Commits to everything that was fixed here: in phase II `keccak256(abi.encode(accumulator, from, until, root))`
    /// after each call, in phase I `keccak256(abi.encode(accumulator, height, part, keccak256(transactions)))` after
    /// each batch. It begins with zero.
    bytes32 public accumulator;

    // Phase II: the first height not fixed yet. Phase I: that of the last batch, and its next part.
    uint64 private _height;
    uint32 private _part;

    /// The account that phase I trusts; zero in phase II. It shares a storage slot with the cursor.
    address public operator;
    /// The account that may call `acceptOperator`; zero if there is none.
    address public proposedOperator;

    /// @param lightClient_ of the network; not used in phase I
    /// @param operator_ zero for phase II
    /// @param firstHeight_ first block that concerns the rollup
    /// @param genesis_ the network's genesis hash; in phase II it must be the light client's
    constructor(uint64 namespace_, LightClient lightClient_, address operator_, uint64 firstHeight_, bytes32 genesis_) {
        if (operator_ == address(0)) {
            if (address(lightClient_).code.length == 0) revert NoLightClient(address(lightClient_));
            if (lightClient_.genesis() != genesis_) revert WrongNetwork(genesis_, lightClient_.genesis());
        }
        (namespace, lightClient, genesis, firstHeight) = (namespace_, lightClient_, genesis_, firstHeight_);
        (deployedAt, _phaseOne) = (block.number, operator_ != address(0));
        (operator, _height) = (operator_, firstHeight_);
    }

    /// Fixes all blocks below the light client's newest state, after bringing it this one if that is newer. So who
    /// comes second loses nothing. Parameters: see `LightClient.update`.
    function sequence(FinalizedState calldata state, bytes calldata committee, bytes calldata signatures) external {
        _requirePhaseTwo();
        (, uint64 until,, bytes32 root) = lightClient.newest();
        if (state.height > until) {
            lightClient.update(state, committee, signatures);
            (until, root) = (state.height, state.blocks);
        }
        uint64 from = _height;
        if (until <= from) revert NothingNew(until, from);
        _height = until;
        accumulator = keccak256(abi.encode(accumulator, from, until, root));
        emit Sequenced(namespace, from, until, root);
    }

    /// Fixes batches in the order of (height, part). Which heights have none only the operator knows, so nobody here
    /// would see that some are missing in front: the caller says where it goes on.
    /// @param nextHeight what `nextBatch` has told the caller
    /// @param nextPart the same
    function forceBatches(uint64 nextHeight, uint32 nextPart, Batch[] calldata batches) external {
        _requireOperator();
        (uint64 height, uint32 part, bytes32 sum) = (_height, _part, accumulator);
        if (nextHeight != height || nextPart != part) revert WrongCursor(nextHeight, nextPart, height, part);
        uint256 size;
        for (uint256 i = 0; i < batches.length; i++) {
            Batch calldata batch = batches[i];
            if (batch.height < height || batch.part != (batch.height == height ? part : 0)) {
                revert WrongBatch(batch.height, batch.part, height, part);
            }
            size += batch.transactions.length;
            if (size > MAX_BYTES) revert TooManyBytes(size, MAX_BYTES);
            (height, part) = (batch.height, batch.part + 1);
            sum = keccak256(abi.encode(sum, height, batch.part, keccak256(batch.transactions)));
            emit Forced(namespace, height, batch.part, batch.transactions);
        }
        (_height, _part, accumulator) = (height, part, sum);
    }

    /// Proposes the next operator. The current one stays until the proposed one accepts, so a mistyped address does no
    /// harm. A proposal replaces the previous one, and zero withdraws it.
    function proposeOperator(address proposed) external {
        _requireOperator();
        proposedOperator = proposed;
        emit OperatorProposed(proposed);
    }

    /// Makes the caller the operator, if it is the proposed one.
    function acceptOperator() external {
        _requirePhaseOne();
        if (msg.sender != proposedOperator) revert NotProposed(msg.sender, proposedOperator);
        emit OperatorChanged(operator, msg.sender);
        (operator, proposedOperator) = (msg.sender, address(0));
    }

    /// Phase II: the first height that is not fixed yet.
    function sequencedUntil() external view returns (uint64) {
        _requirePhaseTwo();
        return _height;
    }

    /// Phase I: the lowest batch that may follow; so may part 0 of any higher height.
    function nextBatch() external view returns (uint64 height, uint32 part) {
        _requirePhaseOne();
        return (_height, _part);
    }

    function _requireOperator() private view {
        _requirePhaseOne();
        if (msg.sender != operator) revert NotOperator(msg.sender, operator);
    }

    function _requirePhaseOne() private view {
        if (!_phaseOne) revert PhaseTwo();
    }

    function _requirePhaseTwo() private view {
        if (_phaseOne) revert PhaseOne(operator);
    }
}
