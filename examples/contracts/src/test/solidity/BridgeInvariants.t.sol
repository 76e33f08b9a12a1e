// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {Bridge} from "../../main/solidity/Bridge.sol";
import {Chain, Wallet, Withdrawal} from "./Chain.sol";
import {VM} from "./Vm.sol";

/// Users, honest members and relayers, who act in any order. The chain has one account, and mints what `read` returns.
contract World {
    uint256 private constant KEY = 77;
    uint256 private constant GENESIS_COINS = 5 ether;

    Chain private immutable chain = new Chain();
    Bridge public immutable bridge;

    uint256 public spendable = GENESIS_COINS;
    uint256 public undelivered;
    uint256 public unpaid;
    uint64 public delivered;
    uint64 public highestNext;

    bytes32[] private sent;
    bytes[] private confirmations;
    bytes[] private withdrawals;
    uint256[] private owed;

    constructor() {
        VM.deal(address(this), 1 << 128);
        bridge = new Bridge{value: GENESIS_COINS}(keccak256("genesis"), chain.client(), 1, 1000);
        sent.push(keccak256(abi.encodePacked(bridge, uint64(0), uint64(1), uint32(20), bridge.exit())));
        deliver(0);
    }

    function deposit(uint32 amount) external {
        address to = VM.addr(KEY);
        bool isAllowed = amount > 0 && bridge.next() > 0 && !bridge.overdue();
        (bool accepted,) = address(bridge).call{value: uint256(amount) * 1 gwei}(abi.encodeCall(Bridge.deposit, (to)));
        require(accepted == isAllowed, "deposit");
        if (!accepted) return;
        undelivered += uint256(amount) * 1 gwei;
        sent.push(keccak256(abi.encodePacked(this, uint64(0), uint64(amount), uint32(20), to)));
    }

    /// Like a deposit but for the amount.
    function send(uint8 count) external {
        for (uint256 i = 0; i <= count % 10; i++) {
            address data = address(uint160(sent.length));
            bridge.send(0, abi.encodePacked(data));
            sent.push(keccak256(abi.encodePacked(this, uint64(0), uint64(0), uint32(20), data)));
        }
    }

    function wait(uint8 time) external {
        VM.roll(block.number + 1);
        VM.warp(block.timestamp + time);
    }

    function deliver(uint8 lag) public {
        uint64 until = uint64(block.number > 2 ? block.number - lag % 3 : block.number);
        bytes memory batch = bridge.read(delivered, until);
        uint256 count = uint8(batch[0]);
        require(batch.length == 1 + 60 * count, "every message here has 60 bytes");
        for (uint256 i = 0; i < count; i++) {
            bytes32 hash;
            uint256 amount;
            assembly ("memory-safe") {
                let message := add(add(batch, 33), mul(i, 60))
                hash := keccak256(message, 60)
                amount := mul(shr(192, mload(add(message, 28))), 1000000000)
            }
            require(hash == sent[delivered], "no message is skipped, repeated or changed");
            if (delivered++ > 0) (spendable, undelivered) = (spendable + amount, undelivered - amount);
        }
        if (delivered < sent.length && count < 16) {
            (uint64 number,) = bridge.sentAt(delivered);
            require(number > until, "a short batch is complete");
        }
        confirmations.push(abi.encodeCall(bridge.confirm, (chain.delivering(address(bridge), delivered))));
    }

    function confirm(uint256 pick) external {
        (bool accepted,) = address(bridge).call(confirmations[pick % confirmations.length]);
        require(accepted && bridge.next() >= highestNext, "next only rises");
        highestNext = bridge.next();
    }

    function transferToExit(uint256 value) external {
        value = value % (spendable + 1);
        if (value == 0) return;
        Withdrawal memory made = chain.carrying(2, Wallet.transfer(KEY, uint8(owed.length), bridge.exit(), value));
        withdrawals.push(abi.encodeCall(Bridge.withdraw, (made.settled, made.proof, made.entry)));
        owed.push(value);
        (spendable, unpaid) = (spendable - value, unpaid + value);
    }

    function withdraw(uint256 pick) external {
        if (owed.length == 0) return;
        pick %= owed.length;
        // Anyone can prove the first delivery, so no withdrawal is lost to a late first confirmation.
        (bool accepted,) = address(bridge).call(confirmations[0]);
        (accepted,) = address(bridge).call(withdrawals[pick]);
        require(accepted == (owed[pick] > 0), "paid exactly once");
        (unpaid, owed[pick]) = (unpaid - owed[pick], 0);
    }
}

contract BridgeInvariantsTest {
    World private world;

    function setUp() public {
        world = new World();
    }

    function targetContracts() external view returns (address[] memory targets) {
        targets = new address[](1);
        targets[0] = address(world);
    }

    function invariant_theBalanceCoversAllClaimsAndOnlyDeliveriesAreConfirmed() public view {
        uint256 claims = world.spendable() + world.undelivered() + world.unpaid();
        VM.assertEq(address(world.bridge()).balance, claims, "balance");
        VM.assertTrue(world.highestNext() <= world.bridge().next(), "next only rises");
        VM.assertTrue(world.bridge().next() <= world.delivered(), "confirmed");
    }
}
