// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {StateBridge} from "../../main/solidity/StateBridge.sol";
import {StateProofs} from "../../main/solidity/StateProofs.sol";
import {Settled} from "./Machine.sol";
import {Owners} from "./Owners.sol";
import {VM} from "./Vm.sol";
import {WithExit} from "./WithExit.sol";

/// When the bridge takes deposits, and when it can be frozen.
contract StateBridgeFreezeTest is WithExit {
    function test_anExitNeedsATableAndADelayOf14To180Days() public {
        uint64[4] memory delays = [0, 1, uint64(14 days - 1), 180 days + 1];
        for (uint256 i = 0; i < delays.length; i++) {
            _expect(StateBridge.InvalidExit.selector);
            this.create(delays[i], "t");
        }
        for (uint256 length = 0; length <= 215; length += 215) {
            _expect(StateBridge.InvalidExit.selector);
            this.create(DELAY, new bytes(length));
        }
        StateBridge longest = this.create(180 days, "t");
        VM.assertTrue(longest.delay() == 180 days && keccak256(longest.balances()) == keccak256("t"), "getters");
    }

    function test_canBeFrozenOnceAndOnlyAfterTheDelay() public {
        VM.warp(START + DELAY);
        _assertFreezableAt(START + DELAY);
        VM.warp(START + DELAY + 1);
        VM.expectEmit();
        emit StateBridge.Froze(2);
        VM.prank(COLD);
        bridge.freeze();
        VM.assertTrue(bridge.isFrozen(), "frozen");
        _expect(StateBridge.Frozen.selector);
        bridge.freeze();
    }

    function test_cannotBeFrozenWithoutAnExitOrBeforeItOpens() public {
        _open(0, "");
        bridge.send(1, "waits");
        VM.warp(START + 9999 days);
        _assertFreezableAt(type(uint64).max);

        _deploy(DELAY, Owners.TABLE);
        bridge.send(1, "waits");
        VM.warp(uint256(START) + 19_999 days);
        _assertFreezableAt(type(uint64).max);
    }

    function test_aLateConfirmationStillPreventsTheFreeze() public {
        VM.warp(START + 2 * DELAY);
        _settle();
        _assertFreezableAt(START + 3 * DELAY);
    }

    function test_aMessageThatWaitsForTheDelayFreezesAChainThatStillSettles() public {
        VM.warp(START + 50);
        bridge.send(1, "ignored");
        _assertFreezableAt(START + DELAY);
        VM.warp(START + 70);
        bridge.send(1, "ignored too");
        VM.warp(START + DELAY);
        _settle();
        _assertFreezableAt(START + 50 + DELAY);
        machine.follow(address(bridge), 2);
        _settle();
        _assertFreezableAt(START + 70 + DELAY);
        _freeze();
    }

    /// Otherwise anyone could freeze a healthy chain with more messages than it delivers within the delay.
    function test_aLongQueueWaitsAnewWheneverItPassesAMultipleOf1024() public {
        VM.pauseGasMetering();
        while (bridge.count() < 1030) bridge.send(1, "a");
        VM.warp(START + 3 days);
        machine.follow(address(bridge), 1023);
        _settle();
        _assertFreezableAt(START + DELAY);
        machine.follow(address(bridge), 1025);
        Settled memory passing = _post(START + 4 days);
        VM.warp(START + 5 days);
        _confirm(passing);
        _assertFreezableAt(START + 4 days + DELAY);
        machine.follow(address(bridge), 1029);
        _settle();
        _assertFreezableAt(START + 4 days + DELAY);
    }

    function test_timeBeforeTheOpeningDoesNotCount() public {
        _deploy(DELAY, Owners.TABLE);
        bridge.send(1, "early");
        Settled memory first = _post(START);
        Settled memory second = _post(START + 1);
        VM.warp(START + 100 days);
        _confirm(first);
        _assertFreezableAt(START + 100 days + DELAY);
        VM.warp(START + 101 days);
        _confirm(second);
        VM.assertEq(bridge.anchorTime(), START + 100 days, "never falls");
        _settle();
        _assertFreezableAt(START + 100 days + DELAY);
    }

    function test_oldStatesCannotPostponeTheFreeze() public {
        Settled memory old = _post(START + 5);
        VM.warp(START + DELAY);
        _confirm(old);
        _assertFreezableAt(START + 5 + DELAY);
    }

    function test_aStateFromTheFutureCountsFromItsFirstConfirmation() public {
        Settled memory future = _post(START + 999 days);
        VM.warp(START + 5);
        _confirm(future);
        VM.warp(START + DELAY);
        _confirm(future);
        _assertFreezableAt(START + 5 + DELAY);
    }

    function test_theAnchorIsTheHighestConfirmedState() public {
        machine.hold(900);
        Settled memory lower = _post(START + 9);
        machine.hold(800);
        Settled memory higher = _post(START + 5);
        machine.hold(700);
        _post(START + 20);
        VM.warp(START + 30);
        _confirm(higher);
        _confirm(lower);
        VM.assertEq(bridge.anchor(), higher.state.blocks, "commitment");
        VM.assertEq(bridge.anchorHeight(), higher.state.height, "height");
        VM.assertEq(bridge.anchorTime(), START + 5, "time");
        VM.assertEq(bridge.held(), 800, "held");
    }

    function test_aStateInAMigrationIsNoAnchor() public {
        machine.put(hex"04", abi.encodePacked(uint8(4), uint8(1), uint64(2)));
        Settled memory migrating = _post(START);
        _expect(StateProofs.Migrating.selector);
        _confirm(migrating);
    }

    function test_theCountOfDeliveredMessagesCannotContradictTheAnchor() public {
        bridge.send(1, "second");
        machine.follow(address(bridge), 2);
        Settled memory lower = _post(START);
        machine.follow(address(bridge), 1);
        _settle();
        machine.follow(address(bridge), 0);
        _assertContradictions(lower, _post(START));
    }

    function test_theCountOfWithdrawalsCannotContradictTheAnchor() public {
        machine.setAccount(2, keccak256("two"));
        Settled memory lower = _post(START);
        machine.setAccount(1, keccak256("one"));
        _settle();
        machine.setAccount(0, 0);
        _assertContradictions(lower, _post(START));
    }

    function test_aFrozenBridgeTakesNeitherEtherNorMessagesNorStates() public {
        Settled memory lower = _post(START);
        _settle();
        _freeze();
        Settled memory fresh = _post(VM.getBlockTimestamp());
        _expect(StateBridge.Frozen.selector);
        bridge.deposit{value: 1 gwei}("a");
        _expect(StateBridge.Frozen.selector);
        bridge.depositOnce{value: 1 gwei}("a", "id");
        _expect(StateBridge.Frozen.selector);
        bridge.send(1, "a");
        _expect(StateBridge.Frozen.selector);
        _confirm(fresh);
        _expect(StateBridge.Frozen.selector);
        _confirm(lower);
    }

    function testFuzz_refusesDepositsWhileNoStateIsPostedWithinTheWindow(bool hasExit) public {
        if (!hasExit) _open(0, "");
        VM.warp(START + WINDOW);
        bridge.deposit{value: 1 gwei}("a");
        VM.warp(START + WINDOW + 1);
        _expect(StateBridge.NotSettling.selector);
        bridge.deposit{value: 1 gwei}("a");
        _expect(StateBridge.NotSettling.selector);
        bridge.depositOnce{value: 1 gwei}("a", "id");
        _post(START + 1);
        bridge.depositOnce{value: 1 gwei}("a", "id");
    }

    function test_refusesDepositsWhileItCanBeFrozen() public {
        VM.warp(START + DELAY);
        _post(START + DELAY);
        bridge.deposit{value: 1 gwei}("a");
        VM.warp(START + DELAY + 1);
        _expect(StateBridge.NotSettling.selector);
        bridge.deposit{value: 1 gwei}("a");
    }

    function test_eachSenderDepositsOnceForAnId() public {
        _open(DELAY, Owners.TABLE);
        VM.assertEq(bridge.depositOnce{value: 5 gwei}("a", "id"), 0, "first");
        _expect(StateBridge.AlreadyDeposited.selector, 0);
        bridge.depositOnce{value: 6 gwei}("other", "id");
        VM.assertEq(bridge.depositOnce{value: 5 gwei}("a", "another id"), 1, "second");
        VM.deal(ALICE, 5 gwei);
        VM.prank(ALICE);
        bridge.depositOnce{value: 5 gwei}("a", "id");
        VM.assertEq(bridge.depositOf(address(this), "id"), 1, "own");
        VM.assertEq(bridge.depositOf(ALICE, "id"), 3, "Alice's");
        VM.assertEq(bridge.depositOf(BOB, "id"), 0, "unused");
        bytes memory message = abi.encodePacked(uint8(1), ALICE, uint64(0), uint64(5), uint32(1), "a");
        VM.assertEq(keccak256(bridge.read(2, uint64(block.number))), keccak256(message), "message");

        _freeze();
        _expect(StateBridge.AlreadyDeposited.selector, 1);
        bridge.depositOnce{value: 5 gwei}("a", "another id");
    }

    function _assertFreezableAt(uint64 time) private {
        VM.assertEq(bridge.freezableAt(), time, "freezableAt");
        _expect(StateBridge.NotFreezable.selector, time);
        bridge.freeze();
    }

    function _assertContradictions(Settled memory lower, Settled memory higher) private {
        uint64 height = bridge.anchorHeight();
        _expect(StateBridge.ContradictsAnchor.selector, height);
        _confirm(lower);
        _expect(StateBridge.ContradictsAnchor.selector, height);
        _confirm(higher);
    }
}
