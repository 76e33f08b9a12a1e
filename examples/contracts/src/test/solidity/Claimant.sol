// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

/// A recipient that refuses ether, or calls the bridge once while it is being paid.
contract Claimant {
    bool private refuses;
    bytes private callback;
    bytes public answer;

    function set(bool refuses_, bytes calldata callback_) external {
        (refuses, callback) = (refuses_, callback_);
    }

    receive() external payable {
        require(!refuses);
        bytes memory call = callback;
        delete callback;
        if (call.length > 0) (, answer) = msg.sender.call(call);
    }
}
