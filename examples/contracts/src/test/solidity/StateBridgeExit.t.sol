// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {BalanceTable} from "../../main/solidity/BalanceTable.sol";
import {StateBridge} from "../../main/solidity/StateBridge.sol";
import {StateProofs} from "../../main/solidity/StateProofs.sol";
import {Claimant} from "./Claimant.sol";
import {Owners} from "./Owners.sol";
import {VM} from "./Vm.sol";
import {WithExit} from "./WithExit.sol";

/// What a frozen bridge pays.
contract StateBridgeExitTest is WithExit {
    function test_refundsAndEscapesNeedTheFreezeItself() public {
        uint64 index = _depositFrom(ALICE, 7 gwei);
        bytes memory proof = _proof(ALICE);
        VM.warp(START + DELAY + 1);
        _expect(StateBridge.NotFrozen.selector);
        bridge.refund(index);
        _expect(StateBridge.NotFrozen.selector);
        bridge.escape(ALICE, proof);
        VM.startPrank(ALICE);
        _expect(StateBridge.NotFrozen.selector);
        bridge.refundTo(index, COLD);
        _expect(StateBridge.NotFrozen.selector);
        bridge.escapeTo(COLD, proof);
    }

    /// The chain has delivered the deposit and withdrawn again after the anchor, and the freeze undoes both.
    function test_theThreePartsEmptyTheBridge() public {
        (bytes memory withdrawal, uint64 index, bytes memory proof) = _oweAliceEachPart();
        bytes memory ofBob = _proof(BOB);
        machine.follow(address(bridge), index + 1);
        bytes memory undone = machine.withdraw(BOB, 400, -1);
        _post(START);
        _freeze();

        bytes memory path = machine.path(1, 2);
        _expect(StateBridge.UnknownRoot.selector, 2);
        bridge.claim(undone, 2, path);
        bridge.claim(withdrawal, 1, "");
        VM.expectEmit();
        emit StateBridge.Refunded(index, ALICE, 7);
        bridge.refund(index);
        VM.expectEmit();
        emit StateBridge.Escaped(ALICE, ALICE, 500);
        bridge.escape(ALICE, proof);
        VM.assertEq(bridge.held(), 400, "held");
        VM.assertTrue(bridge.refunded(index) && bridge.escaped(ALICE) && !bridge.escaped(BOB), "records");
        _assertNothingIsDue(withdrawal, index, proof);
        bridge.escape(BOB, ofBob);
        VM.assertEq(ALICE.balance, 607 gwei, "Alice");
        VM.assertEq(BOB.balance, 400 gwei, "Bob");
        VM.assertEq(address(bridge).balance, 0, "bridge");
    }

    function test_refundsOnlyUndeliveredEther() public {
        uint64 deposit = _depositFrom(BOB, 7 gwei);
        uint64 message = bridge.send(0, "no ether");
        _freeze();
        uint64[4] memory others = [deposit - 1, message, message + 1, type(uint64).max];
        for (uint256 i = 0; i < others.length; i++) {
            _expect(StateBridge.NothingDue.selector);
            bridge.refund(others[i]);
        }
        bridge.refund(deposit);
        VM.assertEq(BOB.balance, 7 gwei, "refund");
    }

    function test_anEscapeNeedsTheOwnersEntryInTheTableAtTheAnchor() public {
        bytes memory earlier = _proof(ALICE);
        _credit(Owners.account(2), 0);
        bytes memory ofOtherTable = Owners.key("debt/", Owners.account(3));
        machine.putInTable(ofOtherTable, Owners.value(5));
        _settle();
        bytes memory ofAlice = _proof(ALICE);
        bytes[3] memory nothing =
            [_proof(Owners.account(2)), machine.proveInTable(ofOtherTable), _proof(Owners.account(4))];
        _credit(ALICE, 1000);
        bytes memory later = _proof(ALICE);
        _post(START);
        _freeze();

        _expect(StateProofs.OtherState.selector);
        bridge.escape(ALICE, earlier);
        _expect(StateProofs.OtherState.selector);
        bridge.escape(ALICE, later);
        _expect(StateProofs.WrongNodes.selector);
        bridge.escape(BOB, ofAlice);
        // This address leads to Alice's leaf.
        _expect(StateBridge.NothingDue.selector);
        VM.prank(address(uint160(ALICE) ^ (1 << 159)));
        bridge.escapeTo(COLD, ofAlice);
        for (uint256 i = 0; i < nothing.length; i++) {
            _expect(StateBridge.NothingDue.selector);
            bridge.escape(Owners.account(2 + i), nothing[i]);
        }
        VM.assertEq(bridge.held(), 1000, "held");
    }

    function test_aTableThatPromisesTooMuchTakesNothingFromTheOtherParts() public {
        _credit(BOB, (1 << 63) - 1);
        (bytes memory withdrawal, uint64 index, bytes memory proof) = _oweAliceEachPart();
        _freeze();
        bridge.escape(BOB, _proof(BOB));
        VM.assertEq(BOB.balance, 900 gwei, "all that is held");
        _expect(StateBridge.NothingDue.selector);
        bridge.escape(ALICE, proof);
        bridge.claim(withdrawal, 1, "");
        bridge.refund(index);
        VM.assertEq(ALICE.balance, 107 gwei, "the other parts");
    }

    function test_refusesEntriesThatAreNoBalances() public {
        bytes[10] memory values = [
            bytes(""),
            '""',
            '15"',
            '"15',
            '"-5"',
            '"/5"',
            '"5:"',
            '"9223372036854775808"',
            '"18446744073709551621"',
            '"00000000000000000005"'
        ];
        for (uint256 i = 0; i < values.length; i++) {
            machine.putInTable(Owners.key(Owners.TABLE, Owners.account(i)), values[i]);
        }
        _settle();
        _freeze();
        for (uint256 i = 0; i < values.length; i++) {
            bytes memory proof = _proof(Owners.account(i));
            _expect(BalanceTable.MalformedBalance.selector);
            bridge.escape(Owners.account(i), proof);
        }
    }

    function testFuzz_paysAnyBalanceToAnyAddressFromATableWithTheLongestName(uint64 amountGwei, uint160 number) public {
        amountGwei = amountGwei >> 1 >> (amountGwei % 63) | 1;
        address owner = address(number | 1 << 100); // No precompiled contract.
        VM.assume(owner.code.length == 0 && owner.balance == 0 && owner != address(VM));
        bytes memory key = Owners.key(new bytes(214), owner);
        _open(DELAY, new bytes(214));
        VM.assume(owner.code.length == 0);
        bridge.deposit{value: uint256(amountGwei) * 1 gwei}("a");
        machine.follow(address(bridge), 1);
        machine.hold(amountGwei);
        machine.putInTable(key, Owners.value(amountGwei));
        _settle();
        _freeze();
        bridge.escape(owner, machine.proveInTable(key));
        VM.assertEq(owner.balance, uint256(amountGwei) * 1 gwei, "paid");
    }

    function test_aPayeeThatRefusesEtherDirectsItElsewhere() public {
        (bytes memory withdrawal, uint64 index, bytes memory proof) = _oweAliceEachPart();
        _freeze();
        _makeAliceAContract().set(true, "");
        _expectFailedPayment(100 gwei);
        bridge.claim(withdrawal, 1, "");
        _expectFailedPayment(7 gwei);
        bridge.refund(index);
        _expectFailedPayment(500 gwei);
        bridge.escape(ALICE, proof);

        VM.startPrank(ALICE);
        VM.expectEmit();
        emit StateBridge.Claimed(0, COLD, 100);
        bridge.claimTo(withdrawal, 1, "", COLD);
        VM.expectEmit();
        emit StateBridge.Refunded(index, COLD, 7);
        bridge.refundTo(index, COLD);
        VM.expectEmit();
        emit StateBridge.Escaped(ALICE, COLD, 500);
        bridge.escapeTo(COLD, proof);
        VM.stopPrank();
        VM.assertEq(COLD.balance, 607 gwei, "directed");
        _assertNothingIsDue(withdrawal, index, proof);
    }

    function test_onlyThePayeeDirectsAPaymentAndNotToAddressZero() public {
        (bytes memory withdrawal, uint64 index, bytes memory proof) = _oweAliceEachPart();
        _freeze();
        // The payee's signature on the transaction is not enough: it may have called any contract.
        VM.startPrank(BOB, ALICE);
        _expect(StateBridge.NotPayee.selector, uint160(ALICE));
        bridge.claimTo(withdrawal, 1, "", BOB);
        _expect(StateBridge.NotPayee.selector, uint160(ALICE));
        bridge.refundTo(index, BOB);
        _expect(StateProofs.WrongNodes.selector);
        bridge.escapeTo(BOB, proof);
        VM.stopPrank();

        VM.startPrank(ALICE);
        _expect(StateBridge.NoRecipient.selector);
        bridge.claimTo(withdrawal, 1, "", address(0));
        _expect(StateBridge.NoRecipient.selector);
        bridge.refundTo(index, address(0));
        _expect(StateBridge.NoRecipient.selector);
        bridge.escapeTo(address(0), proof);
        _expect(StateBridge.NotWithdrawn.selector);
        bridge.claimTo(abi.encodePacked(uint64(0), ALICE, uint64(101), int64(-1)), 1, "", COLD);
    }

    function test_aPayeeThatCallsBackIsPaidOnce() public {
        (, uint64 index, bytes memory proof) = _oweAliceEachPart();
        _freeze();
        Claimant alice = _makeAliceAContract();
        bytes[2] memory calls = [abi.encodeCall(bridge.refund, (index)), abi.encodeCall(bridge.escape, (ALICE, proof))];
        for (uint256 i = 0; i < calls.length; i++) {
            alice.set(false, calls[i]);
            (bool accepted,) = address(bridge).call(calls[i]);
            VM.assertTrue(accepted && bytes4(alice.answer()) == StateBridge.NothingDue.selector, "second call");
        }
        VM.assertEq(ALICE.balance, 507 gwei, "paid");
    }

    function test_anEscapeFromInsideAnotherSeesWhatIsLeft() public {
        _credit(BOB, 1000);
        _settle();
        _depositFrom(COLD, 5000 gwei);
        _freeze();
        _makeAliceAContract().set(false, abi.encodeCall(bridge.escape, (BOB, _proof(BOB))));
        bridge.escape(ALICE, _proof(ALICE));
        VM.assertEq(BOB.balance, 400 gwei, "the rest");
    }

    /// Gives Alice a settled withdrawal of 100 gwei, an undelivered deposit of 7, and a balance of 500.
    function _oweAliceEachPart() private returns (bytes memory withdrawal, uint64 index, bytes memory proof) {
        withdrawal = machine.withdraw(ALICE, 100, -1);
        machine.hold(900);
        _credit(ALICE, 500);
        _settle();
        return (withdrawal, _depositFrom(ALICE, 7 gwei), _proof(ALICE));
    }

    function _assertNothingIsDue(bytes memory withdrawal, uint64 index, bytes memory proof) private {
        _expect(StateBridge.AlreadyClaimed.selector, 0);
        bridge.claim(withdrawal, 1, "");
        _expect(StateBridge.NothingDue.selector);
        bridge.refund(index);
        _expect(StateBridge.NothingDue.selector);
        bridge.escape(ALICE, proof);
        VM.startPrank(ALICE);
        _expect(StateBridge.AlreadyClaimed.selector, 0);
        bridge.claimTo(withdrawal, 1, "", BOB);
        _expect(StateBridge.NothingDue.selector);
        bridge.refundTo(index, BOB);
        _expect(StateBridge.NothingDue.selector);
        bridge.escapeTo(BOB, proof);
        VM.stopPrank();
    }

    function _makeAliceAContract() private returns (Claimant) {
        VM.etch(ALICE, type(Claimant).runtimeCode);
        return Claimant(payable(ALICE));
    }

    function _expectFailedPayment(uint256 amountWei) private {
        VM.expectRevert(abi.encodeWithSelector(StateBridge.PaymentFailed.selector, ALICE, amountWei));
    }
}
