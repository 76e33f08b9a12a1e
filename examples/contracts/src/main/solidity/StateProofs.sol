// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {FinalizedState} from "./FinalizedState.sol";
import {LightClient} from "./LightClient.sol";

/// Verifies the value of a key in a replicated state machine, or its absence. It accepts exactly the encodings of a
/// `StateProof` that hotshot-light accepts, and reverts on all others. See doc/spec/state.md#proofs-of-state.
library StateProofs {
    /// The light client has not accepted this state, or no longer has it in this slot of its history.
    error UnknownState();
    /// The proof is cut short, has bytes left over, or exceeds a limit.
    error MalformedProof();
    /// The proof is for another state.
    error OtherState();
    /// The nodes are not exactly those that a lookup of this key visits.
    error WrongNodes();
    /// The state is in the middle of a migration, in which any key may be missing. Use a later state.
    error Migrating();

    /// @param present false if the state does not have the key
    /// @param value empty if the key is absent; a key that is present may have an empty value too
    /// @param machineVersion check it if an upgrade of the machine may change the meaning of the key
    struct Entry {
        bool present;
        bytes value;
        int64 machineVersion;
    }

    uint8 private constant APPLICATION_SPACE = 0;
    bytes private constant REGIME_KEY = hex"04";
    bytes1 private constant LEAF = 0;

    // With the byte that selects the key space.
    uint256 private constant MAX_KEY = 257;
    uint256 private constant REFERENCE = 40;
    uint256 private constant MAX_BRANCH = 9 + MAX_KEY + 17 * REFERENCE;
    uint256 private constant MAX_LEAF = 9 + MAX_KEY + (1 << 20);
    uint256 private constant MAX_NODES = 2 * MAX_KEY + 1;

    /// Proves an application's key in a state that the light client has accepted. That state may be old, so check
    /// `state.height` or `state.timestampMillis` if the value can change.
    /// @param slot of the state in the light client's history, from the event `Finalized`
    /// @param proof the encoding of the key's `StateProof` at `state.height`
    function get(
        LightClient lightClient,
        FinalizedState calldata state,
        uint256 slot,
        bytes memory key,
        bytes calldata proof
    ) internal view returns (Entry memory) {
        return verify(commitmentOf(lightClient, state, slot), key, proof);
    }

    /// Returns the state commitment in a state that the light client has accepted, to verify several keys against.
    function commitmentOf(LightClient lightClient, FinalizedState calldata state, uint256 slot)
        internal
        view
        returns (bytes32)
    {
        if (!lightClient.isFinalized(state, slot)) revert UnknownState();
        return state.blocks;
    }

    /// Proves an application's key against a state commitment that the caller trusts.
    function verify(bytes32 commitment, bytes memory key, bytes calldata proof) internal pure returns (Entry memory) {
        return verifyInSpace(commitment, APPLICATION_SPACE, key, proof);
    }

    /// Proves a key in any key space. All but space 0 belong to the library, and a machine cannot write them.
    function verifyInSpace(bytes32 commitment, uint8 space, bytes memory key, bytes calldata proof)
        internal
        pure
        returns (Entry memory entry)
    {
        bytes8 size = bytes8(_slice(proof, 0, 8));
        bytes calldata nodes;
        (nodes, proof) = _list(proof[8:]);
        entry.machineVersion = _machineVersion(commitment, size, proof);
        (entry.present, entry.value) = _lookUp(commitment, size, abi.encodePacked(space, key), nodes);
    }

    /// @param encoded the proof's second list, with which it must end
    function _machineVersion(bytes32 commitment, bytes8 size, bytes calldata encoded) private pure returns (int64) {
        (bytes calldata nodes, bytes calldata rest) = _list(encoded);
        if (rest.length != 0) revert MalformedProof();
        (bool present, bytes calldata regime) = _lookUp(commitment, size, REGIME_KEY, nodes);
        if (!present) return 1;
        // rules u8 | migrating u8 | version i64
        bytes8 version = bytes8(_slice(regime, 2, 8));
        if (regime[1] != 0) revert Migrating();
        return int64(uint64(version));
    }

    /// A key that is present is below its slot in each branch. The lookup therefore ignores the prefixes of branches,
    /// and compares the whole key at the leaf.
    function _lookUp(bytes32 commitment, bytes8 size, bytes memory key, bytes calldata nodes)
        private
        pure
        returns (bool present, bytes calldata value)
    {
        value = nodes[:0];
        if (nodes.length == 0) {
            _requireRoot(commitment, 0, size);
            return (false, value);
        }
        bytes calldata node;
        (node, nodes) = _bytes(nodes, MAX_LEAF);
        _requireRoot(commitment, sha256(node), size);
        while (true) {
            if (bytes1(_slice(node, 0, 1)) == LEAF) {
                (present, value) = _leaf(node, key);
                break;
            }
            (bool filled, bytes32 child) = _child(node, key);
            if (!filled) break;
            if (nodes.length == 0) revert WrongNodes();
            (node, nodes) = _bytes(nodes, MAX_LEAF);
            if (sha256(node) != child) revert WrongNodes();
        }
        if (nodes.length != 0) revert WrongNodes();
    }

    function _requireRoot(bytes32 commitment, bytes32 root, bytes8 size) private pure {
        if (sha256(abi.encodePacked("hotshot4j/state", uint8(0), root, size)) != commitment) revert OtherState();
    }

    /// Reads `0 | key bytes | value bytes`.
    function _leaf(bytes calldata node, bytes memory key) private pure returns (bool present, bytes calldata value) {
        (bytes calldata found, bytes calldata rest) = _bytes(node[1:], MAX_KEY);
        if (keccak256(found) != keccak256(key)) return (false, node[:0]);
        (value,) = _bytes(rest, MAX_LEAF);
        return (true, value);
    }

    /// Reads `1 | depth i32 | shared nibbles | slots i32 | references`, and returns the hash in the key's slot.
    function _child(bytes calldata branch, bytes memory key) private pure returns (bool filled, bytes32 hash) {
        uint256 depth = _count(branch, 1, 2 * MAX_KEY);
        // No sum overflows, because the depth is at most 514.
        unchecked {
            uint256 start = 5 + (depth + 1) / 2;
            uint256 slots = uint32(bytes4(_slice(branch, start, 4)));
            uint256 slot = depth / 2 >= key.length ? 0 : 1 + (uint8(key[depth / 2]) >> (depth % 2 == 0 ? 4 : 0) & 15);
            if (slots >> slot & 1 == 0) return (false, 0);
            start += 4;
            for (uint256 below = slots & ((1 << slot) - 1); below != 0; below &= below - 1) {
                start += REFERENCE;
            }
            return (true, bytes32(_slice(branch, start, 32)));
        }
    }

    /// Checks the limits of the list of nodes at the start, and returns it without its count.
    function _list(bytes calldata encoded) private pure returns (bytes calldata nodes, bytes calldata rest) {
        uint256 left = _count(encoded, 0, MAX_NODES);
        for (rest = encoded[4:]; left > 0; left--) {
            (, rest) = _bytes(rest, left > 1 ? MAX_BRANCH : MAX_LEAF);
        }
        nodes = encoded[4:encoded.length - rest.length];
    }

    /// Reads a length and that many bytes.
    function _bytes(bytes calldata encoded, uint256 max)
        private
        pure
        returns (bytes calldata content, bytes calldata rest)
    {
        content = _slice(encoded, 4, _count(encoded, 0, max));
        rest = encoded[4 + content.length:];
    }

    /// Reads an i32 from 0 to `max`. A negative one reads as at least 2^31, which is above every limit.
    function _count(bytes calldata encoded, uint256 start, uint256 max) private pure returns (uint256 count) {
        count = uint32(bytes4(_slice(encoded, start, 4)));
        if (count > max) revert MalformedProof();
    }

    function _slice(bytes calldata encoded, uint256 start, uint256 length) private pure returns (bytes calldata) {
        uint256 end = start + length;
        if (end > encoded.length) revert MalformedProof();
        return encoded[start:end];
    }
}
