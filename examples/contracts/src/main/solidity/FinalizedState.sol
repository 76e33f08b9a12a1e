// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

/// What the members of a HotShot network sign about a block that is final.
/// @param epoch whose committee decided the block, and signs this
/// @param height of the block
/// @param leaf commitment of the block's leaf
/// @param blocks RFC 6962 root over the leaf commitments of all heights below
/// @param timestampMillis time in the block's header, milliseconds since 1970
/// @param nextEpoch epoch of the next height: the same, or one more if the epoch ends with this block
/// @param nextCommittee keccak256 of the committee that signs in that epoch
struct FinalizedState {
    uint64 epoch;
    uint64 height;
    bytes32 leaf;
    bytes32 blocks;
    uint64 timestampMillis;
    uint64 nextEpoch;
    bytes32 nextCommittee;
}

/// Hashes of EIP-712. The domain names the network and no chain or contract: what is signed is a fact, true everywhere.
library FinalizedStates {
    bytes32 private constant STATE = keccak256(
        "FinalizedState(uint64 epoch,uint64 height,bytes32 leaf,bytes32 blocks,uint64 timestampMillis,uint64 nextEpoch,bytes32 nextCommittee)"
    );
    bytes32 private constant DOMAIN = keccak256("EIP712Domain(string name,string version,bytes32 salt)");

    /// The domain separator of a network.
    /// @param genesis hash of its genesis
    function domain(bytes32 genesis) internal pure returns (bytes32) {
        return keccak256(abi.encode(DOMAIN, keccak256("HotShot"), keccak256("1"), genesis));
    }

    /// The struct hash of a state.
    function hash(FinalizedState calldata state) internal pure returns (bytes32) {
        return keccak256(abi.encode(STATE, state));
    }

    /// What members of a network sign.
    function digest(bytes32 separator, bytes32 stateHash) internal pure returns (bytes32) {
        return keccak256(abi.encodePacked(hex"1901", separator, stateHash));
    }
}
