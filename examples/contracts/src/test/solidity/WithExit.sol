// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {StateBridge} from "../../main/solidity/StateBridge.sol";
import {Machine, Settled} from "./Machine.sol";
import {Owners} from "./Owners.sol";
import {VM} from "./Vm.sol";

/// A bridge with an exit, whose anchor is from `START` and holds 1,000 gwei: 600 for Alice, and 400 for Bob.
abstract contract WithExit {
    bytes32 internal constant GENESIS = keccak256("genesis");
    uint64 internal constant START = 1_800_000_000;
    uint64 internal constant WINDOW = 1000;
    uint64 internal constant DELAY = 14 days;
    address internal constant COLD = address(0xc01d);
    address internal immutable ALICE = Owners.account(0);
    address internal immutable BOB = Owners.account(1);

    Machine internal machine;
    StateBridge internal bridge;

    function setUp() public {
        VM.warp(START);
        VM.deal(address(this), 1 << 128);
        _open(DELAY, Owners.TABLE);
        bridge.deposit{value: 1000 gwei}("a");
        machine.follow(address(bridge), 1);
        machine.hold(1000);
        _credit(ALICE, 600);
        _credit(BOB, 400);
        _settle();
    }

    function create(uint64 delay, bytes memory table) external returns (StateBridge) {
        return new StateBridge(GENESIS, machine.client(), 1, WINDOW, block.chainid, delay, table);
    }

    /// Replaces the machine and the bridge with new ones.
    function _deploy(uint64 delay, bytes memory table) internal {
        machine = new Machine(GENESIS);
        bridge = this.create(delay, table);
        machine.follow(address(bridge), 0);
    }

    function _open(uint64 delay, bytes memory table) internal {
        _deploy(delay, table);
        _settle();
    }

    function _credit(address owner, uint256 amountGwei) internal {
        machine.putInTable(Owners.key(Owners.TABLE, owner), Owners.value(amountGwei));
    }

    function _proof(address owner) internal view returns (bytes memory) {
        return machine.proveInTable(Owners.key(Owners.TABLE, owner));
    }

    function _depositFrom(address sender, uint256 amountWei) internal returns (uint64) {
        VM.deal(sender, sender.balance + amountWei);
        VM.prank(sender);
        return bridge.deposit{value: amountWei}("a");
    }

    /// Posts a state with this time in seconds to the light client, and does not confirm it.
    function _post(uint256 time) internal returns (Settled memory) {
        return machine.settleAt(false, uint64(time * 1000));
    }

    function _settle() internal returns (Settled memory settled) {
        settled = _post(VM.getBlockTimestamp());
        _confirm(settled);
    }

    function _confirm(Settled memory settled) internal {
        bridge.confirm(settled.state, settled.slot, settled.proofs[5], settled.proofs[7]);
    }

    function _freeze() internal {
        VM.warp(bridge.freezableAt() + 1);
        bridge.freeze();
    }

    function _expect(bytes4 selector) internal {
        VM.expectRevert(abi.encodePacked(selector));
    }

    function _expect(bytes4 selector, uint256 argument) internal {
        VM.expectRevert(abi.encodeWithSelector(selector, argument));
    }
}
