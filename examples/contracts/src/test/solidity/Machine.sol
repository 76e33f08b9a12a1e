// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {FinalizedState} from "../../main/solidity/FinalizedState.sol";
import {LightClient} from "../../main/solidity/LightClient.sol";
import {Members, Network} from "./Network.sol";

/// A state that a light client has accepted.
/// @param proofs of the only key in each key space, or of its absence
struct Settled {
    FinalizedState state;
    uint256 slot;
    bytes[8] proofs;
}

/// Plays a state machine with at most one key in each key space, and posts its states to a light client.
contract Machine is Network {
    LightClient public immutable client;

    bytes32 private immutable genesis;
    uint64 private epoch = 1;
    uint64 private height;
    bytes[8] private leaves;
    bytes[] private withdrawals;

    constructor(bytes32 genesis_) {
        genesis = genesis_;
        client = new LightClient(genesis_, 1, keccak256(encode(found(1, 1))));
        put(hex"00", "");
    }

    /// @param key with the byte of its space
    function put(bytes memory key, bytes memory value) public {
        leaves[uint8(key[0])] = abi.encodePacked(uint8(0), uint32(key.length), key, uint32(value.length), value);
    }

    function follow(address inbox, uint64 next) external {
        put(hex"05", abi.encodePacked(inbox, uint64(7), keccak256("L1 block"), uint64(9), next));
    }

    function setAccount(uint64 count, bytes32 hash) public {
        put(hex"07", abi.encodePacked(uint64(123), count, hash));
    }

    /// @param message the index of the refunded deposit, or -1
    function withdraw(address to, uint64 amountGwei, int64 message) external returns (bytes memory withdrawal) {
        withdrawal = abi.encodePacked(uint64(withdrawals.length), to, amountGwei, message);
        withdrawals.push(withdrawal);
        setAccount(uint64(withdrawals.length), root(0, withdrawals.length));
    }

    /// Posts the current state. Each epoch has another member.
    function settle(bool endsEpoch) external returns (Settled memory settled) {
        Members memory members = found(1, epoch);
        settled.slot = height++ % client.HISTORY();
        settled.state = stateAt(height, encode(found(1, endsEpoch ? epoch + 1 : epoch)));
        settled.state.epoch = epoch;
        settled.state.nextEpoch = endsEpoch ? ++epoch : epoch;
        (settled.state.blocks, settled.proofs) = prove();
        client.update(settled.state, encode(members), signature(members.keys[0], digestOf(settled.state, genesis)));
    }

    /// Lets the next state have the slot that it would have after so many others.
    function skip(uint64 states) external returns (uint64 count) {
        return height += states;
    }

    /// The trie is a branch of depth 1 with a leaf for each key space.
    function prove() public view returns (bytes32 commitment, bytes[8] memory proofs) {
        bytes[8] memory all = leaves;
        uint32 slots;
        bytes memory branch;
        for (uint8 space = 0; space < 8; space++) {
            if (all[space].length == 0) continue;
            slots |= uint32(2) << space;
            branch = abi.encodePacked(branch, sha256(all[space]), uint64(1));
        }
        branch = abi.encodePacked(uint8(1), uint32(1), uint8(0), slots, branch);
        commitment = sha256(abi.encodePacked("hotshot4j/state", uint8(0), sha256(branch), uint64(8)));
        for (uint8 space = 0; space < 8; space++) {
            proofs[space] = abi.encodePacked(uint64(8), _list(branch, all[space]), _list(branch, all[4]));
        }
    }

    function _list(bytes memory branch, bytes memory leaf) private pure returns (bytes memory) {
        if (leaf.length == 0) return abi.encodePacked(uint32(1), uint32(branch.length), branch);
        return abi.encodePacked(uint32(2), uint32(branch.length), branch, uint32(leaf.length), leaf);
    }

    /// By the recursive definition in RFC 6962, over the withdrawals from `from` until `until`.
    function root(uint256 from, uint256 until) public view returns (bytes32) {
        if (until - from == 1) return leafOf(withdrawals[from]);
        uint256 middle = _middle(from, until);
        return sha256(abi.encodePacked(uint8(1), root(from, middle), root(middle, until)));
    }

    function path(uint256 index, uint256 count) external view returns (bytes memory hashes) {
        for (uint256 from = 0; count - from > 1;) {
            uint256 middle = _middle(from, count);
            hashes = abi.encodePacked(index < middle ? root(middle, count) : root(from, middle), hashes);
            (from, count) = index < middle ? (from, middle) : (middle, count);
        }
    }

    function leafOf(bytes memory withdrawal) public pure returns (bytes32) {
        return sha256(abi.encodePacked(uint8(0), sha256(abi.encodePacked("hotshot4j/withdrawal", uint8(0), withdrawal))));
    }

    function _middle(uint256 from, uint256 until) private pure returns (uint256) {
        uint256 half = 1;
        while (2 * half < until - from) half *= 2;
        return from + half;
    }
}
