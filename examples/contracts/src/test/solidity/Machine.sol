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

/// Plays a state machine with at most one key in each key space, or a small table in the application's, and posts its
/// states to a light client.
contract Machine is Network {
    LightClient public immutable client;

    bytes32 private immutable genesis;
    uint64 private epoch = 1;
    uint64 private height;
    bytes[16] private leaves;
    bytes[] private withdrawals;
    uint64 private held = 123;

    /// The table's leaves, by the last nibble of their keys.
    bytes[16] private table;

    constructor(bytes32 genesis_) {
        genesis = genesis_;
        client = new LightClient(genesis_, 1, keccak256(encode(found(1, 1))));
        put(hex"00", "");
    }

    /// @param key with the byte of its space
    function put(bytes memory key, bytes memory value) public {
        leaves[uint8(key[0])] = _leaf(key, value);
    }

    /// The table takes the place of the application's only key. Its keys have one length, and different last nibbles.
    function putInTable(bytes calldata key, bytes calldata value) external {
        table[_lastNibble(key)] = _leaf(bytes.concat(hex"00", key), value);
        bytes memory shared = abi.encodePacked(uint8(0), key[:key.length - 1], key[key.length - 1] & 0xf0);
        leaves[0] = abi.encodePacked(uint8(1), uint32(2 * key.length + 1), shared, _children(table));
    }

    /// The proof of a key in the table, or of its absence, in the current state.
    function proveInTable(bytes calldata key) external view returns (bytes memory) {
        bytes memory branch = _branch();
        bytes memory leaf = table[_lastNibble(key)];
        bytes memory nodes = abi.encodePacked(uint32(leaf.length == 0 ? 2 : 3), _node(branch), _node(leaves[0]));
        return abi.encodePacked(uint64(8), nodes, _node(leaf), _list(branch, leaves[4]));
    }

    /// Sets the gwei that the machine holds.
    function hold(uint64 amountGwei) external {
        held = amountGwei;
        setAccount(uint64(withdrawals.length), withdrawals.length == 0 ? bytes32(0) : root(0, withdrawals.length));
    }

    function follow(address inbox, uint64 next) external {
        put(hex"05", abi.encodePacked(inbox, uint64(7), keccak256("L1 block"), uint64(9), next));
    }

    function setAccount(uint64 count, bytes32 hash) public {
        put(hex"07", abi.encodePacked(held, count, hash));
    }

    /// @param message the index of the refunded deposit, or -1
    function withdraw(address to, uint64 amountGwei, int64 message) external returns (bytes memory withdrawal) {
        withdrawal = abi.encodePacked(uint64(withdrawals.length), to, amountGwei, message);
        withdrawals.push(withdrawal);
        setAccount(uint64(withdrawals.length), root(0, withdrawals.length));
    }

    /// Posts the current state. Each epoch has another member.
    function settle(bool endsEpoch) external returns (Settled memory) {
        return settleAt(endsEpoch, stateAt(height + 1, "").timestampMillis);
    }

    function settleAt(bool endsEpoch, uint64 timestampMillis) public returns (Settled memory settled) {
        Members memory members = found(1, epoch);
        settled.slot = height++ % client.HISTORY();
        settled.state = stateAt(height, encode(found(1, endsEpoch ? epoch + 1 : epoch)));
        settled.state.epoch = epoch;
        settled.state.timestampMillis = timestampMillis;
        settled.state.nextEpoch = endsEpoch ? ++epoch : epoch;
        (settled.state.blocks, settled.proofs) = prove();
        client.update(settled.state, encode(members), signature(members.keys[0], digestOf(settled.state, genesis)));
    }

    /// Lets the next state have the slot that it would have after so many others.
    function skip(uint64 states) external returns (uint64 count) {
        return height += states;
    }

    function prove() public view returns (bytes32 commitment, bytes[8] memory proofs) {
        bytes memory branch = _branch();
        commitment = sha256(abi.encodePacked("hotshot4j/state", uint8(0), sha256(branch), uint64(8)));
        for (uint8 space = 0; space < 8; space++) {
            proofs[space] = abi.encodePacked(uint64(8), _list(branch, leaves[space]), _list(branch, leaves[4]));
        }
    }

    /// The root of the trie is a branch of depth 1 with a node for each key space.
    function _branch() private view returns (bytes memory) {
        return abi.encodePacked(uint8(1), uint32(1), uint8(0), _children(leaves));
    }

    /// A branch's slots and references.
    function _children(bytes[16] storage nodes) private view returns (bytes memory references) {
        uint32 slots;
        for (uint8 nibble = 0; nibble < 16; nibble++) {
            if (nodes[nibble].length == 0) continue;
            slots |= uint32(2) << nibble;
            references = abi.encodePacked(references, sha256(nodes[nibble]), uint64(1));
        }
        return abi.encodePacked(slots, references);
    }

    function _leaf(bytes memory key, bytes memory value) private pure returns (bytes memory) {
        return abi.encodePacked(uint8(0), uint32(key.length), key, uint32(value.length), value);
    }

    function _list(bytes memory branch, bytes memory leaf) private pure returns (bytes memory) {
        return abi.encodePacked(uint32(leaf.length == 0 ? 1 : 2), _node(branch), _node(leaf));
    }

    function _node(bytes memory node) private pure returns (bytes memory) {
        return node.length == 0 ? node : abi.encodePacked(uint32(node.length), node);
    }

    function _lastNibble(bytes calldata key) private pure returns (uint8) {
        return uint8(key[key.length - 1]) & 15;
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
