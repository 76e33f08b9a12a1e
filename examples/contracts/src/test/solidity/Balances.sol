// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {FinalizedState} from "../../main/solidity/FinalizedState.sol";
import {LightClient} from "../../main/solidity/LightClient.sol";
import {StateProofs} from "../../main/solidity/StateProofs.sol";

/// How a contract reads a state machine's key.
contract Balances {
    LightClient private immutable lightClient;

    constructor(LightClient lightClient_) {
        lightClient = lightClient_;
    }

    function balanceOf(address owner, FinalizedState calldata state, uint256 slot, bytes calldata proof)
        external view returns (uint64)
    {
        bytes memory key = abi.encodePacked("balance/", owner);
        StateProofs.Entry memory entry = StateProofs.get(lightClient, state, slot, key, proof);
        return entry.present ? uint64(bytes8(entry.value)) : 0;
    }
}
