// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {FinalizedState} from "./FinalizedState.sol";
import {HotShotProofs} from "./HotShotProofs.sol";
import {LightClient} from "./LightClient.sol";

/// Proves that an execution block is final in an EVM chain that HotShot orders. In such a chain, the state commitment
/// in each header is the hash of the latest execution block. The contract stores nothing and has no owner.
contract ExecutionBlocks {
    /// The light client has not accepted this state, or no longer has it in this slot of its history.
    error UnknownState();
    /// The HotShot block is final, but it commits to another execution block.
    error WrongBlockHash(bytes32 given, bytes32 committed);

    /// The light client of the chain.
    LightClient public immutable lightClient;

    constructor(LightClient lightClient_) {
        lightClient = lightClient_;
    }

    /// Reverts unless a final HotShot block commits to the execution block with this hash.
    /// @param state a state that the light client has accepted, at or above the HotShot block
    /// @param slot its slot in the light client's history, from the event `Finalized`
    /// @param leaf the encoding of the HotShot block's leaf
    /// @param blockProof the encoding of the leaf's `BlockProof` under `state.blocks`; empty for the state's own block
    /// @param header the encoding of the HotShot block's header
    /// @return height of the HotShot block. Empty HotShot blocks repeat the hash, so several heights may prove it
    function prove(
        bytes32 blockHash,
        FinalizedState calldata state,
        uint256 slot,
        bytes calldata leaf,
        bytes calldata blockProof,
        bytes calldata header
    ) external view returns (uint64 height) {
        if (!lightClient.isFinalized(state, slot)) revert UnknownState();
        bytes32 commitment;
        (height, commitment) = _finalLeaf(state, leaf, blockProof);
        _requireHash(blockHash, commitment, header);
    }

    function _finalLeaf(FinalizedState calldata state, bytes calldata leaf, bytes calldata blockProof)
        private
        pure
        returns (uint64 height, bytes32 commitment)
    {
        // The members signed this commitment, so the leaf is well-formed.
        if (blockProof.length == 0 && sha256(abi.encodePacked("hotshot4j/leaf", uint8(0), leaf)) == state.leaf) {
            return (state.height, bytes32(leaf[56:88]));
        }
        return HotShotProofs.finalLeaf(leaf, blockProof, state.blocks, state.height);
    }

    function _requireHash(bytes32 blockHash, bytes32 commitment, bytes calldata header) private pure {
        bytes32 committed = HotShotProofs.headerOf(commitment, header).stateCommitment;
        if (committed != blockHash) revert WrongBlockHash(blockHash, committed);
    }
}
