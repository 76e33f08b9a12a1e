// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {FinalizedState} from "../../main/solidity/FinalizedState.sol";
import {HotShotProofs} from "../../main/solidity/HotShotProofs.sol";
import {LightClient} from "../../main/solidity/LightClient.sol";

/// How a contract gets to know that HotShot has decided a transaction. Anybody may tell it.
contract Witness {
    /// The state has not been finalized, or so long ago that the light client has forgotten it.
    error UnknownState();

    /// What to show, and what nodes give for it.
    struct Evidence {
        FinalizedState state;
        uint256 slot;
        bytes leaf;
        bytes blockProof;
        bytes header;
        bytes transactionProof;
        bytes transaction;
    }

    /// Height of the block that holds a transaction, by the hash of the transaction.
    mapping(bytes32 => uint64) public heights;

    LightClient private immutable _lightClient;

    constructor(LightClient lightClient) {
        _lightClient = lightClient;
    }

    function show(Evidence calldata shown) external {
        if (!_lightClient.isFinalized(shown.state, shown.slot)) revert UnknownState();
        (uint64 height, bytes32 commitment) =
            HotShotProofs.finalLeaf(shown.leaf, shown.blockProof, shown.state.blocks, shown.state.height);
        HotShotProofs.Header memory header = HotShotProofs.headerOf(commitment, shown.header);
        HotShotProofs.transactionOf(shown.transactionProof, shown.transaction, header.payloadCommitment);
        heights[keccak256(shown.transaction)] = height;
    }
}
