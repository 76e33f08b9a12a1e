// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {HotShotProofs} from "./HotShotProofs.sol";
import {LightClient} from "./LightClient.sol";
import {MessageQueue} from "./MessageQueue.sol";
import {SettledBlock, SettledBlocks} from "./SettledBlock.sol";

/// The queue of a network whose headers have an L1 position. See doc/spec/bridges.md.
contract Inbox is MessageQueue {
    // u8 3 | inbox (20) | L1 number i64 | L1 hash | L1 time i64 | next i64
    uint256 private constant POSITION = 77;
    uint8 private constant POSITION_KIND = 3;

    constructor(bytes32 genesis_, LightClient lightClient_, uint64 step_, uint64 window_)
        MessageQueue(genesis_, lightClient_, step_, window_)
    {}

    /// Records how many messages a settled header says have been delivered. An older header does not lower `next`.
    function confirm(SettledBlock calldata settled) external {
        (uint64 height, bytes32 commitment) = _prove(settled);
        bytes calldata part = HotShotProofs.applicationOf(commitment, settled.header);
        if (part.length < POSITION || uint8(part[0]) != POSITION_KIND) revert NoPosition();
        address followed = address(bytes20(part[1:21]));
        if (followed != address(this)) revert OtherInbox(followed);
        _confirm(uint64(bytes8(part[POSITION - 8:POSITION])), height);
    }

    function _prove(SettledBlock calldata settled) internal view returns (uint64 height, bytes32 commitment) {
        if (address(lightClient) == address(0)) revert NoLightClient();
        return SettledBlocks.prove(settled, lightClient);
    }
}
