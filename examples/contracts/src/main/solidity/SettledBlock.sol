// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {FinalizedState} from "./FinalizedState.sol";
import {HotShotProofs} from "./HotShotProofs.sol";
import {LightClient} from "./LightClient.sol";

/// The proof that a HotShot block is at or below a state of the light client.
/// @param state a state that the light client has accepted
/// @param slot its slot in the light client's history, from the event `Finalized`
/// @param leaf the encoding of the block's leaf
/// @param blockProof the encoding of the leaf's `BlockProof` under `state.blocks`; empty for the state's own block
/// @param header the encoding of the block's header
struct SettledBlock {
    FinalizedState state;
    uint256 slot;
    bytes leaf;
    bytes blockProof;
    bytes header;
}

library SettledBlocks {
    /// The light client has not accepted this state, or no longer has it in this slot of its history.
    error UnknownState();

    /// Reverts unless the leaf is settled.
    /// @return height of the block
    /// @return commitment of its header, for `HotShotProofs.headerOf` or `applicationOf`
    function prove(SettledBlock calldata settled, LightClient lightClient)
        internal
        view
        returns (uint64 height, bytes32 commitment)
    {
        FinalizedState calldata state = settled.state;
        if (!lightClient.isFinalized(state, settled.slot)) revert UnknownState();
        bytes calldata leaf = settled.leaf;
        // The members signed this commitment, so the leaf is well-formed.
        if (settled.blockProof.length == 0 && sha256(abi.encodePacked("hotshot4j/leaf", uint8(0), leaf)) == state.leaf) {
            return (state.height, bytes32(leaf[56:88]));
        }
        return HotShotProofs.finalLeaf(leaf, settled.blockProof, state.blocks, state.height);
    }
}
