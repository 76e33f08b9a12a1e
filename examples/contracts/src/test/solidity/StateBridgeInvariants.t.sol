// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {StateBridge} from "../../main/solidity/StateBridge.sol";
import {Machine, Settled} from "./Machine.sol";
import {VM} from "./Vm.sol";

/// Users, honest members and relayers, who act in any order. The machine follows W1 to W3 with what `read` returns.
contract StateWorld {
    Machine private immutable machine = new Machine(keccak256("genesis"));
    StateBridge public immutable bridge;

    // In wei.
    uint256 public held;
    uint256 public undelivered;
    uint256 public unpaid;
    uint256 public forced;

    uint64 private delivered;
    bytes[] private withdrawals;
    uint256[] private amounts;
    bytes[] private confirmations;
    uint64[] private counts;
    mapping(uint64 count => bool) private isConfirmed;
    mapping(uint64 index => bool) private isPaid;

    constructor() {
        VM.deal(address(this), 1 << 128);
        bridge = new StateBridge(keccak256("genesis"), machine.client(), 1, 1000, block.chainid, 0, "");
        settle(false);
        confirm(0);
    }

    /// @param fails whether the machine's handler will throw
    function deposit(uint32 amount, bool fails) external {
        uint256 value = (uint256(amount) + 1) * 1 gwei;
        bridge.deposit{value: value}(abi.encodePacked(fails));
        undelivered += value;
    }

    function force(uint32 amountWei) external {
        VM.deal(address(bridge), address(bridge).balance + amountWei);
        forced += amountWei;
    }

    function deliver() external {
        bytes memory batch = bridge.read(delivered, uint64(block.number));
        for (uint256 start = 1; start < batch.length; start += 41) {
            uint256 amount = uint64(bytes8(this.slice(batch, start + 28, 8)));
            undelivered -= amount * 1 gwei;
            if (batch[start + 40] == 0) held += amount * 1 gwei;
            else _append(amount, int64(delivered));
            delivered++;
        }
    }

    function withdraw(uint32 amount) external {
        if (held == 0) return;
        uint256 amountGwei = 1 + amount % (held / 1 gwei);
        held -= amountGwei * 1 gwei;
        _append(amountGwei, -1);
    }

    function settle(bool endsEpoch) public {
        machine.follow(address(bridge), delivered);
        Settled memory settled = machine.settle(endsEpoch);
        confirmations.push(
            abi.encodeCall(bridge.confirm, (settled.state, settled.slot, settled.proofs[5], settled.proofs[7]))
        );
        counts.push(uint64(withdrawals.length));
    }

    function confirm(uint256 pick) public {
        pick %= confirmations.length;
        (bool accepted,) = address(bridge).call(confirmations[pick]);
        require(accepted, "confirm");
        isConfirmed[counts[pick]] = true;
    }

    /// Tries a withdrawal under each root that has it, from any one on, whether or not that root is confirmed.
    function claim(uint8 pick, uint8 first) external {
        if (withdrawals.length == 0) return;
        uint64 index = uint64(pick % withdrawals.length);
        for (uint256 i = 0; i < counts.length; i++) {
            uint64 count = counts[(first + i) % counts.length];
            if (count <= index) continue;
            bytes memory call = abi.encodeCall(bridge.claim, (withdrawals[index], count, machine.path(index, count)));
            (bool accepted,) = address(bridge).call(call);
            require(accepted == (isConfirmed[count] && !isPaid[index]), "paid exactly once");
            if (accepted) (isPaid[index], unpaid) = (true, unpaid - amounts[index]);
        }
    }

    function eachRecipientHasAtMostOnePayment() external view returns (bool) {
        for (uint64 i = 0; i < withdrawals.length; i++) {
            if (bridge.paid(i) != isPaid[i] || _recipient(i).balance != (isPaid[i] ? amounts[i] : 0)) return false;
        }
        return true;
    }

    function slice(bytes calldata data, uint256 start, uint256 length) external pure returns (bytes memory) {
        return data[start:][:length];
    }

    function _append(uint256 amountGwei, int64 message) private {
        withdrawals.push(machine.withdraw(_recipient(withdrawals.length), uint64(amountGwei), message));
        amounts.push(amountGwei * 1 gwei);
        unpaid += amountGwei * 1 gwei;
    }

    function _recipient(uint256 index) private pure returns (address) {
        return address(uint160(0xabcd0000 + index));
    }
}

contract StateBridgeInvariantsTest {
    StateWorld private world;

    function setUp() public {
        world = new StateWorld();
    }

    function targetContracts() external view returns (address[] memory targets) {
        targets = new address[](1);
        targets[0] = address(world);
    }

    /// B4 and B5 of doc/spec/bridges.md#the-bridge-of-a-state-machine.
    function invariant_nothingIsPaidTwiceAndTheBalanceCoversAllClaims() public view {
        VM.assertTrue(world.eachRecipientHasAtMostOnePayment(), "payments");
        uint256 claims = world.held() + world.undelivered() + world.unpaid();
        VM.assertEq(address(world.bridge()).balance, claims + world.forced(), "balance");
    }
}
