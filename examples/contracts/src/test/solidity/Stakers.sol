// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {LightClient} from "../../main/solidity/LightClient.sol";
import {StakeTable} from "../../main/solidity/StakeTable.sol";
import {VM} from "./Vm.sol";

/// A light client whose committee a test sets, as a quorum could.
contract Committee {
    bytes32 public constant genesis = keccak256("genesis");
    bytes32 public committee = keccak256("");

    function set(bytes memory members) external {
        committee = keccak256(members);
    }
}

/// Plays the stakers of a table. Members are named by their private keys.
abstract contract Stakers {
    uint64 internal constant PERIOD = 1 days;
    uint64 internal constant DELAY = 7 days;
    uint64 internal constant MINIMUM = 10;
    address internal constant ADMITTER = address(0xad);

    Committee internal immutable light = new Committee();
    StakeTable internal table;

    function deploy(address admitter) internal {
        table = new StakeTable(LightClient(address(light)), PERIOD, MINIMUM, 40, admitter, DELAY);
    }

    /// The call with which an owner raises a member's stake to an amount.
    function registration(address owner, uint256 member, uint256 amount, bytes memory url)
        internal
        view
        returns (bytes memory)
    {
        (,, uint32 nonce,) = table.stakes(VM.addr(member));
        bytes memory scope = abi.encode(keccak256("hotshot4j/stake-registration"), block.chainid, table, owner);
        bytes memory seat = abi.encode(VM.addr(member), member, amount, nonce, keccak256(url));
        bytes memory signatures = signed(member, keccak256(bytes.concat(scope, seat)));
        return abi.encodeCall(table.register, (VM.addr(member), bytes32(member), url, signatures));
    }

    function signed(uint256 member, bytes32 digest) private pure returns (bytes memory) {
        (uint8 v, bytes32 r, bytes32 s) = VM.sign(member, digest);
        return abi.encodePacked(r, s, v, new bytes(129));
    }

    /// Returns the error, or nothing if the call succeeds.
    function attempt(address caller, uint256 amountWei, bytes memory data) internal returns (bytes memory) {
        VM.deal(caller, caller.balance + amountWei);
        VM.prank(caller);
        (bool accepted, bytes memory refusal) = address(table).call{value: amountWei}(data);
        if (accepted) return "";
        VM.deal(caller, caller.balance - amountWei);
        require(refusal.length != 0, "every refusal has a reason");
        return refusal;
    }

    function stakeOf(uint256 member) internal view returns (uint64 amount) {
        (, amount,,) = table.stakes(VM.addr(member));
    }

    function register(address owner, uint256 member, uint256 added) internal returns (bytes memory) {
        return attempt(owner, added * 1 gwei, registration(owner, member, stakeOf(member) + added, "url"));
    }

    function resign(address caller, uint256 member) internal returns (bytes memory) {
        return attempt(caller, 0, abi.encodeCall(table.resign, (VM.addr(member))));
    }

    function claim(address caller, uint256 member, bytes memory committee) internal returns (bytes memory) {
        return attempt(caller, 0, abi.encodeCall(table.claim, (VM.addr(member), committee)));
    }

    function seal() internal returns (bytes memory) {
        return attempt(address(0x5ea1), 0, abi.encodeCall(table.seal, ()));
    }

    function pass(uint256 time) internal {
        VM.warp(block.timestamp + time);
        VM.roll(block.number + 1);
    }

    function ok(bytes memory refusal) internal pure {
        VM.assertEq(bytes32(refusal), 0, "refused");
    }
}
