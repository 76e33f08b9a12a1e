// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {Certificates} from "./Certificates.sol";
import {FinalizedState, FinalizedStates} from "./FinalizedState.sol";

/// Follows one HotShot network by what its members have signed, and knows nothing else of it. Anybody may bring states.
contract LightClient {
    using FinalizedStates for FinalizedState;

    /// The state is of another epoch than the one whose end has not been seen yet.
    error WrongEpoch(uint64 given, uint64 current);
    /// The state is not above the newest one.
    error OldHeight(uint64 given, uint64 newest);
    /// The committee is not the one that signs in this epoch; both are named by their hashes.
    error WrongCommittee(bytes32 given, bytes32 current);
    /// The state names a next epoch that cannot follow, or another committee though its epoch goes on.
    error WrongNextEpoch(uint64 given, uint64 current);

    /// A state has been taken.
    /// @param slot where its hash stands in the history, for `isFinalized`
    event Finalized(uint64 indexed height, bytes32 blocks, uint256 slot);
    /// States of this epoch are taken from now on, signed by the committee with this hash.
    event EpochBegun(uint64 indexed epoch, bytes32 committee);

    /// How many states the history holds; the next one takes the place of the oldest.
    uint256 public constant HISTORY = 8192;

    /// Hash of the network's genesis.
    bytes32 public immutable genesis;
    bytes32 private immutable _domain;

    // One slot for these four.
    uint64 private _epoch;
    uint64 private _height;
    uint64 private _timestampMillis;
    uint64 private _count;

    bytes32 private _blocks;

    /// Hash of the committee that signs the next state.
    bytes32 public committee;

    bytes32[HISTORY] private _history;

    /// @param genesis_ hash of the network's genesis
    /// @param epoch whose states to begin with: 1, or a later one to skip the ends of those before
    /// @param committee_ keccak256 of that epoch's committee
    constructor(bytes32 genesis_, uint64 epoch, bytes32 committee_) {
        genesis = genesis_;
        _domain = FinalizedStates.domain(genesis_);
        _epoch = epoch;
        committee = committee_;
        emit EpochBegun(epoch, committee_);
    }

    /// Takes a state that is above the newest one and signed by the committee of the current epoch.
    /// @param members the committee, 28 bytes for each member: see `Certificates`
    /// @param signatures of members with more than two thirds of its stake, 65 bytes each, ascending by signer
    function update(FinalizedState calldata state, bytes calldata members, bytes calldata signatures) external {
        (uint64 epoch, uint64 count, bytes32 current) = (_epoch, _count, committee);
        if (state.epoch != epoch) revert WrongEpoch(state.epoch, epoch);
        if (state.height <= _height) revert OldHeight(state.height, _height);
        if (keccak256(members) != current) revert WrongCommittee(keccak256(members), current);
        bytes32 hash = state.hash();
        Certificates.check(FinalizedStates.digest(_domain, hash), members, signatures);

        if (state.nextEpoch != epoch) {
            // Epoch and next epoch have 64 bits each; as wider numbers they cannot wrap.
            if (state.nextEpoch != uint256(epoch) + 1) revert WrongNextEpoch(state.nextEpoch, epoch);
            committee = state.nextCommittee;
            emit EpochBegun(state.nextEpoch, state.nextCommittee);
        } else if (state.nextCommittee != current) {
            revert WrongNextEpoch(state.nextEpoch, epoch);
        }
        uint256 slot = count % HISTORY;
        _history[slot] = hash;
        (_epoch, _height, _timestampMillis, _count) = (state.nextEpoch, state.height, state.timestampMillis, count + 1);
        _blocks = state.blocks;
        emit Finalized(state.height, state.blocks, slot);
    }

    /// What is known of the network; zeros but for the epoch before the first state.
    /// @return epoch whose committee signs the next state
    /// @return height of the newest state
    /// @return timestampMillis its time
    /// @return blocks its root over all blocks below that height
    function newest() external view returns (uint64 epoch, uint64 height, uint64 timestampMillis, bytes32 blocks) {
        return (_epoch, _height, _timestampMillis, _blocks);
    }

    /// Whether a state has been taken and is still in the history.
    /// @param slot as told by the event `Finalized`
    function isFinalized(FinalizedState calldata state, uint256 slot) external view returns (bool) {
        return slot < HISTORY && _history[slot] == state.hash();
    }

    /// Whether the newest state is older than so many seconds, or there is none. A rollup may let its users go past
    /// HotShot then. The state's own time counts and not when it came, so old states that are brought one by one do
    /// not hide that the network stands still.
    function lagOverEscapeHatchThreshold(uint256 threshold) external view returns (bool) {
        uint256 time = _timestampMillis / 1000;
        return block.timestamp > time && block.timestamp - time > threshold;
    }
}
