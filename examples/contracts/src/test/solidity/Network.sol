// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {FinalizedState} from "../../main/solidity/FinalizedState.sol";
import {VM} from "./Vm.sol";

/// Members with keys, ascending by address, and their stakes.
struct Members {
    uint256[] keys;
    uint64[] stakes;
}

/// Plays the members of a HotShot network: makes committees, states and signatures.
abstract contract Network {
    bytes32 internal constant GENESIS = keccak256("genesis");

    /// So many members of equal stake. Other seeds give other members.
    function found(uint256 count, uint256 seed) internal pure returns (Members memory members) {
        members = Members(new uint256[](count), new uint64[](count));
        address[] memory addresses = new address[](count);
        for (uint256 i = 0; i < count; i++) {
            uint256 key = uint256(keccak256(abi.encode(seed, i))) >> 1;
            address added = VM.addr(key);
            uint256 place = i;
            for (; place > 0 && addresses[place - 1] > added; place--) {
                (addresses[place], members.keys[place]) = (addresses[place - 1], members.keys[place - 1]);
            }
            (addresses[place], members.keys[place], members.stakes[i]) = (added, key, 1);
        }
    }

    /// The committee as contracts take it.
    function encode(Members memory members) internal pure returns (bytes memory committee) {
        for (uint256 i = 0; i < members.keys.length; i++) {
            committee = abi.encodePacked(committee, VM.addr(members.keys[i]), members.stakes[i]);
        }
    }

    /// A state of the first epoch at a height, which goes on with the same committee.
    function stateAt(uint64 height, bytes memory committee) internal pure returns (FinalizedState memory) {
        return FinalizedState({
            epoch: 1,
            height: height,
            leaf: keccak256(abi.encode("leaf", height)),
            blocks: keccak256(abi.encode("blocks", height)),
            timestampMillis: 1_800_000_000_000 + uint64(height) * 1000,
            nextEpoch: 1,
            nextCommittee: keccak256(committee)
        });
    }

    /// Signatures of the members from one index until another, exclusive.
    function sign(FinalizedState memory state, Members memory members, uint256 from, uint256 until)
        internal
        pure
        returns (bytes memory signatures)
    {
        bytes32 digest = digestOf(state, GENESIS);
        for (uint256 i = from; i < until; i++) {
            signatures = abi.encodePacked(signatures, signature(members.keys[i], digest));
        }
    }

    /// Signatures of as many members as are needed if all have the same stake.
    function certify(FinalizedState memory state, Members memory members) internal pure returns (bytes memory) {
        return sign(state, members, 0, members.keys.length * 2 / 3 + 1);
    }

    function signature(uint256 key, bytes32 digest) internal pure returns (bytes memory) {
        (uint8 v, bytes32 r, bytes32 s) = VM.sign(key, digest);
        return abi.encodePacked(r, s, v);
    }

    /// What a wallet signs, by forge's own reading of EIP-712.
    function digestOf(FinalizedState memory state, bytes32 genesis) internal pure returns (bytes32) {
        string memory types = string.concat(
            '{"types":{"EIP712Domain":[{"name":"name","type":"string"},{"name":"version","type":"string"},',
            '{"name":"salt","type":"bytes32"}],"FinalizedState":[{"name":"epoch","type":"uint64"},',
            '{"name":"height","type":"uint64"},{"name":"leaf","type":"bytes32"},{"name":"blocks","type":"bytes32"},',
            '{"name":"timestampMillis","type":"uint64"},{"name":"nextEpoch","type":"uint64"},',
            '{"name":"nextCommittee","type":"bytes32"}]},"primaryType":"FinalizedState",',
            '"domain":{"name":"HotShot","version":"1","salt":"',
            VM.toString(genesis),
            '"},"message":{'
        );
        string memory message = string.concat(
            _number("epoch", state.epoch),
            _number("height", state.height),
            _hash("leaf", state.leaf),
            _hash("blocks", state.blocks),
            _number("timestampMillis", state.timestampMillis),
            _number("nextEpoch", state.nextEpoch),
            '"nextCommittee":"',
            VM.toString(state.nextCommittee),
            '"}}'
        );
        return VM.eip712HashTypedData(string.concat(types, message));
    }

    function _number(string memory name, uint256 value) private pure returns (string memory) {
        return string.concat('"', name, '":"', VM.toString(value), '",');
    }

    function _hash(string memory name, bytes32 value) private pure returns (string memory) {
        return string.concat('"', name, '":"', VM.toString(value), '",');
    }
}
