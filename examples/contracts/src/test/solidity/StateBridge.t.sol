// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {Inbox} from "../../main/solidity/Inbox.sol";
import {LightClient} from "../../main/solidity/LightClient.sol";
import {MessageQueue} from "../../main/solidity/MessageQueue.sol";
import {SettledBlock} from "../../main/solidity/SettledBlock.sol";
import {StateBridge} from "../../main/solidity/StateBridge.sol";
import {StateProofs} from "../../main/solidity/StateProofs.sol";
import {Balances} from "./Balances.sol";
import {Claimant} from "./Claimant.sol";
import {Machine, Settled} from "./Machine.sol";
import {VM} from "./Vm.sol";

contract StateBridgeTest {
    bytes32 private constant GENESIS = keccak256("genesis");
    uint64 private constant WINDOW = 1000;
    address private constant ALICE = address(0xa11ce);

    Machine private machine;
    StateBridge private bridge;

    /// An open bridge with one delivered deposit.
    function setUp() public {
        VM.deal(address(this), 1 << 128);
        machine = new Machine(GENESIS);
        bridge = this.create(GENESIS, machine.client(), block.chainid);
        machine.follow(address(bridge), 0);
        _settle();
        bridge.deposit{value: 1000 gwei}("alice");
        machine.follow(address(bridge), 1);
    }

    function create(bytes32 genesis, LightClient client, uint256 chainId) external returns (StateBridge) {
        return new StateBridge{salt: 0}(genesis, client, 1, WINDOW, chainId, 0, "");
    }

    function test_needsTheNetworksLightClientAndTheChainId() public {
        LightClient client = machine.client();
        _expect(MessageQueue.NoLightClient.selector);
        this.create(GENESIS, LightClient(address(0)), block.chainid);
        VM.expectRevert(abi.encodeWithSelector(MessageQueue.WrongGenesis.selector, 0, GENESIS));
        this.create(0, client, block.chainid);
        VM.expectRevert(abi.encodeWithSelector(StateBridge.WrongChain.selector, 5, block.chainid));
        this.create(GENESIS, client, 5);
        VM.assertTrue(bridge.exit() == address(bridge) && bridge.chainId() == block.chainid, "getters");
    }

    /// A function that exists would name its error.
    function test_hasNoFunctionForHeadersAndTakesNoPlainTransfer() public {
        SettledBlock memory header;
        (bool accepted, bytes memory reason) = address(bridge).call(abi.encodeCall(Inbox.confirm, (header)));
        VM.assertTrue(!accepted && reason.length == 0, "header");
        (accepted,) = address(bridge).call{value: 1 gwei}("");
        VM.assertTrue(!accepted, "transfer");
    }

    function test_aDepositIsAMessageWithItsAmount() public {
        bridge.send(0, "free");
        VM.assertEq(bridge.deposit{value: 7 gwei}(new bytes(4096)), 2, "index");
        bytes memory sent = abi.encodePacked(this, uint64(0), uint64(0), uint32(4), "free");
        bytes memory deposited = abi.encodePacked(this, uint64(0), uint64(7), uint32(4096), new bytes(4096));
        bytes memory expected = abi.encodePacked(uint8(2), sent, deposited);
        VM.assertEq(keccak256(bridge.read(1, uint64(block.number))), keccak256(expected), "messages");
    }

    function test_refusesInvalidDeposits() public {
        uint256 room = ((1 << 63) - 1 - 1000) * 1 gwei;
        uint256[5] memory amounts = [0, 1, 1 gwei + 1, room + 1 gwei, ((1 << 64) + 1) * 1 gwei];
        for (uint256 i = 0; i < amounts.length; i++) {
            VM.expectRevert(abi.encodeWithSelector(StateBridge.InvalidAmount.selector, amounts[i]));
            bridge.deposit{value: amounts[i]}("a");
        }
        for (uint256 length = 0; length <= 4097; length += 4097) {
            VM.expectRevert(abi.encodeWithSelector(MessageQueue.InvalidDataLength.selector, length));
            bridge.deposit{value: 1 gwei}(new bytes(length));
        }
        bridge.deposit{value: room}("a");
    }

    function test_anOverdueMessageStopsDepositsButNotClaims() public {
        machine.follow(address(bridge), 0);
        bytes memory withdrawal = machine.withdraw(ALICE, 5, -1);
        _settle();
        VM.warp(block.timestamp + WINDOW + 1);
        _expect(StateBridge.Overdue.selector);
        bridge.deposit{value: 1 gwei}("a");
        bridge.claim(withdrawal, 1, "");
        machine.follow(address(bridge), 1);
        _settle();
        bridge.deposit{value: 1 gwei}("a");
    }

    function test_opensOnlyWhenTheChainFollowsIt() public {
        machine = new Machine(GENESIS);
        bridge = this.create(GENESIS, machine.client(), block.chainid);
        _refuses(machine.settle(false), abi.encodePacked(MessageQueue.NoPosition.selector));
        _expect(StateBridge.NotOpen.selector);
        bridge.deposit{value: 1 gwei}("a");
        machine.follow(address(bridge), 0);
        Settled memory settled = machine.settle(false);
        VM.expectEmit();
        emit StateBridge.Opened(2);
        _confirm(settled);
        VM.assertTrue(bridge.isOpen() && bridge.withdrawals() == 0, "open");
    }

    function test_anOlderStateAddsItsRootAndLowersNothing() public {
        machine.follow(address(bridge), 0);
        bytes memory withdrawal = machine.withdraw(ALICE, 5, -1);
        Settled memory older = machine.settle(false);
        machine.follow(address(bridge), 1);
        machine.withdraw(ALICE, 6, -1);
        _settle();
        bytes32 root = machine.root(0, 1);
        VM.expectEmit();
        emit StateBridge.RootStored(1, root);
        _confirm(older);
        VM.assertTrue(bridge.next() == 1 && bridge.withdrawals() == 2, "lowered");
        bridge.claim(withdrawal, 1, "");
    }

    function test_neverReplacesARootAndStoresNoneForNoWithdrawals() public {
        machine.setAccount(0, keccak256("a root"));
        _settle();
        VM.assertEq(bridge.roots(0), 0, "root of none");
        machine.withdraw(ALICE, 5, -1);
        _settle();
        machine.setAccount(1, keccak256("a root"));
        _settle();
        VM.assertEq(bridge.roots(1), machine.root(0, 1), "root");
    }

    function test_refusesUnsettledStates() public {
        Settled memory settled = machine.settle(false);
        settled.slot--;
        _refuses(settled, abi.encodePacked(StateProofs.UnknownState.selector));
        settled.slot++;
        bytes32 accepted = settled.state.blocks;
        bytes memory withdrawal = machine.withdraw(ALICE, 5, -1);
        bytes memory position = settled.proofs[5];
        (settled.state.blocks, settled.proofs) = machine.prove();
        _refuses(settled, abi.encodePacked(StateProofs.UnknownState.selector));
        settled.state.blocks = accepted;
        _refuses(settled, abi.encodePacked(StateProofs.OtherState.selector));
        settled.proofs[5] = position;
        _refuses(settled, abi.encodePacked(StateProofs.OtherState.selector));

        // The light client alone is not enough.
        machine.settle(false);
        VM.expectRevert(abi.encodeWithSelector(StateBridge.UnknownRoot.selector, 1));
        bridge.claim(withdrawal, 1, "");
    }

    function test_refusesImpossibleStates() public {
        machine.follow(address(bridge), 2);
        _refuses(machine.settle(false), abi.encodeWithSelector(MessageQueue.NeverSent.selector, 2, 1));
        machine.follow(address(bridge), 1);
        for (uint256 length = 47; length <= 49; length += 2) {
            machine.put(hex"07", new bytes(length));
            _refuses(machine.settle(false), abi.encodeWithSelector(StateBridge.UnknownFormat.selector, 7));
        }
        machine.put(hex"05", abi.encodePacked(bridge));
        _refuses(machine.settle(false), abi.encodeWithSelector(StateBridge.UnknownFormat.selector, 5));
    }

    function test_waitsForTheEndOfAMigration() public {
        machine.put(hex"04", abi.encodePacked(uint8(2), uint8(1), uint64(3)));
        _refuses(machine.settle(false), abi.encodePacked(StateProofs.Migrating.selector));
        machine.put(hex"04", abi.encodePacked(uint8(2), uint8(0), uint64(3)));
        _settle();
    }

    function test_aSecondBridgeOnTheSameLightClientNeverOpens() public {
        address followed = address(bridge);
        machine.withdraw(ALICE, 5, -1);
        bridge = new StateBridge(GENESIS, machine.client(), 2, WINDOW, block.chainid, 0, "");
        _refuses(machine.settle(false), abi.encodeWithSelector(MessageQueue.OtherInbox.selector, followed));
    }

    /// The creator, the salt and the light client's address are the same there.
    function test_theBridgeOnAnotherL1NeverOpens() public {
        address followed = address(bridge);
        machine.withdraw(ALICE, 5, -1);
        VM.chainId(5);
        bridge = this.create(GENESIS, machine.client(), 5);
        _refuses(machine.settle(false), abi.encodeWithSelector(MessageQueue.OtherInbox.selector, followed));
    }

    /// It has the same members, and names this bridge.
    function test_refusesANetworkWithAnotherGenesis() public {
        Machine other = new Machine(keccak256("another genesis"));
        other.settle(false);
        other.follow(address(bridge), 1);
        other.withdraw(ALICE, 5, -1);
        machine.settle(false);
        _refuses(other.settle(false), abi.encodePacked(StateProofs.UnknownState.selector));
    }

    function test_noKeyOfTheApplicationPassesForTheAccount() public {
        bytes memory forged = abi.encodePacked(uint64(0), ALICE, uint64(1000), int64(-1));
        bytes memory account = abi.encodePacked(uint64(0), uint64(1), machine.leafOf(forged));
        machine.put(hex"0007", account);
        Settled memory settled = machine.settle(false);
        settled.proofs[7] = settled.proofs[0];
        _refuses(settled, abi.encodePacked(StateProofs.WrongNodes.selector));
        _settle();
        VM.assertEq(bridge.withdrawals(), 0, "withdrawals");

        // Nor does a value that is the encoding of the account's leaf.
        bytes memory leaf = abi.encodePacked(uint8(0), uint32(1), uint8(7), uint32(48), account);
        machine.put(hex"0007", leaf);
        machine.setAccount(0, 0);
        settled = machine.settle(false);
        bytes memory proof = settled.proofs[7];
        uint256 start = 8 + 4 + 4 + (10 + 3 * 40) + 4;
        for (uint256 i = 0; i < leaf.length; i++) {
            proof[start + i] = leaf[i];
        }
        _refuses(settled, abi.encodePacked(StateProofs.WrongNodes.selector));
    }

    function test_paysEachWithdrawalOnceUnderAnyRoot() public {
        bytes[] memory all = new bytes[](7);
        for (uint64 i = 0; i < all.length; i++) {
            all[i] = machine.withdraw(ALICE, 5, i % 2 == 0 ? -1 : int64(i));
            _settle();
        }
        for (uint64 i = 0; i < all.length; i++) {
            bytes memory path = machine.path(i, 7);
            VM.assertTrue(!bridge.paid(i), "paid before");
            VM.expectEmit();
            emit StateBridge.Claimed(i, ALICE, 5);
            bridge.claim(all[i], 7, path);
            VM.assertEq(ALICE.balance, (i + 1) * 5 gwei, "balance");
            for (uint64 count = i + 1; count <= 7; count++) {
                path = machine.path(i, count);
                VM.expectRevert(abi.encodeWithSelector(StateBridge.AlreadyClaimed.selector, i));
                bridge.claim(all[i], count, path);
            }
        }
    }

    function test_refusesAlteredAndInventedWithdrawals() public {
        machine.withdraw(ALICE, 5, -1);
        bytes memory withdrawal = machine.withdraw(ALICE, 6, 0);
        _settle();
        machine.withdraw(ALICE, 7, -1);
        _settle();
        bytes memory path = machine.path(1, 3);
        // Each byte of the index, the recipient, the amount and the message, and then of the path.
        for (uint256 i = 0; i < 44 + 64; i++) {
            (bytes memory part, uint256 place) = i < 44 ? (withdrawal, i) : (path, i - 44);
            part[place] ^= 0x01;
            _isNotWithdrawn(withdrawal, 3, path);
            part[place] ^= 0x01;
        }
        _isNotWithdrawn(withdrawal, 2, path);
        _isNotWithdrawn(withdrawal, 3, "");
        _isNotWithdrawn(withdrawal, 3, machine.path(1, 2));
        _isNotWithdrawn(withdrawal, 3, abi.encodePacked(path, bytes32(0)));
        _isNotWithdrawn(withdrawal, 3, abi.encodePacked(machine.path(1, 2), uint8(0)));
        _isNotWithdrawn(abi.encodePacked(withdrawal, uint8(0)), 3, path);
        _isNotWithdrawn("", 3, path);
        _isNotWithdrawn(abi.encodePacked(uint64(3), ALICE, uint64(6), int64(-1)), 3, path);
        bridge.claim(withdrawal, 3, path);
    }

    function test_aRecipientThatCallsBackIsPaidEachWithdrawalOnce() public {
        Claimant claimant = new Claimant();
        bytes[3] memory all;
        for (uint256 i = 0; i < 3; i++) {
            all[i] = machine.withdraw(address(claimant), 5, -1);
        }
        _settle();
        claimant.set(false, abi.encodeCall(bridge.claim, (all[0], 3, machine.path(0, 3))));
        bridge.claim(all[0], 3, machine.path(0, 3));
        bytes memory refusal = abi.encodeWithSelector(StateBridge.AlreadyClaimed.selector, 0);
        VM.assertEq(keccak256(claimant.answer()), keccak256(refusal), "the same withdrawal");

        // The records of these two share a storage slot.
        claimant.set(false, abi.encodeCall(bridge.claim, (all[2], 3, machine.path(2, 3))));
        bridge.claim(all[1], 3, machine.path(1, 3));
        VM.assertTrue(bridge.paid(0) && bridge.paid(1) && bridge.paid(2), "records");
        VM.assertEq(address(claimant).balance, 15 gwei, "balance");
    }

    function test_aRefusedPaymentBlocksNobodyAndCanBeRepeated() public {
        Claimant claimant = new Claimant();
        claimant.set(true, "");
        bytes memory refused = machine.withdraw(address(claimant), 5, -1);
        bytes memory other = machine.withdraw(ALICE, 6, -1);
        _settle();
        bytes memory path = machine.path(0, 2);
        VM.expectRevert(abi.encodeWithSelector(StateBridge.PaymentFailed.selector, claimant, 5 gwei));
        bridge.claim(refused, 2, path);
        bridge.claim(other, 2, machine.path(1, 2));
        claimant.set(false, "");
        bridge.claim(refused, 2, path);
        VM.assertEq(address(bridge).balance, 989 gwei, "balance");
    }

    function test_forcedEtherChangesNothing() public {
        VM.deal(address(bridge), address(bridge).balance + 1 ether + 1);
        VM.assertEq(bridge.deposit{value: 2 gwei}("a"), 1, "index");
        bytes memory withdrawal = machine.withdraw(ALICE, 1002, -1);
        _settle();
        bridge.claim(withdrawal, 1, "");
        VM.assertEq(address(bridge).balance, 1 ether + 1, "balance");
    }

    function test_aRootOutlivesItsStateAndItsMembers() public {
        bytes memory withdrawal = machine.withdraw(ALICE, 5, -1);
        Settled memory old = _settle();
        machine.settle(true);
        // Posting 8,192 states would be slow, so this raises the light client's count.
        address client = address(machine.client());
        uint256 count = machine.skip(8190);
        VM.store(client, 0, bytes32(count << 192 | uint192(uint256(VM.load(client, 0)))));
        bytes memory later = machine.withdraw(ALICE, 6, -1);
        VM.assertEq(_settle().slot, old.slot, "slot");
        _refuses(old, abi.encodePacked(StateProofs.UnknownState.selector));
        bridge.claim(later, 2, machine.path(1, 2));
        VM.etch(client, "");
        bridge.claim(withdrawal, 1, "");
        VM.assertEq(ALICE.balance, 11 gwei, "balance");
    }

    function test_paysTheLargestAmountAmongVeryManyWithdrawals() public {
        _claimAmong(40, (1 << 40) - 1);
        _claimAmong(62, 0x2aaaaaaaaaaaaaaa);
    }

    /// Claims in a tree of 2^levels withdrawals, of which only the path exists.
    function _claimAmong(uint8 levels, uint64 index) private {
        uint64 amount = (1 << 63) - 1;
        VM.deal(address(bridge), uint256(amount) * 1 gwei);
        bytes memory withdrawal = abi.encodePacked(index, ALICE, amount, int64(-1));
        bytes32 hash = machine.leafOf(withdrawal);
        bytes memory path;
        for (uint8 level = 0; level < levels; level++) {
            bytes32 sibling = keccak256(path);
            path = abi.encodePacked(path, sibling);
            (bytes32 left, bytes32 right) = index >> level & 1 == 0 ? (hash, sibling) : (sibling, hash);
            hash = sha256(abi.encodePacked(uint8(1), left, right));
        }
        machine.setAccount(uint64(1) << levels, hash);
        _settle();
        bridge.claim(withdrawal, uint64(1) << levels, path);
        VM.assertTrue(bridge.paid(index) && address(bridge).balance == 0, "paid");
        for (uint8 bit = 0; bit < 64; bit++) {
            VM.assertTrue(!bridge.paid(index ^ uint64(1) << bit), "another index");
        }
    }

    function test_anotherContractReadsAKey() public {
        Balances balances = new Balances(machine.client());
        machine.put(abi.encodePacked(uint8(0), "balance/", ALICE), abi.encodePacked(uint64(42)));
        Settled memory settled = machine.settle(false);
        VM.assertEq(balances.balanceOf(ALICE, settled.state, settled.slot, settled.proofs[0]), 42, "present");
        VM.assertEq(balances.balanceOf(address(1), settled.state, settled.slot, settled.proofs[0]), 0, "absent");
        _expect(StateProofs.UnknownState.selector);
        balances.balanceOf(ALICE, settled.state, settled.slot + 1, settled.proofs[0]);
    }

    function _settle() private returns (Settled memory settled) {
        settled = machine.settle(false);
        _confirm(settled);
    }

    function _confirm(Settled memory settled) private {
        bridge.confirm(settled.state, settled.slot, settled.proofs[5], settled.proofs[7]);
    }

    function _refuses(Settled memory settled, bytes memory reason) private {
        VM.expectRevert(reason);
        _confirm(settled);
    }

    function _isNotWithdrawn(bytes memory withdrawal, uint64 count, bytes memory path) private {
        _expect(StateBridge.NotWithdrawn.selector);
        bridge.claim(withdrawal, count, path);
    }

    function _expect(bytes4 selector) private {
        VM.expectRevert(abi.encodePacked(selector));
    }
}
